// Package layers tests that unmodified memberlist ignores the payloads of layers.
package layers

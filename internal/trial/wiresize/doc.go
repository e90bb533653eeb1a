// Package wiresize finds how many bytes a simulated message takes as package swim/live/wire
// encodes it. Sizes decide how many updates fit a datagram, and the bytes sent are a measure.
//
// [Sizes] adds them up from the lengths of names and metadata. [Encoder] has each message
// written, and compressed, where a definition says what messages contain.
package wiresize

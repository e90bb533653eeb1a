package view

import (
	"io"
	"net"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// releasedGreeting is what a server of release 0.9.0 sends to the server "ada" with the label "blue".
const releasedGreeting = "\x04\x82\xa3For\x82\xa5Label\xa4blue\xa4Name\xa3ada\xafProtocolVersion\x03"

func TestGreetingKeepsItsWireFormat(t *testing.T) {
	near, far := net.Pipe()
	result := make(chan error)
	go func() { result <- greet(near, addressee{"blue", "ada"}) }()
	sent := make([]byte, 100)
	n, err := far.Read(sent)
	require.NoError(t, err)
	assert.Equal(t, releasedGreeting, string(sent[:n]))
	require.NoError(t, far.Close())
	assert.ErrorContains(t, <-result, "no answer to the greeting")
}

func TestOnlyAGreetingForThisServerIsAccepted(t *testing.T) {
	check := func(stream string, self addressee) error { return checkGreeting(strings.NewReader(stream), self) }
	assert.NoError(t, check(releasedGreeting, addressee{"blue", "ada"}))
	assert.ErrorContains(t, check(releasedGreeting, addressee{"blue", "bob"}), "rejected")
	assert.ErrorContains(t, check(releasedGreeting, addressee{"green", "ada"}), "rejected")
	assert.ErrorContains(t, check("\x00\x80", addressee{"blue", "ada"}), "rejected", "a Raft request without a greeting")
	assert.ErrorIs(t, check("", addressee{"blue", "ada"}), io.EOF)
}

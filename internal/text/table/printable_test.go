package table

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestStrangersDoNotSteerTheTerminal(t *testing.T) {
	assert.Equal(t, "\uFFFD[2Jname\uFFFD", Printable("\x1b[2Jname\n"))
}

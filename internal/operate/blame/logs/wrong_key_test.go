package logs_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const cannotDecrypt = "memberlist: Decrypt packet failed: No installed keys could decrypt the message from=%s:7946"

func TestWrongKeyIsListedBeforeThePartitionThatItCauses(t *testing.T) {
	const keyFirst, cutFirst = "wrong_key db; cut db", "cut db; wrong_key db"
	for errorsBegin, want := range map[float64]string{400: cutFirst, 950: cutFirst, 992: keyFirst, 1030: keyFirst, 1500: cutFirst} {
		s := newFourHosts().cutOff(3, 1000)
		for _, host := range s.peers(3) {
			s.say(host, errorsBegin, cannotDecrypt, "10.4.0.4")
		}
		assert.Equal(t, want, s.end().diagnose(t, asJournal), "errors from %v s", errorsBegin)
	}
}

func TestWrongKeyIsListedFirstEvenIfItsOwnerIsUnknown(t *testing.T) {
	diagnose := func(toAsh, toDB string) string {
		s := newFourHosts().cutOff(3, 1000)
		s.say(0, 1000, cannotDecrypt, toAsh)
		s.say(3, 1000, cannotDecrypt, toDB)
		return s.end(writtenBy(1), writtenBy(2)).diagnose(t, asJournal)
	}
	assert.Equal(t, "wrong_key ; cut db", diagnose("10.4.0.4", "10.4.0.1"))
	assert.Equal(t, "cut db; wrong_key ", diagnose("10.9.9.9", "10.9.9.9"), "a stranger's packets explain no partition")
}

func TestAnotherMembersKeyExplainsNoPartition(t *testing.T) {
	s := newFourHosts().cutOff(3, 1000)
	s.say(0, 1000, cannotDecrypt, "10.4.0.3")
	s.say(1, 1000, cannotDecrypt, "10.4.0.3")
	assert.Equal(t, "cut db; wrong_key cedar", s.end().diagnose(t, asJournal))
}

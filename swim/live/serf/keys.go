package serf

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"github.com/swimlab/swimlab/internal/text/atomicfile"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Serf changes a group's keys by queries to all: install the new one, use it, remove the
// old one. Keys are in no log and in no error.

// MaxKeys is how many keys a ring takes by queries.
const MaxKeys = 16

var (
	errNotEncrypted = errors.New("encryption is not enabled on this member")
	errInTransition = errors.New("keys can't be listed or changed while this member sends or accepts unencrypted traffic")
	errTooManyKeys  = fmt.Errorf("the keyring is full (%d keys); remove a key first", MaxKeys)
)

// keyQuery does what one of Serf's queries about keys asks for, and gives the answer.
// It may write a file.
func (n *Node) keyQuery(name string, payload []byte) []byte {
	n.changing.Lock()
	defer n.changing.Unlock()
	ring := n.cfg.Keys
	var answer KeyResponse
	err := errNotEncrypted
	switch {
	case ring == nil:
	case n.cfg.Plain: // or strangers could ask, or hear the answer
		err = errInTransition
	case name == "list-keys":
		for _, key := range ring.Keys() {
			answer.Keys = append(answer.Keys, base64.StdEncoding.EncodeToString(key))
			answer.PrimaryKey = answer.Keys[0]
		}
		err = nil
	default:
		err = n.changeKeys(ring, name, payload)
	}
	if answer.Result = err == nil; err != nil {
		answer.Message = err.Error()
		n.cfg.Log.Warn("keys", "query", internal+name, "error", err)
	} else if name != "list-keys" {
		n.cfg.Log.Info("keys", "query", internal+name, "keys", len(ring.Keys()))
	}
	return fitting(&answer)
}

func (n *Node) changeKeys(ring *wire.Keyring, name string, payload []byte) error {
	var r KeyRequest
	err := Decode(payload, &r)
	if err != nil {
		return err
	}
	switch name {
	case "install-key":
		if len(ring.Keys()) >= MaxKeys {
			return errTooManyKeys
		}
		err = ring.Add(r.Key)
	case "use-key":
		err = ring.Use(r.Key)
	case "remove-key":
		err = ring.Remove(r.Key)
	}
	if err == nil && n.cfg.KeyringFile != "" {
		err = SaveKeyring(n.cfg.KeyringFile, ring)
	}
	return err
}

// fitting encodes an answer, with as many keys as there is room for in a response.
func fitting(answer *KeyResponse) []byte {
	const around = 64 + 255 // what a response has beside its payload, at most: a name above all
	all := len(answer.Keys)
	for {
		b := Encode(answer)
		if len(b) <= maxResponse-around || len(answer.Keys) == 0 {
			return b
		}
		answer.Keys = answer.Keys[:len(answer.Keys)-1]
		answer.Message = fmt.Sprintf("the first %d of %d keys: there is no room for more", len(answer.Keys), all)
	}
}

// LoadKeyring reads a file of keys as Serf's and Consul's agents keep it: a list in JSON
// of the keys in base64, of which the first encrypts.
func LoadKeyring(path string) (*wire.Keyring, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var texts []string
	if err := json.Unmarshal(b, &texts); err != nil { // its errors may cite a key
		return nil, fmt.Errorf(`live: %s: the file (%d bytes) is not a JSON array of strings; expected base64 keys, as in ["KEY", "KEY"]`, path, len(b))
	}
	keys := make([][]byte, len(texts))
	for i, text := range texts {
		if keys[i], err = wire.ParseKey(text); err != nil {
			return nil, fmt.Errorf("live: %s: key %d: %w", path, i+1, err)
		}
	}
	ring, err := wire.NewKeyring(keys...)
	if err != nil {
		return nil, fmt.Errorf("live: %s: %w", path, err)
	}
	return ring, nil
}

// SaveKeyring writes a file of keys, which its owner alone may read. The file is whole
// at any time. If path is a symbolic link, the keys replace the link's target.
func SaveKeyring(path string, ring *wire.Keyring) error {
	var texts []string
	for _, key := range ring.Keys() {
		texts = append(texts, base64.StdEncoding.EncodeToString(key))
	}
	b, err := json.MarshalIndent(texts, "", "  ")
	if err != nil {
		return err
	}
	return atomicfile.WritePrivate(path, append(b, '\n'))
}

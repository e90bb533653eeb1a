package wire

// layerKey is one more key in the map of a ping, indirect ping, ack, nack, suspect, alive or dead. Its value has the
// payloads of swim.Layer. memberlist skips the keys that it does not know. Gossip has no message of its own,
// so its payloads travel on a nack with the number 0, for which no member waits.
const layerKey = "X"

// AppendLayerPayloads adds the encoded payloads of a member's layers (see swim.Layer) to a message,
// in an extra field that memberlist ignores. It modifies b and returns the extended slice. If
// payloads is empty, it returns b unchanged.
//
// The slice b must hold exactly one encoded ping, indirect ping, ack, nack, suspect, alive, or dead
// message, including its type byte.
func AppendLayerPayloads(b []byte, payloads string) []byte {
	if payloads == "" || len(b) < 2 {
		return b
	}
	b[1]++ // the number of keys; all these maps have fewer than 15
	return appendText(appendKey(b, layerKey), payloads)
}

// LayerPayloadBytes returns the number of bytes that [AppendLayerPayloads] adds to a message for
// these payloads.
func LayerPayloadBytes(payloads string) int {
	if payloads == "" {
		return 0
	}
	var header [8]byte
	return len(appendRawHeader(appendKey(header[:0], layerKey), len(payloads))) + len(payloads)
}

// LayerPayloads returns the payloads that [AppendLayerPayloads] added to a message. Pass the
// message without its leading type byte. The result is empty if the message has no payloads or is
// malformed.
func LayerPayloads(body []byte) string {
	var payloads []byte
	if decode("payloads of layers", body, field{layerKey, &payloads}) != nil {
		return ""
	}
	return string(payloads)
}

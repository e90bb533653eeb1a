package wire

// layerKey is one more key in the map of a ping, indirect ping, ack, nack, suspect, alive or dead. Its value has the
// payloads of swim.Layer. memberlist skips the keys that it does not know. Gossip has no message of its own,
// so its payloads travel on a nack with the number 0, for which no member waits.
const layerKey = "X"

// AppendLayerPayloads adds the payloads of layers, unless they are empty, to the one message that b holds.
func AppendLayerPayloads(b []byte, payloads string) []byte {
	if payloads == "" || len(b) < 2 {
		return b
	}
	b[1]++ // the number of keys; all these maps have fewer than 15
	return appendText(appendKey(b, layerKey), payloads)
}

// LayerPayloadBytes is how many bytes [AppendLayerPayloads] adds.
func LayerPayloadBytes(payloads string) int {
	if payloads == "" {
		return 0
	}
	var header [8]byte
	return len(appendRawHeader(appendKey(header[:0], layerKey), len(payloads))) + len(payloads)
}

// LayerPayloads are those in what follows a message's type byte; empty if it has none, or is malformed.
func LayerPayloads(body []byte) string {
	var payloads []byte
	if decode("payloads of layers", body, field{layerKey, &payloads}) != nil {
		return ""
	}
	return string(payloads)
}

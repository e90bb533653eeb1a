//go:build js

// Command lab is the simulator for pages that no server stands behind, as WebAssembly:
// `repro site` builds it. There are two, since what draws figures is three times the size of
// the rest: one makes the replays of the live pages, and with the tag figures one draws those
// of the report.
package main

import (
	"bytes"
	"context"
	"net/url"
	"syscall/js"
)

// maker makes one kind of thing that a page asks for; see [serve.Config].
type maker = func(context.Context, url.Values) ([]byte, error)

func main() {
	given := js.Global().Get("swimlabGiven")
	text := make([]byte, given.Length())
	js.CopyBytesToGo(text, given)
	makers, err := makersOf(bytes.NewReader(text))
	if err != nil {
		panic(err) // the site's own file
	}
	js.Global().Set("swimlabMake", js.FuncOf(func(_ js.Value, args []js.Value) any {
		made, err := answer(makers[args[0].String()], args[1].String())
		if err != nil {
			return err.Error()
		}
		out := js.Global().Get("Uint8Array").New(len(made))
		js.CopyBytesToJS(out, made)
		return out
	}))
	js.Global().Get("swimlabReady").Invoke()
	select {}
}

func answer(make maker, query string) ([]byte, error) {
	values, err := url.ParseQuery(query)
	if err != nil {
		return nil, err
	}
	return make(context.Background(), values)
}

package datasets

import (
	"context"
	"errors"
	"io"
)

// FetchOptions configures [Store.Fetch] on other platforms. It has no effect in a browser, where
// downloads aren't supported.
type FetchOptions struct {
	BaseURL  string
	Progress func(done, total int)
}

const cannotDownload = "downloads aren't available in the browser"

func (FetchOptions) get(context.Context, string, func(io.Reader) error) error {
	return errors.New(cannotDownload)
}

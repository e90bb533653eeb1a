//go:build !js

package datasets

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"syscall"
	"time"
)

// FetchOptions change how a set is fetched. The zero value fetches from the origin.
type FetchOptions struct {
	// Client sends the requests; nil is one that gives up within seconds where there is no network.
	Client *http.Client
	// BaseURL replaces the origin's address, for mirrors: the files' paths in the origin's
	// repository are found under it.
	BaseURL string
	// Progress is told how many of the set's files are here, before the first download and after
	// each. It is called by one goroutine at a time, and never if nothing is downloaded.
	Progress func(done, total int)
}

// cannotDownload says why this program downloads nothing; here it does.
const cannotDownload = ""

const (
	attempts     = 4
	longestPause = time.Minute     // that a server may ask for
	longestFetch = 5 * time.Minute // of one file
	largestFetch = 64 << 20        // bytes of one file
)

// firstPause is the time before the second attempt. It doubles with each.
var firstPause = 500 * time.Millisecond

var impatientClient = &http.Client{Timeout: longestFetch, Transport: &http.Transport{
	Proxy:       http.ProxyFromEnvironment,
	DialContext: (&net.Dialer{Timeout: 5 * time.Second}).DialContext, ForceAttemptHTTP2: true,
	TLSHandshakeTimeout: 5 * time.Second, ResponseHeaderTimeout: 15 * time.Second,
}}

// passingError is a failure that another attempt may not meet.
type passingError struct {
	error
	pause time.Duration // that the server asks for
}

// get downloads a file. It tries again if the server is busy, the connection is cut or the
// checksum is wrong, and not if the server cannot be reached or lacks the file.
func (o FetchOptions) get(ctx context.Context, address string, f originFile) ([]byte, error) {
	for attempt := 1; ; attempt++ {
		data, err := o.getOnce(ctx, address, f)
		passing, is := errors.AsType[passingError](err)
		if !is {
			return data, err
		}
		if attempt == attempts || passing.pause > longestPause {
			return nil, fmt.Errorf("attempt %d: %w", attempt, passing.error)
		}
		select {
		case <-time.After(max(passing.pause, firstPause<<(attempt-1))):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (o FetchOptions) getOnce(ctx context.Context, address string, f originFile) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	response, err := cmp.Or(o.Client, impatientClient).Do(request)
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, syscall.ECONNRESET) {
		return nil, passingError{error: err}
	}
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if status := response.StatusCode; status != http.StatusOK {
		err := fmt.Errorf("%s: the server answers %s", address, response.Status)
		if status != http.StatusTooManyRequests && status < http.StatusInternalServerError {
			return nil, err
		}
		seconds, _ := strconv.ParseUint(response.Header.Get("Retry-After"), 10, 32) // 0 for a date, or nothing
		return nil, passingError{err, time.Duration(seconds) * time.Second}
	}
	data, err := io.ReadAll(io.LimitReader(response.Body, largestFetch))
	if err != nil {
		return nil, passingError{error: fmt.Errorf("%s: %w", address, err)}
	}
	if err := f.check(address, data); err != nil {
		return nil, passingError{error: err}
	}
	return data, nil
}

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

	"github.com/hashicorp/go-retryablehttp"
)

// FetchOptions configures [Store.Fetch]. The zero value downloads from the repository in which the
// dataset was published.
type FetchOptions struct {
	// Client sends the HTTP requests. If it is nil, Fetch uses a client that honors the proxy
	// environment variables and stops trying to connect after 5 seconds.
	Client *http.Client
	// BaseURL is the URL of an optional mirror. Fetch appends each file's path in the original
	// repository to it. If the URL ends in ".tar.gz", it must instead be an archive that contains
	// the repository in one top-level directory.
	BaseURL string
	// Progress is an optional callback that receives the number of files available so far and the
	// total number. It is called before the first download and after each file, but not if there is
	// nothing to download. Calls are never concurrent.
	Progress func(done, total int)
}

// cannotDownload says why this program downloads nothing; here it does.
const cannotDownload = ""

const (
	attempts     = 4
	longestPause = time.Minute      // that a server may ask for
	longestFetch = 30 * time.Minute // of one file or archive
)

// firstPause is the time before the second attempt. It doubles with each.
var firstPause = 500 * time.Millisecond

// longestSilence is how long a download may stall before it is given up and tried again.
var longestSilence = 30 * time.Second

var impatientClient = &http.Client{Timeout: longestFetch, Transport: &http.Transport{
	Proxy:       http.ProxyFromEnvironment,
	DialContext: (&net.Dialer{Timeout: 5 * time.Second}).DialContext, ForceAttemptHTTP2: true,
	TLSHandshakeTimeout: 5 * time.Second, ResponseHeaderTimeout: 30 * time.Second,
}}

// passingError is a failure that another attempt may not meet.
type passingError struct{ error }

func (e passingError) Unwrap() error { return e.error }

// get downloads an address and hands its body to read. It tries again if the server is busy or
// slow, the connection is cut or read fails, and not if the server cannot be reached or lacks the file.
func (o FetchOptions) get(ctx context.Context, address string, read func(io.Reader) error) error {
	request, err := retryablehttp.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return err
	}
	request.SetResponseHandler(func(response *http.Response) error {
		if response.StatusCode != http.StatusOK {
			return refusal(address, response)
		}
		if err := read(stallGuard{response.Body}); err != nil {
			return passingError{err}
		}
		return nil
	})
	client := retryablehttp.Client{
		HTTPClient: cmp.Or(o.Client, impatientClient), Backoff: pauseBeforeRetry,
		RetryMax: attempts - 1, RetryWaitMin: firstPause, RetryWaitMax: longestPause,
		CheckRetry: func(ctx context.Context, _ *http.Response, err error) (bool, error) {
			return ctx.Err() == nil && mayPass(err), nil
		},
		ErrorHandler: func(response *http.Response, err error, tried int) (*http.Response, error) {
			if tried > 1 {
				err = fmt.Errorf("attempt %d: %w", tried, err)
			}
			return response, err
		},
	}
	response, err := client.Do(request)
	if response != nil {
		_ = response.Body.Close() // it has been read
	}
	return err
}

// stallGuard ends a read that gets no byte for [longestSilence].
type stallGuard struct{ body io.ReadCloser }

func (g stallGuard) Read(p []byte) (int, error) {
	timer := time.AfterFunc(longestSilence, func() { _ = g.body.Close() })
	n, err := g.body.Read(p)
	if inTime := timer.Stop(); !inTime {
		err = fmt.Errorf("the server has sent nothing for %s", longestSilence)
	}
	return n, err
}

// pauseBeforeRetry heeds Retry-After with every status: GitHub sends it with 403, too.
func pauseBeforeRetry(least, most time.Duration, attempt int, response *http.Response) time.Duration {
	if response != nil && response.StatusCode != http.StatusOK && askedPause(response.Header) > 0 {
		return askedPause(response.Header)
	}
	return retryablehttp.DefaultBackoff(least, most, attempt, nil)
}

func mayPass(err error) bool {
	if failed, is := errors.AsType[*net.OpError](err); is && (failed.Op == "dial" || failed.Op == "proxyconnect") {
		return false
	}
	_, passing := errors.AsType[passingError](err)
	late, is := errors.AsType[net.Error](err)
	return passing || is && late.Timeout() || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, syscall.ECONNRESET)
}

// refusal is the error for an answer other than 200. It says how long to wait, where that helps.
func refusal(address string, response *http.Response) error {
	err := fmt.Errorf("%s: the server returned %s", address, response.Status)
	pause := askedPause(response.Header)
	switch status := response.StatusCode; {
	case pause > 0:
		err = fmt.Errorf("%w: %w; wait %s, until %s", err, errBusy, pause, time.Now().Add(pause).Format(time.TimeOnly))
	case status == http.StatusTooManyRequests:
		err = fmt.Errorf("%w: %w, with no retry time given; wait an hour", err, errBusy)
	case status < http.StatusInternalServerError:
		return err
	}
	if pause > longestPause {
		return err
	}
	return passingError{err}
}

// askedPause reads Retry-After, which is a number of seconds or a date; 0 if there is none.
func askedPause(header http.Header) time.Duration {
	if date, err := http.ParseTime(header.Get("Retry-After")); err == nil {
		return time.Until(date).Round(time.Second)
	}
	seconds, _ := strconv.ParseUint(header.Get("Retry-After"), 10, 32)
	return time.Duration(seconds) * time.Second
}

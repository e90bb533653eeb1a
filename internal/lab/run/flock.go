package run

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/gofrs/flock"
)

const (
	retryLock = time.Millisecond
	// abandonedAfter is far longer than anybody holds a lock.
	abandonedAfter = 10 * time.Minute
)

// tryFlock is a variable so that tests can simulate a file system without flock.
var tryFlock = (*flock.Flock).TryLockContext

// Locked calls do while it holds an exclusive lock on file, for which it waits until ctx ends. If that takes more than a
// second, it calls waits (unless nil) with the lock's path.
//
// The lock is an flock, which is released even if the process is killed. On file systems without flock, such as Lustre
// mounted with noflock, it is a directory next to the file instead.
func Locked(ctx context.Context, file string, waits func(lock string), do func() error) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	if about, err := os.Stat(file); err == nil && !about.Mode().IsRegular() { // opening a pipe takes for ever
		return fmt.Errorf("%s: cannot be locked because it is not a regular file; remove it", file)
	}
	lock := flock.New(file, flock.SetPermissions(0o666))
	release := lock.Close
	err := telling(waits, file, func() error {
		_, err := tryFlock(lock, ctx, retryLock)
		return err
	})
	if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.ENOLCK) {
		folder := file + ".held"
		release = func() error { return os.Remove(folder) }
		err = telling(waits, folder, func() error { return lockByFolder(ctx, folder) })
	}
	switch {
	case err == nil:
		return errors.Join(do(), release())
	case ctx.Err() != nil:
		return ctx.Err()
	}
	return fmt.Errorf("%s: cannot be locked: %w", file, err)
}

// telling calls take to acquire a lock, and calls waits if take hasn't returned after a second.
func telling(waits func(lock string), lock string, take func() error) error {
	if waits != nil {
		defer time.AfterFunc(time.Second, func() { waits(lock) }).Stop()
	}
	return take()
}

// lockByFolder takes a lock by creating a directory, which is atomic on every file system, and retries while it exists. A
// killed process leaves its directory behind, so an old one causes an error that asks the user to remove it.
func lockByFolder(ctx context.Context, folder string) error {
	for {
		if err := os.Mkdir(folder, 0o777); !errors.Is(err, fs.ErrExist) {
			return err
		}
		if held, err := os.Stat(folder); err == nil && time.Since(held.ModTime()) > abandonedAfter {
			return fmt.Errorf("found a lock directory from %s that may be stale (this file system has no flock); if no other repro is running, remove %s",
				held.ModTime().Format(time.DateTime), folder)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(10 * retryLock):
		}
	}
}

// Build is "go build" with a seeded runtime, and takes the same arguments:
//
//	go run ../gokit/build -o bin/ .
//
// In the resulting program, map order, select, the order of simultaneous timers, and math/rand depend only on the seed
// that the simulator sends. Use such a program only for tests. The changes reach the compiler through -overlay,
// so the Go installation stays as it is. Go allows no overlay on a toolchain that it downloaded itself, so such a
// toolchain is copied to swimlab/gokit in the user's cache directory.
//
// The edits (patch.go) also let each goroutine run until it blocks, and keep real time from deciding which goroutine
// gets a mutex. They are tested with Go 1.27.5 on Linux (amd64). With anything other than 1.27, the
// build stops and says how to select a supported version.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

func main() {
	if err := build(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "gokit:", err)
		os.Exit(1)
	}
}

func build(args []string) error {
	tools, err := findToolchain()
	if err != nil {
		return err
	}
	files, err := patchRuntime(tools)
	if err != nil {
		return err
	}
	root, err := tools.prepareRoot()
	if err != nil {
		return fmt.Errorf("can't copy the downloaded toolchain: %w", err)
	}
	dir, err := os.MkdirTemp("", "gokit-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	overlay, err := writeOverlay(dir, root, files)
	if err != nil {
		return err
	}
	cmd := exec.Command(filepath.Join(root, "bin", "go"), append([]string{"build", "-overlay", overlay}, args...)...)
	cmd.Env = append(os.Environ(), "GOROOT="+root, "GOTOOLCHAIN=local")
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	return cmd.Run()
}

// toolchain holds the settings of the go command that the current directory selects.
type toolchain struct{ GOVERSION, GOROOT, GOMODCACHE string }

func findToolchain() (t toolchain, err error) {
	cmd := exec.Command("go", "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE")
	cmd.Stderr = os.Stderr
	printed, err := cmd.Output()
	if err != nil {
		return t, fmt.Errorf("go env failed: %w", err)
	}
	err = json.Unmarshal(printed, &t)
	return t, err
}

// prepareRoot returns a GOROOT that accepts an overlay. Go allows none in the module cache,
// where downloaded toolchains are, so such a toolchain is copied to the user's cache directory once.
func (t toolchain) prepareRoot() (string, error) {
	if inside, err := filepath.Rel(t.GOMODCACHE, t.GOROOT); err != nil || !filepath.IsLocal(inside) {
		return t.GOROOT, nil
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	root := filepath.Join(cache, "swimlab", "gokit", filepath.Base(t.GOROOT))
	return root, copyOnce(t.GOROOT, root)
}

// copyOnce copies a directory unless the copy exists. An interrupted copy never appears under the final name.
func copyOnce(from, to string) error {
	if exists(to) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(to), 0o777); err != nil {
		return err
	}
	partial, err := os.MkdirTemp(filepath.Dir(to), "partial-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(partial)
	if err := os.CopyFS(partial, os.DirFS(from)); err != nil {
		return err
	}
	if err := os.Rename(partial, to); err != nil && !exists(to) { // another build may have finished first
		return err
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// writeOverlay saves the patched files in dir, and returns the argument for -overlay.
func writeOverlay(dir, root string, files map[string][]byte) (string, error) {
	replace := map[string]string{}
	for name, text := range files {
		patched := filepath.Join(dir, name)
		if err := os.WriteFile(patched, text, 0o666); err != nil {
			return "", err
		}
		replace[runtimeFile(root, name)] = patched
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "overlay.json")
	return path, os.WriteFile(path, text, 0o666)
}

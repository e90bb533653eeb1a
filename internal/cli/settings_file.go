package cli

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"github.com/spf13/viper"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// readConfig reads repro.yaml, which need not exist, and rejects unknown keys.
func readConfig(v *viper.Viper, path string) error {
	if _, err := os.Stat(path); err != nil {
		return nil
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var nodes map[string]yaml.Node
	if err := yaml.Unmarshal(define.Unpaste(text), &nodes); err != nil {
		return fmt.Errorf("%s: %s", path, strings.Join(strings.Fields(err.Error()), " "))
	}
	values := map[string]any{}
	for _, written := range slices.Sorted(maps.Keys(nodes)) {
		key := strings.ToLower(written)
		if !slices.Contains(settingKeys, key) {
			return fmt.Errorf("%s: unknown key %s%s; expected one of %s", path, key, define.DidYouMean(key, settingKeys), strings.Join(settingKeys, ", "))
		}
		if values[key], err = decodeSetting(key, nodes[written], filepath.Dir(path)); err != nil {
			return fmt.Errorf("%s:%d: %s: %w", path, nodes[written].Line, key, err)
		}
	}
	return v.MergeConfigMap(values)
}

// decodeSetting returns the value of a key in the repro.yaml of dir. A path is taken as it is written, even if it looks
// like a number or a date, and doesn't depend on where in the workspace repro is called.
func decodeSetting(key string, node yaml.Node, dir string) (value any, err error) {
	var text string
	if node.Decode(&text) != nil && key != "member-program" { // Only the commands that start it report a wrong program.
		return nil, errors.New("expected a single value, not a list or a section; if the value contains brackets or a colon, quote it")
	}
	if key != "results" && key != "report" || text == "" {
		err := node.Decode(&value)
		return value, err
	}
	if text, err = expandHome(text); err != nil || filepath.IsAbs(text) {
		return text, err
	}
	return filepath.Join(dir, text), nil
}

// expandHome replaces a leading ~ with the user's home directory, as a shell would. A directory that is really named ~
// would invite `rm -r ~`.
func expandHome(path string) (string, error) {
	rest, hasTilde := strings.CutPrefix(path, "~")
	if !hasTilde {
		return path, nil
	}
	if rest != "" && !os.IsPathSeparator(rest[0]) {
		return "", fmt.Errorf("%s may mean another user's home directory; write the full path, or ./%[1]s", path)
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return "", fmt.Errorf("cannot expand %s: %w; write the full path", path, err)
	}
	return filepath.Join(home, rest), nil
}

// expandPathFlags applies [expandHome] to the flags that take a path, because shells leave --flag=~/x as it is.
func expandPathFlags(flags *pflag.FlagSet) error {
	for _, name := range []string{"root", "results", "report", "output", "out", "map", "picture", "keyring-file"} {
		if flag := flags.Lookup(name); flag != nil && flag.Changed {
			path, err := expandHome(flag.Value.String())
			if err == nil {
				err = flag.Value.Set(path)
			}
			if err != nil {
				return fmt.Errorf("--%s: %w", name, err)
			}
		}
	}
	return nil
}

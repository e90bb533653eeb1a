package run

import (
	"runtime/debug"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAModuleFromAFolderChangesItsVersionWithEachBuild(t *testing.T) {
	for name, c := range map[string]struct {
		module   debug.Module
		inFolder bool
	}{
		"published":            {debug.Module{Version: "v1.0.0"}, false},
		"replaced by a fork":   {debug.Module{Version: "v1.0.0", Replace: &debug.Module{Path: "example.org/fork", Version: "v1.0.1"}}, false},
		"replaced by a folder": {debug.Module{Version: "v1.0.0", Replace: &debug.Module{Path: "../lib", Version: "(devel)"}}, true},
		"in go.work":           {debug.Module{Version: "(devel)"}, true},
	} {
		c.module.Path = "example.org/lib"
		builtInto := func(executable string) map[string]string {
			return versionsOf([]*debug.Module{&c.module}, "example.org/lab", func() string { return executable })
		}
		assert.Equal(t, c.inFolder, builtInto("one")[c.module.Path] != builtInto("another")[c.module.Path], name)
		assert.Equal(t, c.inFolder, HasFolderModule(builtInto("one")), name)
		assert.Equal(t, name == "published", builtInto("one")[c.module.Path] == "v1.0.0", name)
		assert.Empty(t, versionsOf([]*debug.Module{&c.module}, c.module.Path, nil), "its embedded source identifies it")
	}
}

func TestMemosDependOnTheExecutableIfAPackageIsNotEmbedded(t *testing.T) {
	usual := Executable
	t.Cleanup(func() { Executable = usual })
	source := fstest.MapFS{"a/a.go": {Data: []byte(`package a; import "example.org/lab/b"`)}}
	builtInto := func(executable string) string {
		Executable = func() string { return executable }
		program, err := ProgramOf(source, "example.org/lab")
		require.NoError(t, err)
		return program
	}
	assert.NotEqual(t, builtInto("one"), builtInto("another"))
	source["b/b.go"] = &fstest.MapFile{Data: []byte("package b")}
	assert.Equal(t, builtInto("one"), builtInto("another"))
}

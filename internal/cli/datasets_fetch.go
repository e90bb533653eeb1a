package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
)

func newDatasetsFetchCommand(s *session, open func() (*datasets.Store, error)) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "fetch [NAME...]",
		Short: "Download public latency datasets",
		Long: `Download the named datasets, or all four (70 MB), into your user cache directory. Each dataset
comes from a pinned commit of its source repository, and every file is verified with SHA-256.
If a download is interrupted, run the command again to resume it.

To work offline, set REPRO_DATASETS to a directory that contains NAME/raw/ or NAME/rtts.gz.
Set REPRO_OFFLINE=1 to disable all downloads.`,
		Example: `  repro datasets fetch
  repro datasets fetch seattle99 --from https://mirror.example.org/NetLatency-Data`,
		ValidArgs: datasets.Fetchable(),
		RunE: func(cmd *cobra.Command, names []string) error {
			store, err := open()
			if err != nil {
				return err
			}
			if s.mirror != "" && !strings.HasPrefix(s.mirror, "http://") && !strings.HasPrefix(s.mirror, "https://") {
				return fmt.Errorf("--from %s is not a URL; use a URL that starts with https://, or set %s to read a local directory", s.mirror, datasets.EnvDir)
			}
			if len(names) == 0 {
				names = datasets.Fetchable()
			}
			for _, name := range names {
				if err := s.fetch(cmd, store, name); err != nil {
					return err
				}
				folder, err := store.Folder(name)
				if err != nil {
					return err
				}
				fmt.Fprintf(cmd.OutOrStdout(), "%s is in %s\n", name, folder)
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&s.mirror, "from", "", "download from a mirror of the source repository: its base URL, or the URL of a .tar.gz")
	return cmd
}

// fetch brings a set. If that takes a download it says so in one line, which counts the files on a terminal.
func (s *session) fetch(cmd *cobra.Command, store *datasets.Store, name string) error {
	out, began := cmd.ErrOrStderr(), false
	err := store.Fetch(cmd.Context(), name, datasets.FetchOptions{BaseURL: s.mirror, Progress: func(done, total int) {
		switch {
		case isTerminal(out):
			fmt.Fprintf(out, "\rfetching the dataset %s (first use only): %d of %d files", name, done, total)
		case !began:
			fmt.Fprintf(out, "fetching the dataset %s (first use only): %d of %d files to go\n", name, total-done, total)
		}
		began = true
	}})
	if began && isTerminal(out) {
		fmt.Fprintln(out)
	}
	return err
}

// fetchAtFirstUse brings those of the named sets that are not here and may be fetched, and says
// whether there were any. Names may carry options.
func (s *session) fetchAtFirstUse(cmd *cobra.Command, store *datasets.Store, names ...string) (fetched bool, err error) {
	for _, name := range names {
		if isToFetch(store, name) {
			set, _, _ := strings.Cut(name, ":")
			if err := s.fetch(cmd, store, set); err != nil {
				return false, err
			}
			fetched = true
		}
	}
	return fetched, nil
}

// fetchFor downloads the datasets of those of a job's configurations for which needsData is true.
func (s *session) fetchFor(cmd *cobra.Command, j job, needsData func(run.Cell) bool) (fetched bool, err error) {
	store, err := s.store()
	if err != nil || needsData == nil || !slices.ContainsFunc(datasets.Fetchable(), func(name string) bool { return isToFetch(store, name) }) {
		return false, err
	}
	missing, _ := run.Each(j.chosen, func(d *define.Definition) ([]string, error) {
		return j.project.Runner.ListMissingData(d, j.request, needsData), nil
	})
	return s.fetchAtFirstUse(cmd, store, slices.Compact(slices.Sorted(slices.Values(slices.Concat(missing...))))...)
}

// isToFetch reports whether a dataset isn't installed, and may be downloaded.
func isToFetch(store *datasets.Store, name string) bool {
	here, _ := store.WithoutFetching().Available(name)
	may, _ := store.Available(name)
	return may && !here
}

func everyCell(run.Cell) bool { return true }

// staysOffline reports whether this is `make repro` or `make smoke`, which name no experiment and promise not to use the network.
func staysOffline(r run.Request, names []string) bool {
	return len(names) == 0 && (r.Publishes() || r.Profile == define.Smoke)
}

// kindInWords is a set's kind for people: the values of an included set come from its origin.
func kindInWords(kind datasets.Kind) string {
	if kind == datasets.KindIncluded {
		return "fetched"
	}
	return string(kind)
}

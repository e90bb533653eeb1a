package datasets

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// newUser gives the test a user with an empty cache, who may download.
func newUser(t *testing.T) {
	t.Helper()
	for _, name := range []string{"HOME", "XDG_CACHE_HOME", "LocalAppData"} {
		t.Setenv(name, t.TempDir())
	}
	t.Setenv(EnvDir, "")
	t.Setenv(EnvOffline, "")
	usual := firstPause
	firstPause = time.Millisecond
	t.Cleanup(func() { firstPause = usual })
}

// tinyOrigin serves a set of two nodes in six slices on loopback. trouble may answer the n-th
// request for the file t_3 in its own way, and says whether it did.
type tinyOrigin struct {
	origin
	*httptest.Server
	set   Dataset
	files rawFiles

	mu       sync.Mutex
	requests map[string]int
}

func newTinyOrigin(t *testing.T, trouble func(w http.ResponseWriter, n int) bool) *tinyOrigin {
	t.Helper()
	newUser(t)
	o := &tinyOrigin{
		origin: origin{remote: inFolder("data/"), read: tablesCalled("t_", Millisecond), resolution: 1000, limit: 1000},
		set:    Dataset{Name: "tiny", Shape: Shape{Nodes: 2, Frames: 6, Directed: true}},
		files:  rawFiles{}, requests: map[string]int{},
	}
	for i := 1; i <= 6; i++ {
		name := fmt.Sprint("t_", i)
		o.files[name] = fmt.Appendf(nil, "0 %d.5\n20 0\n", i)
		o.sums = fmt.Appendf(o.sums, "%x  raw/%s\n", sha256.Sum256(o.files[name]), name)
	}
	frames, _, err := o.read(o.files, o.set.Shape)
	require.NoError(t, err)
	o.packedSum = packedSet{values: pack(frames, o.set.Shape, o.resolution, o.limit)}.sum()
	o.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := strings.TrimPrefix(r.URL.Path, "/data/")
		o.mu.Lock()
		o.requests[name]++
		n := o.requests[name]
		o.mu.Unlock()
		if name != "t_3" || trouble == nil || !trouble(w, n) {
			_, _ = w.Write(o.files[name])
		}
	}))
	t.Cleanup(o.Close)
	return o
}

func (o *tinyOrigin) fetch(t *testing.T, dirs ...string) (packedSet, error) {
	return NewStore("", dirs...).obtain(t.Context(), o.set, o.origin, FetchOptions{BaseURL: o.URL}, true)
}

func (o *tinyOrigin) asked(name string) int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.requests[name]
}

// cached lists the files of the user's cache.
func cached(t *testing.T) (files []string) {
	t.Helper()
	_ = fs.WalkDir(os.DirFS(userCache()), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files = append(files, name)
		}
		return nil
	})
	return files
}

var troubles = map[string]struct {
	answer   func(w http.ResponseWriter)
	says     string
	attempts int
}{
	"a wrong checksum": {func(w http.ResponseWriter) { fmt.Fprint(w, "0 9\n9 0\n") }, "/data/t_3: sha256 is ", attempts},
	"404":              {func(w http.ResponseWriter) { w.WriteHeader(http.StatusNotFound) }, "/data/t_3: the server returned 404 Not Found", 1},
	"429":              {func(w http.ResponseWriter) { w.WriteHeader(http.StatusTooManyRequests) }, "the server returned 429 Too Many Requests", attempts},
	"a cut connection": {func(w http.ResponseWriter) {
		w.Header().Set("Content-Length", "100")
		fmt.Fprint(w, "0 3")
	}, "/data/t_3: unexpected EOF", attempts},
}

func TestPassingTroubleIsTriedAgain(t *testing.T) {
	for name, trouble := range troubles {
		if trouble.attempts == 1 {
			continue
		}
		t.Run(name, func(t *testing.T) {
			o := newTinyOrigin(t, func(w http.ResponseWriter, n int) bool {
				if n < attempts {
					trouble.answer(w)
				}
				return n < attempts
			})
			p, err := o.fetch(t)
			require.NoError(t, err)
			frames, err := unpack(p.values, o.set.Shape)
			require.NoError(t, err)
			assert.Equal(t, []time.Duration{0, 3500 * time.Microsecond, 20 * time.Millisecond, 0}, frames[2])
			assert.Equal(t, []string{"tiny/rtts.gz"}, cached(t))
		})
	}
}

func TestLastingTroubleIsAnErrorAndTheNextFetchGoesOn(t *testing.T) {
	for name, trouble := range troubles {
		t.Run(name, func(t *testing.T) {
			o := newTinyOrigin(t, func(w http.ResponseWriter, n int) bool {
				if n > trouble.attempts {
					return false
				}
				for n == trouble.attempts && !slices.Contains(cached(t), ".fetch-tiny/raw/t_1") {
					time.Sleep(time.Millisecond)
				}
				trouble.answer(w)
				return true
			})
			_, err := o.fetch(t)
			require.ErrorContains(t, err, trouble.says)
			assert.ErrorContains(t, err, "`repro datasets fetch tiny` to resume, or set REPRO_DATASETS")
			assert.Equal(t, trouble.attempts, o.asked("t_3"))
			for _, file := range cached(t) {
				data, err := os.ReadFile(filepath.Join(userCache(), file))
				require.NoError(t, err)
				assert.Equal(t, o.files[path.Base(file)], data, "%s is whole", file)
			}

			_, err = o.fetch(t)
			require.NoError(t, err)
			assert.Equal(t, 1, o.asked("t_1"))
			assert.Equal(t, []string{"tiny/rtts.gz"}, cached(t))
		})
	}
}

func TestFetchesAtOnceDoNotDisturbEachOther(t *testing.T) {
	o := newTinyOrigin(t, nil)
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			p, err := o.fetch(t)
			assert.NoError(t, err)
			assert.NoError(t, p.unwritten)
		})
	}
	wg.Wait()
	o.Close()
	_, err := o.fetch(t)
	assert.NoError(t, err, "from the cache")
}

func TestADamagedCacheIsFetchedAgain(t *testing.T) {
	o := newTinyOrigin(t, nil)
	p, err := o.fetch(t)
	require.NoError(t, err)
	p.values[len(p.values)-1] += 2
	require.NoError(t, p.write(p.folder))

	t.Setenv(EnvOffline, "1")
	_, err = o.fetch(t)
	assert.ErrorContains(t, err, "rtts.gz is damaged; REPRO_OFFLINE forbids downloads); get it with: repro datasets fetch tiny")
	t.Setenv(EnvOffline, "0")
	_, err = o.fetch(t)
	require.NoError(t, err)
	assert.Equal(t, 2, o.asked("t_1"))
}

func TestAFolderServesInPlaceOfTheNetwork(t *testing.T) {
	o, dir := newTinyOrigin(t, nil), t.TempDir()
	t.Setenv(EnvOffline, "1")
	for name, data := range o.files {
		write(t, dir, "tiny/raw/"+name, string(data)+" ")
	}
	_, err := o.fetch(t, dir)
	assert.ErrorContains(t, err, "t_6: sha256 is ")
	for name, data := range o.files {
		write(t, dir, "tiny/raw/"+name, string(data))
	}
	_, err = o.fetch(t, dir)
	require.NoError(t, err)
	assert.Zero(t, o.asked("t_1"))
}

func TestWithoutANetworkTheErrorSaysWhatToDo(t *testing.T) {
	o := newTinyOrigin(t, nil)
	o.Close()
	s := NewStore("")
	s.mirror = o.URL
	available, _ := s.Available("aws2025")
	assert.True(t, available, "it may be fetched")
	_, err := s.Open("aws2025")
	assert.ErrorContains(t, err, "`repro datasets fetch aws2025` to resume, or set REPRO_DATASETS")

	const missing = "; get it with: repro datasets fetch aws2025, or set REPRO_DATASETS to a directory that contains it"
	_, why := s.WithoutFetching().Available("aws2025")
	assert.Equal(t, "dataset aws2025 is not on this machine"+missing, why)
	t.Setenv(EnvOffline, "1")
	_, err = s.Open("aws2025")
	assert.EqualError(t, err, "dataset aws2025 is not on this machine (REPRO_OFFLINE forbids downloads)"+missing)
	assert.Empty(t, cached(t))
}

// The packed sums are those of the values that the experiments' references were computed from.
func TestTheFourSetsAreFetchedAtTheirFirstUse(t *testing.T) {
	skipWithout(t, "aws2025/raw")
	dir := originals(t)
	newUser(t)
	published := map[string]string{}
	for name, from := range origins {
		for _, f := range from.files(name) {
			published["/"+from.remote(path.Base(f.path))] = filepath.Join(dir, name, f.path)
		}
	}
	assert.Contains(t, published, "/core/src/main/resources/Data/Cape+Town/Cape+TownPing.csv")
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, published[r.URL.Path]) }))
	defer server.Close()
	s := NewStore("")
	s.mirror = server.URL
	for _, name := range Fetchable() {
		_, err := s.Open(name)
		require.NoError(t, err)
		here, why := s.WithoutFetching().Available(name)
		assert.True(t, here, why)
		here, _ = Computed().Available(name)
		assert.False(t, here)
	}
	assert.Len(t, cached(t), 6, "four of values, two of nodes")
}

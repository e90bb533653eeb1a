package datasets

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
)

// origin says how an included set is made of the files that its measurers published.
// NAME/SHA256SUMS lists these files.
type origin struct {
	// remote is the path in the origin's repository of a file below raw/.
	remote func(file string) string
	// read returns the slices of time, and the nodes where the origin names them.
	read              func(raw rawFiles, shape Shape) ([][]time.Duration, []Node, error)
	resolution, limit int64  // of the packed form; see [unpack]
	packedSum         string // see [packedSet.sum]
	digest            string // by which definitions, locks and references know the set's values
	sums              []byte // stands for NAME/SHA256SUMS in tests
}

var origins = map[string]origin{
	"planetlab490": {
		remote: inFolder("PlanetLab/"), read: tablesCalled("PlanetLabData_", Millisecond), resolution: 100, limit: 100_000,
		packedSum: "cdeac2a9db9cbe1e95e936b3799b6a3aa44b3e231c3c1af2e7f6286f3f2d45fe",
		digest:    "e57a024cddcd5b30aa0249a3460756f3d31366329b703b15d77d7201697a313a",
	},
	"seattle99": {
		remote: inFolder("Seattle/"), read: tablesCalled("SeattleData_", Second), resolution: 10e6, limit: 100_000,
		packedSum: "9f0a771db513e9099d1f3219c57fc4ee90f3f4cb4bef45d8025c8ef18e48c0ba",
		digest:    "dde800ace8b06a5aed06d87bc4f786094681c9257a60d9bdcbbdbdde756598b1",
	},
	"wondernetwork242": {
		remote: inWonderNetwork, read: readWonderNetwork, resolution: 10_000, limit: 1_000_000,
		packedSum: "9d62d3071d7bd5c1c50bfccf8ad02f3b601753b1a4e9dc33e8c7e7ae2a939c64",
		digest:    "2c53b2d46e644bf05dd74de4780488236bca8a5aef4d66f517796e420ecce4be",
	},
	"aws2025": {
		remote: inFolder("web-utilities/"), read: readCloudping, resolution: 10, limit: 1_000_000_000,
		packedSum: "e5fd66a3999a696630065f0fc8ab999b71ad3b7524de3fdbcdb583ce37fccf7b",
		digest:    "350c977df818822af717a1d7ec5369289614ee2edd1db4627918c7fb6f757e88",
	},
}

// Fetchable returns the names of the datasets that [Store.Fetch] can download, in alphabetical
// order.
func Fetchable() []string { return slices.Sorted(maps.Keys(origins)) }

// rawAddress is where GitHub serves the files of an origin's commit.
func rawAddress(o Origin) string {
	return strings.Replace(o.Repository, "https://github.com/", "https://raw.githubusercontent.com/", 1) + "/" + o.Commit
}

func inFolder(folder string) func(string) string {
	return func(file string) string { return folder + file }
}

func inWonderNetwork(file string) string {
	if city, is := strings.CutSuffix(file, "Ping.csv"); is {
		file = "Data/" + city + "/" + file
	}
	return "core/src/main/resources/" + file
}

// originFile is a line of SHA256SUMS.
type originFile struct{ sha256, path string }

// files lists the published files of the set with a name.
func (o origin) files(name string) (files []originFile) {
	sums := o.sums
	if sums == nil {
		sums, _ = includedFiles.ReadFile(name + "/SHA256SUMS") // it is built in
	}
	for line := range strings.Lines(string(sums)) {
		sum, path, _ := strings.Cut(strings.TrimSpace(line), "  ")
		files = append(files, originFile{sum, path})
	}
	return files
}

// rawFiles are the published files by their names below raw/. Their checksums have been checked.
type rawFiles map[string][]byte

// pack turns the published files into the packed form, and checks the result.
func (o origin) pack(set Dataset, raw rawFiles) (packedSet, error) {
	frames, nodes, err := o.read(raw, set.Shape)
	if err != nil {
		return packedSet{}, fmt.Errorf("dataset %s: %w", set.Name, err)
	}
	p := packedSet{values: pack(frames, set.Shape, o.resolution, o.limit)}
	if nodes != nil {
		p.nodes = writeNodes(nodes)
	}
	if sum := p.sum(); sum != o.packedSum {
		return packedSet{}, &ChecksumError{"dataset " + set.Name + ", packed", sum, o.packedSum}
	}
	return p, nil
}

// tablesCalled reads files called prefix1, prefix2, … of n lines with n numbers each.
func tablesCalled(prefix string, unit Unit) func(rawFiles, Shape) ([][]time.Duration, []Node, error) {
	return func(raw rawFiles, shape Shape) ([][]time.Duration, []Node, error) {
		files := make([]rawFile, shape.Frames)
		for i := range files {
			name := prefix + strconv.Itoa(i+1)
			files[i] = rawFile{name, raw[name]}
		}
		frames, err := Dataset{Unit: unit, Quantity: RTT, Shape: shape, Missing: []float64{0}}.parse(files)
		return frames, nil, err
	}
}

func fromMilliseconds(ms float64) time.Duration { return time.Duration(float64(ms*1e6) + 0.5) }

// rows are those of a table in CSV, without its header.
func (raw rawFiles) rows(name string) ([][]string, error) {
	rows, err := csv.NewReader(bytes.NewReader(raw[name])).ReadAll()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return rows[1:], nil
}

// readWonderNetwork reads a table of pings for each city. Cities that the others ping and
// that have no table are left out.
func readWonderNetwork(raw rawFiles, _ Shape) ([][]time.Duration, []Node, error) {
	nodes, at, err := wonderNetworkCities(raw)
	if err != nil {
		return nil, nil, err
	}
	n := len(nodes)
	rtts := make([]time.Duration, n*n)
	for i, from := range nodes {
		rows, err := raw.rows(strings.ReplaceAll(from.Name, " ", "+") + "Ping.csv")
		if err != nil {
			return nil, nil, err
		}
		for _, row := range rows {
			label, region, _ := strings.Cut(row[0], ", ") // "Sao Paulo Brazil, South America"
			j, known := cityOf(label, at)
			if !known || i == j {
				continue
			}
			if nodes[j].City != "" {
				nodes[j].Region = region
			}
			average, err := strconv.ParseFloat(row[4], 64)
			if err != nil {
				return nil, nil, err
			}
			rtts[i*n+j] = fromMilliseconds(average)
		}
	}
	return [][]time.Duration{rtts}, nodes, nil
}

// wonderNetworkCities lists the cities in alphabetical order, and their places in it by name.
func wonderNetworkCities(raw rawFiles) (nodes []Node, at map[string]int, err error) {
	for file := range raw {
		if city, is := strings.CutSuffix(file, "Ping.csv"); is {
			nodes = append(nodes, Node{Name: strings.ReplaceAll(city, "+", " ")})
		}
	}
	slices.SortFunc(nodes, func(a, b Node) int { return cmp.Compare(a.Name, b.Name) })
	at = map[string]int{}
	for i, node := range nodes {
		at[node.Name] = i
	}
	rows, err := raw.rows("cities.csv")
	for _, row := range rows {
		if i, known := at[strings.ReplaceAll(row[0], "+", " ")]; known {
			latitude, wrongLatitude := strconv.ParseFloat(row[1], 64)
			longitude, wrongLongitude := strconv.ParseFloat(row[2], 64)
			nodes[i].Location = Location{City: nodes[i].Name, Latitude: latitude, Longitude: longitude}
			err = cmp.Or(err, wrongLatitude, wrongLongitude)
		}
	}
	return nodes, at, err
}

// cityOf finds the city with the longest name that a label begins with.
func cityOf(label string, at map[string]int) (place int, known bool) {
	for end := len(label); end > 0 && !known; end = strings.LastIndexByte(label[:end], ' ') {
		place, known = at[label[:end]]
	}
	return place, known
}

// readCloudping reads cloudping.co's tree of times from region to region.
func readCloudping(raw rawFiles, _ Shape) ([][]time.Duration, []Node, error) {
	var tree struct{ Data map[string]map[string]float64 }
	if err := json.Unmarshal(raw["aws-ping-p50-1y.json"], &tree); err != nil {
		return nil, nil, err
	}
	regions := slices.Sorted(maps.Keys(tree.Data))
	n := len(regions)
	rtts, nodes := make([]time.Duration, n*n), make([]Node, n)
	for i, from := range regions {
		nodes[i].Name = from
		for j, to := range regions {
			if i != j {
				rtts[i*n+j] = fromMilliseconds(tree.Data[from][to])
			}
		}
	}
	return [][]time.Duration{rtts}, nodes, nil
}

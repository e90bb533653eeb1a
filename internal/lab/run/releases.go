package run

// release is a version of swimlab. time is its commit time, as in a Go pseudo-version.
type release struct{ commit, time string }

var (
	release1f8bb447 = release{"1f8bb447", "20261227190006"}
	releaseE9d30750 = release{"e9d30750", "20261228105036"}
	release8e4e1ee5 = release{"8e4e1ee5", "20261229022509"}
	release74e73ccc = release{"74e73ccc", "20261229194722"}
	release87774b7d = release{"87774b7d", "20261230035027"}
	release396d272c = release{"396d272c", "20261230115040"}
	release92420732 = release{"92420732", "20261230235825"}
	releaseE69b787d = release{"e69b787d", "20261231160820"}
	release55531444 = release{"55531444", "20270101104147"}
	release11e964b9 = release{"11e964b9", "20270102040440"}
	releaseCe915750 = release{"ce915750", "20270103135051"}
	release5a224b67 = release{"5a224b67", "20270104032456"}
	releaseBd7bd69c = release{"bd7bd69c", "20270104145205"}
)

package nb

// Check stops the cell with a panic if err isn't nil.
func Check(err error) {
	if err != nil {
		panic(err)
	}
}

// Must is like [Check] for a call that also returns a value, as in nb.Must(experiments.Run(definition)).
func Must[T any](value T, err error) T {
	Check(err)
	return value
}

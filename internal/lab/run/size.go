package run

// Size says how large an experiment is, and how much of it is left to
type Size struct {
	Cells, Trials int // the trials are those of all cells
	Pending       int
	Unavailable   int      // cells that lack a dataset and are in no reference
	Missing       []string // see [Plan.Missing]
}

// SizeOf counts a plan's cells and trials. It looks for no reasons: that can take longer than all the rest.
func (l *Runner) SizeOf(p *Plan) (size Size, err error) {
	size = Size{Cells: len(p.Cells), Trials: len(p.Cells) * p.Trials, Missing: p.Missing()}
	for _, c := range p.Cells {
		if c.Source == Unavailable {
			size.Unavailable++
		}
	}
	size.Pending, err = l.CountPending(p)
	return size, err
}

// CountPending returns how many trials running the plans would compute. A trial that several of them need counts once.
func (l *Runner) CountPending(plans ...*Plan) (n int, err error) {
	counted := map[Key][]bool{} // by the trial's number
	for _, p := range plans {
		for _, c := range p.Cells {
			_, pending, err := l.ListPending(p, c)
			if err != nil {
				return 0, err
			}
			for _, number := range pending {
				for len(counted[c.Key]) <= number {
					counted[c.Key] = append(counted[c.Key], false)
				}
				if !counted[c.Key][number] {
					n, counted[c.Key][number] = n+1, true
				}
			}
		}
	}
	return n, nil
}

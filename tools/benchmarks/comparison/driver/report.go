// Statistics, and the tables in Markdown.

package main

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// tolerance is how much two copies of one operator may differ.
const tolerance = 0.05

type quantity struct {
	unit       string
	average    func([]float64) float64
	controlled bool
	limit      float64 // at which the measurement gives up; zero if it never does
}

var (
	// An operator's garbage collections are its own cost, so all batches count.
	operatorTime = quantity{unit: " ms", average: mean, controlled: true}
	// The server's garbage collections hit any operator's batch, so the extremes do not count.
	typicalTime = quantity{unit: " ms", average: middleMean, controlled: true}
	seconds     = quantity{unit: " s", average: middleMean, controlled: true}
	roundTrips  = quantity{unit: "", average: middleMean, controlled: true}
	memory      = quantity{unit: " MiB", average: mean, controlled: true}
	count       = quantity{unit: "", average: mean}
	// It tends to zero, so a ratio would mean nothing.
	compilerTime = quantity{unit: " ms", average: mean}
)

// limitedTo is a time whose measurement gives up at the limit. A sample may then be only a lower bound, so it has no ratio.
func limitedTo(limit time.Duration) quantity {
	return quantity{unit: " s", average: mean, limit: limit.Seconds()}
}

type row struct {
	quantity
	Label   string
	Samples map[string][]float64 // by operator, one for each round
}

type report []row

func (r *report) add(label string, q quantity, operator string, sample float64) {
	i := slices.IndexFunc(*r, func(other row) bool { return other.Label == label })
	if i < 0 {
		i, *r = len(*r), append(*r, row{q, label, map[string][]float64{}})
	}
	samples := (*r)[i].Samples
	samples[operator] = append(samples[operator], sample)
}

func mean(samples []float64) (sum float64) {
	for _, sample := range samples {
		sum += sample
	}
	return sum / float64(len(samples))
}

// middleMean leaves out the lowest and the highest quarter.
func middleMean(samples []float64) float64 {
	quarter := (len(samples) + 1) / 4
	return mean(slices.Sorted(slices.Values(samples))[quarter : len(samples)-quarter])
}

// ratio divides the figure of operator-lib by that of another operator. The standard error comes from a bootstrap that
// draws whole rounds, so that a slow phase of the machine counts for both.
func (r row) ratio(other string) (ratio, standardError float64) {
	ours, theirs := r.Samples[subject], r.Samples[other]
	ratio = r.average(ours) / r.average(theirs)
	random := rand.New(rand.NewPCG(1, 1))
	a, b, squares := slices.Clone(ours), slices.Clone(theirs), make([]float64, 2000)
	for draw := range squares {
		for i := range a {
			round := random.IntN(len(a))
			a[i], b[i] = ours[round], theirs[round]
		}
		squares[draw] = math.Pow(r.average(a)/r.average(b)-ratio, 2)
	}
	return ratio, math.Sqrt(mean(squares))
}

// formatFigure gives a limited time with the range of its samples, because no ratio shows its error.
func (r row) formatFigure(operator string) string {
	samples := r.Samples[operator]
	text := formatNumber(r.average(samples)) + r.unit
	switch {
	case r.limit > 0 && slices.Max(samples) >= r.limit:
		return "more than " + text
	case r.limit > 0 && len(samples) > 1:
		return fmt.Sprintf("%s (%s to %s)", text, formatNumber(slices.Min(samples)), formatNumber(slices.Max(samples)))
	}
	return text
}

func formatNumber(figure float64) string {
	decimals := 2
	if figure >= 30 || figure == 0 {
		decimals = 0
	} else if figure >= 3 {
		decimals = 1
	}
	return fmt.Sprintf("%.*f", decimals, figure)
}

func (r row) formatRatio(other string) string {
	ratio, standardError := r.ratio(other)
	if len(r.Samples[other]) == 1 {
		return fmt.Sprintf("%.2f", ratio)
	}
	return fmt.Sprintf("%.2f ± %.2f", ratio, standardError)
}

// comparable has the rows for which ratios make sense. Counts are often zero.
func (r report) comparable() report {
	return slices.DeleteFunc(slices.Clone(r), func(one row) bool {
		return !one.controlled || one.Samples[subject] == nil || len(one.Samples) < 2
	})
}

func (r report) tables() string {
	text := r.table("", control, row.formatFigure)
	if rows := r.comparable(); len(rows) > 0 {
		text += "\n" + rows.table(subject+" divided by", subject, row.formatRatio)
	}
	return text
}

func (r report) table(title, without string, format func(row, string) string) string {
	columns := slices.DeleteFunc(contenderNames(), func(name string) bool {
		return name == without || !slices.ContainsFunc(r, func(one row) bool { return one.Samples[name] != nil })
	})
	text := "| " + title + " | " + strings.Join(columns, " | ") + " |\n" + strings.Repeat("|---", len(columns)+1) + "|\n"
	for _, one := range r {
		text += "| " + one.Label + " |"
		for _, name := range columns {
			if one.Samples[name] != nil {
				text += " " + format(one, name)
			}
			text += " |"
		}
		text += "\n"
	}
	return text
}

// checkControl compares the two copies of operator-lib.
func (r report) checkControl() (verdict string, agree bool) {
	verdict, differing := "This run had no control.", ""
	for _, one := range r.comparable() {
		if one.Samples[control] != nil {
			verdict = fmt.Sprintf("The two copies of %s agree within %.0f%%.", subject, tolerance*100)
			if ratio, _ := one.ratio(control); !(math.Abs(ratio-1) <= tolerance) {
				differing += "\n- " + one.Label + ": " + one.formatRatio(control)
			}
		}
	}
	if differing != "" {
		return fmt.Sprintf("The two copies of %s differ by more than %.0f%%. Repeat these on an idle machine, or with more --rounds or --forks:%s",
			subject, tolerance*100, differing), false
	}
	return verdict, true
}

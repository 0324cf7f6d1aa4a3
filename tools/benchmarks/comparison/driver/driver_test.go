package main

import (
	"io"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestRelayDelaysEachPacketOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r relay
		r.setRoundTrip(10 * time.Millisecond)
		in, sender := io.Pipe()
		receiver, out := io.Pipe()
		go r.forward(in, out)
		began := time.Now()
		for _, packet := range []string{"a", "b", "c"} {
			io.WriteString(sender, packet)
		}
		sender.Close()
		if got, _ := io.ReadAll(receiver); string(got) != "abc" || time.Since(began) != 5*time.Millisecond {
			t.Errorf("%q after %v", got, time.Since(began))
		}
	})
}

func TestSlowRoundsDoNotCountAsError(t *testing.T) {
	var r report
	for _, slowness := range []float64{1, 4, 1} {
		r.add("edit", operatorTime, "go", slowness)
		r.add("edit", operatorTime, subject, 2*slowness)
	}
	for _, line := range []string{"| edit | 4.0 ms | 2.00 ms |", "| edit | 2.00 ± 0.00 |"} {
		if !strings.Contains(r.tables(), line) {
			t.Errorf("no %s in\n%s", line, r.tables())
		}
	}
}

func TestErrorIsThatOfKnownNoise(t *testing.T) {
	var r report
	random := rand.New(rand.NewPCG(7, 7))
	for range 400 {
		r.add("edit", operatorTime, "go", 1)
		r.add("edit", operatorTime, subject, 1+0.2*random.NormFloat64())
	}
	if _, got := r[0].ratio("go"); math.Abs(got-0.01) > 0.001 {
		t.Errorf("%v instead of 0.2 / √400", got)
	}
}

func TestControlFailsBeyondFivePercent(t *testing.T) {
	for sample, expected := range map[float64]bool{94: false, 96: true, 104: true, 106: false} {
		var r report
		r.add("edit", operatorTime, subject, sample)
		r.add("edit", operatorTime, control, 100)
		if verdict, agree := r.checkControl(); agree != expected {
			t.Errorf("%v against 100: %s", sample, verdict)
		}
	}
}

func TestTimeThatReachedItsLimitIsOnlyALowerBound(t *testing.T) {
	var r report
	for _, sample := range []float64{40, 60} {
		r.add("edit", limitedTo(time.Minute), subject, sample-10)
		r.add("edit", limitedTo(time.Minute), "go", sample)
	}
	if expected := "| edit | 40 s (30 to 50) | more than 50 s |\n"; !strings.HasSuffix(r.tables(), expected) {
		t.Errorf("no %s at the end of\n%s", expected, r.tables())
	}
}

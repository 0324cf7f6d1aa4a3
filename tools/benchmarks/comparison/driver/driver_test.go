package main

import (
	"context"
	"io"
	"math"
	"math/rand/v2"
	"strings"
	"sync"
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

// reviewAtOnce opens so many calls, which give up after ten seconds, and returns how many are answered.
func reviewAtOnce(review review, calls int) int {
	answered := make(chan struct{}, calls)
	var all sync.WaitGroup
	for range calls {
		all.Go(func() {
			call, cancel := context.WithTimeout(context.Background(), 10*time.Second)
			defer cancel()
			if review(call); call.Err() == nil {
				answered <- struct{}{}
			}
		})
	}
	all.Wait()
	return len(answered)
}

func TestSlowWebhookManagesFiveReviewsASecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		review := shareOneCore(reviewWork)
		for _, calls := range []int{1, 4, 45} {
			time.Sleep(time.Minute) // an idle core saves nothing up
			began := time.Now()
			if answered := reviewAtOnce(review, calls); answered != calls || time.Since(began) != time.Duration(calls)*time.Second/5 {
				t.Errorf("%d of %d after %v", answered, calls, time.Since(began))
			}
		}
	})
}

func TestSlowWebhookLosesTheWorkOfCallsThatTimeOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		review := shareOneCore(reviewWork)
		if answered := reviewAtOnce(review, 60); answered != 0 {
			t.Errorf("%d of 60 are answered, although each gets only 167 ms", answered)
		}
		if answered := reviewAtOnce(review, 45); answered != 45 {
			t.Errorf("%d of 45 are answered afterwards", answered)
		}
	})
}

func TestSecondUserKeepsItsPaceAndCountsLateRefusals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		stop := writeRegularly(2*time.Second, func() bool {
			early := time.Since(began) < 3*time.Second
			time.Sleep(10 * time.Second)
			return early
		})
		time.Sleep(9 * time.Second)
		if sent, refused := stop(); sent != 5 || refused != 3 {
			t.Errorf("%v of %v are refused", refused, sent)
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

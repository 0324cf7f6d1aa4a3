// The scenarios in which a dependency hangs or is overloaded. The operators have their own settings for workers here.

package main

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// editLimit ends the wait for an edit behind a hanging webhook. An operator with one worker would need most of an hour.
	editLimit = 90 * time.Second
	// headStart is how long an operator has the machine to itself for that edit, before the next one gets its burst.
	headStart = 5 * time.Second
	// shortestHang lets the calls time out twice, so that the count of open calls includes what an operator does about failures.
	shortestHang = 25 * time.Second
	// reviewWork is what each review costs in slow-webhook.
	reviewWork = 200 * time.Millisecond
	// userPause is the time between two writes of the second user in slow-webhook.
	userPause = 2 * time.Second
	// burstLimit ends the wait for the edits in slow-webhook. It is twice what the webhook needs for 300 reviews.
	burstLimit = 2 * time.Minute
	// startLimit ends the wait for a start on few seats. It is twice what the seats need for 2,000 slow writes.
	startLimit = 6 * time.Minute
	// slowWrite is how long each write of a child holds its seat in few-slow-seats.
	slowWrite = 250 * time.Millisecond
)

// playHangingWebhook edits all resources of one namespace while its webhook hangs, and then a resource of another namespace.
// The operators get their edits in turn, because those need the CPU, and then wait together.
func playHangingWebhook(operators []*operator, resources int) {
	sick, hooks := make([]*namespace, len(operators)), make([]*webhook, len(operators))
	together(operators, func(i int, o *operator) {
		sick[i] = newNamespace(o.id + "-sick")
		sick[i].create(resources)
		o.otherNamespace = sick[i].id
		o.useAdministrator()
		o.bringUp(1)
		sick[i].awaitStatus()
		o.settle(10 * quiet)
		hooks[i] = newWebhook(sick[i], delayBy(time.Hour))
	})

	took := make([]float64, len(operators))
	var waiting sync.WaitGroup
	for i, o := range operators {
		sick[i].edit(resources)
		time.Sleep(time.Second) // so that the operator has seen those edits first
		began, served := time.Now(), make(chan struct{})
		o.edit(1)
		waiting.Go(func() {
			took[i] = o.timeAllUpTo(began, editLimit)
			close(served)
			time.Sleep(time.Until(began.Add(shortestHang)))
		})
		select {
		case <-served:
		case <-time.After(headStart):
		}
	}
	waiting.Wait() // an operator that recovers would take the CPU from those that are still timed

	what := fmt.Sprintf("a webhook hangs for %d resources", resources)
	for i, o := range operators {
		results.add(what+": time until an edit in another namespace has its status", limitedTo(editLimit), o.name, took[i])
		results.add(what+": most calls that wait for the webhook at once", count, o.name, hooks[i].countMostOpen())
	}
	together(operators, func(i int, o *operator) {
		hooks[i].remove()
		sick[i].awaitStatus()
		o.awaitStatus()
		o.settle(quiet)
	})
}

// playSlowWebhook edits all resources behind a webhook that is healthy but small, while a second user writes there too.
// The operators run together. Each has its own webhook and its own second user, and mostly waits.
func playSlowWebhook(operators []*operator, resources int) {
	hooks := make([]*webhook, len(operators))
	together(operators, func(i int, o *operator) {
		o.useAdministrator()
		o.bringUp(resources)
		o.settle(10 * quiet)
		hooks[i] = newWebhook(o.namespace, shareOneCore(reviewWork))
	})

	what := fmt.Sprintf("a slow webhook, edit of %d resources", resources)
	together(operators, func(i int, o *operator) {
		stopUser := writeRegularly(userPause, func() bool {
			return isAccepted("POST", o.path("configmaps"), `{"metadata":{"generateName":"by-hand-"}}`)
		})
		began := time.Now()
		o.edit(resources)
		took := o.timeAllUpTo(began, burstLimit)
		sent, refused := stopUser()

		reporting.Lock()
		defer reporting.Unlock()
		results.add(what+": time until all children are done", limitedTo(burstLimit), o.name, took)
		results.add(what+": writes of a second user", count, o.name, sent)
		results.add(what+": refused writes of that user", count, o.name, refused)
		results.add(what+": most calls that wait for the webhook at once", count, o.name, hooks[i].countMostOpen())
	})

	together(operators, func(i int, o *operator) {
		hooks[i].remove()
		o.awaitStatus()
		o.settle(quiet)
	})
}

// writeRegularly begins a write now and after each pause, even if earlier ones still wait. stop waits for their replies.
func writeRegularly(pause time.Duration, write func() (accepted bool)) (stop func() (sent, refused float64)) {
	var writing sync.WaitGroup
	var writes, refusals atomic.Int64
	stopped := make(chan struct{})
	writing.Go(func() {
		for ticks := time.Tick(pause); ; {
			writes.Add(1)
			writing.Go(func() {
				if !write() {
					refusals.Add(1)
				}
			})
			select {
			case <-ticks:
			case <-stopped:
				return
			}
		}
	})
	return func() (float64, float64) {
		close(stopped)
		writing.Wait()
		return float64(writes.Load()), float64(refusals.Load())
	}
}

// together does the same with all operators at the same time.
func together(operators []*operator, do func(i int, o *operator)) {
	var all sync.WaitGroup
	for i, o := range operators {
		all.Go(func() { do(i, o) })
	}
	all.Wait()
}

// playFewSeats starts the operators in turn, because they would compete for the CPU.
func playFewSeats(operators []*operator, resources int) {
	for _, o := range operators {
		o.prepareFewSeats(resources)
		o.startOnFewSeats(fmt.Sprintf("few seats, start with %d resources", resources))
	}
}

// playFewSlowSeats starts all operators together. Each has its own seats, and mostly waits for them.
func playFewSlowSeats(operators []*operator, resources int) {
	var hooks []*webhook
	for _, o := range operators {
		o.prepareFewSeats(resources)
		hooks = append(hooks, newWebhook(o.namespace, delayBy(slowWrite)))
	}
	together(operators, func(i int, o *operator) {
		o.startOnFewSeats(fmt.Sprintf("few seats and slow writes, start with %d resources", resources))
		hooks[i].remove()
	})
}

func (o *operator) prepareFewSeats(resources int) {
	o.elected = true
	o.useServiceAccount()
	o.create(resources)
}

// reporting guards the results while operators run side by side.
var reporting sync.Mutex

// startOnFewSeats starts two replicas, and ends them when all resources are ready.
func (o *operator) startOnFewSeats(what string) {
	seats := o.limitSeats()
	second := *o
	began := o.start()
	second.start()
	took := o.timeAllUpTo(began, startLimit)
	terms := strings.Count(read(o.log()), "started leading")
	served, rejected := o.readFlowControl("dispatched_requests_total"), o.readFlowControl("rejected_requests_total")
	if terms == 0 || served == 0 {
		fail("%s has had %d leaders, and %.0f requests on its seats: see %s", o.name, terms, served, o.log())
	}
	o.liftSeatLimit()
	o.awaitStatus()
	o.settle(quiet)
	second.settle(quiet)
	second.stop()
	o.stop()

	reporting.Lock()
	defer reporting.Unlock()
	results.add(what+": seats", count, o.name, seats)
	results.add(what+": time until all are ready", limitedTo(startLimit), o.name, took)
	results.add(what+": leader changes", count, o.name, float64(terms-1))
	results.add(what+": requests that the server has served", count, o.name, served)
	results.add(what+": requests that the server has rejected", count, o.name, rejected)
}

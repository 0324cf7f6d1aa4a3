// The scenarios in which a dependency hangs or is overloaded. The operators have their own settings for workers here.

package main

import (
	"fmt"
	"strings"
	"sync"
	"time"
)

const (
	// editLimit ends the wait for an edit behind a hanging webhook. An operator with one worker would need most of an hour.
	editLimit = 90 * time.Second
	// startLimit ends the wait for a start on few seats. It is twice what the seats need for 2,000 slow writes.
	startLimit = 6 * time.Minute
	// slowWrite is how long each write of a child holds its seat in few-slow-seats.
	slowWrite = 250 * time.Millisecond
)

// playHangingWebhook edits all resources of one namespace while its webhook hangs, and then a resource of another namespace.
// The operators take turns, because their ServiceAccounts share the seats of one priority level.
func playHangingWebhook(operators []*operator, resources int) {
	what := fmt.Sprintf("a webhook hangs for %d resources", resources)
	for _, o := range operators {
		sick := newNamespace(o.id + "-sick")
		sick.create(resources)
		o.otherNamespace = sick.id
		o.useServiceAccount()
		o.bringUp(1)
		sick.awaitStatus()
		o.settle(10 * quiet)

		hook := newWebhook(sick, time.Hour)
		sick.edit(resources)
		time.Sleep(time.Second) // so that the operator has seen those edits first
		began := time.Now()
		o.edit(1)
		results.add(what+": time until an edit in another namespace has its status", limitedTo(editLimit), o.name, o.timeAllUpTo(began, editLimit))
		results.add(what+": most calls that wait for the webhook at once", count, o.name, hook.countMostOpen())

		hook.remove()
		sick.awaitStatus()
		o.awaitStatus()
		o.stop()
	}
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
		hooks = append(hooks, newWebhook(o.namespace, slowWrite))
	}
	parallel(len(operators), func(i int) {
		operators[i].startOnFewSeats(fmt.Sprintf("few seats and slow writes, start with %d resources", resources))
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

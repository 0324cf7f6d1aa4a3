// What is measured.

package main

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"
)

const (
	// batch is the number of changes in one turn of an operator: about 0.2 s, in which the machine's speed hardly varies.
	batch = 25
	// quiet is longer than a request takes, so an operator that rests for so long has finished its batch.
	quiet = 30 * time.Millisecond

	eightWorkers   = "8"
	defaultWorkers = "" // each library's own number

	withOneChild     = "go,josdk,client-java,release," + control
	withFiveChildren = "go,go-predicate,go-apply,josdk,release," + control
)

type scenario struct {
	name      string
	children  int
	resources int
	workers   string
	others    string // the contenders beside the two forms of operator-lib
	play      func(operators []*operator, resources int)
}

var scenarios = []scenario{
	{"distant", 5, 100, eightWorkers, withFiveChildren, playDistant},
	{"unread-status", 5, 50, eightWorkers, withFiveChildren, playUnreadStatus},
	{"five-children", 5, 50, eightWorkers, withFiveChildren, playFiveChildren},
	{"restart", 5, 25, eightWorkers, "go,go-predicate,go-apply,josdk,release", playRestart},
	{"one-child", 1, 500, eightWorkers, withOneChild, playOneChild},
	{"start", 1, 0, eightWorkers, withOneChild, playStart},
	{"compiled", 5, 50, eightWorkers, withFiveChildren, playCompiled},
	{"cold", 1, 2000, eightWorkers, "go,release", playCold},
	{"unrelated", 1, 100, eightWorkers, "go,release", playUnrelated},
	{"soak", 1, 5000, eightWorkers, "go", playSoak},
	{"hanging-webhook", 1, 300, defaultWorkers, "go,go-100,josdk,josdk-100,release", playHangingWebhook},
	{"slow-webhook", 1, 300, defaultWorkers, "operator-lib-4,go,go-100,josdk,release", playSlowWebhook},
	{"few-seats", 1, 2000, defaultWorkers, "release", playFewSeats},
	{"few-slow-seats", 1, 2000, defaultWorkers, "release", playFewSlowSeats},
}

func (s scenario) contenders() []contender {
	return slices.DeleteFunc(slices.Clone(contenders), func(c contender) bool {
		return !listed(*operatorsOption, c.name) || c.name != subject && c.name != native && !listed(s.others, c.name)
	})
}

// run plays the scenario with new processes. Two processes of one program can differ for life, which more rounds do not even out.
func (s scenario) run(fork int) {
	var operators []*operator
	for _, c := range s.contenders() {
		c.workers = cmp.Or(c.workers, s.workers)
		operators = append(operators, &operator{
			contender: c, namespace: newNamespace(fmt.Sprint(s.name, "-", c.name, "-", fork)), children: s.children, kubeconfig: kubeconf})
	}
	if *tokens {
		for _, o := range operators {
			o.useServiceAccount()
		}
	}
	first := fork % len(operators) // each gets its turn to start first
	s.play(slices.Concat(operators[first:], operators[:first]), cmp.Or(*resources, s.resources))
	parallel(len(operators), func(i int) { operators[i].stop() })
	verify(operators)
}

// interleave gives each operator one turn in each round, in a random order.
func interleave(operators []*operator, rounds int, turn func(*operator)) {
	for range rounds {
		for _, i := range rand.Perm(len(operators)) {
			turn(operators[i])
		}
	}
}

// bringUp starts an operator beside new resources, and returns the time until all have a status.
func (o *operator) bringUp(resources int) time.Duration {
	o.create(resources)
	began := o.start()
	o.awaitStatus()
	took := time.Since(began)
	o.settle(quiet)
	return took
}

// timeStatus returns the milliseconds from the sending of one change until the driver sees the status.
func (o *operator) timeStatus(change func(count int)) float64 {
	began := time.Now()
	change(1)
	o.awaitStatus()
	return millis(time.Since(began))
}

// measureCPU records what one change costs, in batches of that size.
func measureCPU(operators []*operator, what string, rounds, size int, change func(o *operator, count int)) {
	work := func(o *operator) {
		change(o, size)
		o.awaitStatus()
		o.settle(quiet)
	}
	interleave(operators, *warmUp, work)
	before := countReconciles(operators)
	interleave(operators, rounds, func(o *operator) {
		compiler, own, server := compilerCPU(o.pid), cpu(o.pid), serverCPU()
		work(o)
		results.add(what+": the operator's CPU time", operatorTime, o.name, (cpu(o.pid)-own)/float64(size))
		results.add(what+": the server's CPU time", typicalTime, o.name, (serverCPU()-server)/float64(size))
		results.add(what+": the JIT compiler's part of the operator's time", compilerTime, o.name, max(0, compilerCPU(o.pid)-compiler)/float64(size))
	})
	for i, after := range countReconciles(operators) {
		results.add(what+": reconciles", count, operators[i].name, (after-before[i])/float64(rounds*size))
	}
}

func countReconciles(operators []*operator) []float64 {
	counts := make([]float64, len(operators))
	parallel(len(operators), func(i int) { counts[i] = operators[i].reconciles() })
	return counts
}

func measureMemory(operators []*operator, what string) {
	for _, o := range operators {
		results.add(what+": resident memory", memory, o.name, residentMiB(o.pid))
	}
}

// playDistant counts sequential round trips by how much longer a resource takes when each of them takes longer. The way of
// the event to the operator and that of the status to the server make one round trip together.
func playDistant(operators []*operator, resources int) {
	const near, far = 10 * time.Millisecond, 110 * time.Millisecond
	network := newRelay(strings.TrimPrefix(server, "https://"))
	for _, o := range operators {
		relayed := strings.ReplaceAll(read(o.kubeconfig), server, "https://"+network.Addr().String())
		o.kubeconfig += "-distant"
		check(os.WriteFile(o.kubeconfig, []byte(relayed), 0o600))
		o.bringUp(resources)
	}
	timeCreation := func(o *operator, roundTrip time.Duration) float64 {
		network.setRoundTrip(roundTrip)
		took := o.timeStatus(o.create)
		network.setRoundTrip(0)
		o.settle(quiet + roundTrip/2)
		return took
	}
	interleave(operators, *rounds, func(o *operator) {
		results.add("five children, new resource: time until the status is written, 10 ms away", typicalTime, o.name, timeCreation(o, near))
	})
	interleave(operators, max(2, *rounds/5), func(o *operator) {
		short := timeCreation(o, near)
		results.add("five children, new resource: sequential round trips", roundTrips, o.name, (timeCreation(o, far)-short)/millis(far-near))
	})
}

func playUnreadStatus(operators []*operator, resources int) {
	for _, o := range operators {
		o.bringUp(resources)
		o.setAvailable(1)
	}
	measureCPU(operators, "five children, unread status change", *rounds, batch, func(o *operator, count int) { o.reportPods(count, 1) })
	for _, o := range operators {
		o.setAvailable(0) // an operator whose watch has ended would be the cheapest
	}
}

func playFiveChildren(operators []*operator, resources int) {
	for _, o := range operators {
		o.bringUp(resources)
	}
	measureCPU(operators, "five children, edit", *rounds, senders, (*operator).edit)
	measureMemory(operators, fmt.Sprintf("five children, %d resources", resources))
}

// playCompiled measures the same edit after eight times the warm-up. The compiler's own CPU time shows whether that was enough.
func playCompiled(operators []*operator, resources int) {
	for _, o := range operators {
		o.bringUp(resources)
	}
	interleave(operators, *warmUp*7, func(o *operator) {
		o.edit(senders)
		o.awaitStatus()
	})
	measureCPU(operators, "five children, edit, code compiled", *rounds, senders, (*operator).edit)
}

func playRestart(operators []*operator, resources int) {
	each := float64(resources)
	for _, o := range operators {
		before := writes() + each // the driver's own
		o.bringUp(resources)
		o.settle(10 * quiet)
		results.add("five children, new resource: writes", count, o.name, (writes()-before)/each)
		o.setAvailable(1)
		o.settle(10 * quiet)
		o.stop()
		before = writes()
		o.start()
		o.poll("does not reconcile each resource after a restart", func() bool { return o.reconciles() >= each })
		o.settle(10 * quiet)
		results.add("five children, converged restart: writes for each resource", count, o.name, (writes()-before)/each)
	}
}

func playOneChild(operators []*operator, resources int) {
	for _, o := range operators {
		o.bringUp(resources)
	}
	// twice the rounds, because the server's costs differ by only a few percent
	measureCPU(operators, "one child, edit", *rounds*2, batch, (*operator).edit)
	interleave(operators, *rounds*3, func(o *operator) {
		results.add("one child, edit: time until the status is written", typicalTime, o.name, o.timeStatus(o.edit))
		o.settle(quiet / 6)
	})
	measureMemory(operators, fmt.Sprintf("one child, %d resources", resources))
}

func playStart(operators []*operator, _ int) {
	interleave(operators, max(2, *rounds/4), func(o *operator) {
		results.add("one child: process start → status of a new resource", seconds, o.name, o.bringUp(1).Seconds())
		o.stop()
	})
}

func (o *operator) createSecrets(count int) {
	o.references = "yes"
	parallel(count, func(i int) { o.createData("secrets", gadgetName(i), 1500) })
}

func playCold(operators []*operator, resources int) {
	what := fmt.Sprintf("cold start with %d resources", resources)
	for _, o := range operators {
		o.createSecrets(resources)
		results.add(what+": time until all are ready", seconds, o.name, o.bringUp(resources).Seconds())
		results.add(what+": the operator's CPU time", seconds, o.name, cpu(o.pid)/1000)
	}
	measureMemory(operators, what)
}

func playUnrelated(operators []*operator, resources int) {
	for _, o := range operators {
		o.createSecrets(resources)
		o.bringUp(resources)
	}
	measureMemory(operators, fmt.Sprintf("%d resources with a Secret each", resources))
	for _, o := range operators {
		o.stop()
		parallel(20_000, func(i int) { o.createData(childResources[i%2], fmt.Sprint("other-", i), 7500) })
		o.edit(resources)
		o.bringUp(0)
	}
	measureMemory(operators, "the same beside 20,000 unrelated Secrets and ConfigMaps of 10 kB")
}

// playSoak edits at a steady rate, and reads the memory after each round of a minute.
func playSoak(operators []*operator, resources int) {
	const editsPerSecond = 10
	for _, o := range operators {
		o.bringUp(resources)
	}
	second := time.Tick(time.Second)
	for minute := range *rounds {
		for range 60 {
			<-second
			for _, o := range operators {
				o.edit(editsPerSecond)
				o.awaitStatus()
			}
		}
		measureMemory(operators, fmt.Sprintf("%d resources, minute %d of edits", resources, minute+1))
	}
}

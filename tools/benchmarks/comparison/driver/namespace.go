// The namespace of one operator: the changes that the driver makes there, and what it sees.

package main

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

// senders is the number of requests that the driver has in flight, which is that of each operator's workers.
const senders = 8

// object has what the driver reads of a Gadget or a child.
type object struct {
	Metadata struct {
		Name, UID       string
		Generation      int
		OwnerReferences []struct {
			UID        string
			Controller bool
		}
	}
	Spec, Data map[string]any
	Status     struct {
		Ready              bool
		ObservedGeneration int
		Conditions         []condition
	}
}

type condition struct {
	Type, Status, Reason, Message string
	ObservedGeneration            int
}

// namespace watches only Gadgets. The server encodes an event once for each format, so a watch of the children in JSON
// would cost nothing beside a Java operator, but something beside Go, which asks for protobuf.
type namespace struct {
	id          string
	generations []int // the desired one of each Gadget
	turn        int   // counts the changes, which go to one Gadget after the other

	mutex   sync.Mutex
	seen    map[string]object
	changed chan struct{}
}

func newNamespace(id string) *namespace {
	n := &namespace{id: id, seen: map[string]object{}, changed: make(chan struct{}, 1)}
	call("POST", "/api/v1/namespaces", fmt.Sprintf(`{"metadata":{"name":%q}}`, id))
	client := newClient()
	watch := func() io.ReadCloser {
		return open(client, "GET", n.path("gadgets")+"?watch=1&resourceVersion=0&timeoutSeconds=86400", "")
	}
	events := watch()
	go func() {
		for ; ; events = watch() {
			// The server ends a watch whose client falls behind, as on a busy machine. The next one begins with all objects.
			fmt.Fprintf(os.Stderr, "the driver's watch of %s starts again: %v\n", id, n.follow(events))
		}
	}()
	return n
}

// follow records the events of a watch, and returns why it has ended.
func (n *namespace) follow(watch io.ReadCloser) error {
	defer watch.Close()
	for events := json.NewDecoder(watch); ; {
		var event struct{ Object object }
		if err := events.Decode(&event); err != nil {
			return err
		}
		n.mutex.Lock()
		n.seen[event.Object.Metadata.Name] = event.Object
		n.mutex.Unlock()
		select {
		case n.changed <- struct{}{}:
		default:
		}
	}
}

func (n *namespace) path(resource string) string {
	group := "/api"
	switch resource {
	case "gadgets":
		group = "/apis/bench.example.io"
	case "deployments":
		group = "/apis/apps"
	}
	return group + "/v1/namespaces/" + n.id + "/" + resource
}

func gadgetName(i int) string { return fmt.Sprintf("gadget-%05d", i) }

// awaitUntil returns false if the Gadget has not reached the state at the deadline.
func (n *namespace) awaitUntil(deadline time.Time, i int, reached func(object) bool) bool {
	for !reached(n.lastSeen(i)) {
		select {
		case <-n.changed:
		case <-time.After(time.Until(deadline)):
			return false
		}
	}
	return true
}

func (n *namespace) lastSeen(i int) object {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return n.seen[gadgetName(i)]
}

func (n *namespace) await(i int, reached func(object) bool) {
	if !n.awaitUntil(time.Now().Add(patience), i, reached) {
		fail("%s/%s keeps the status %+v: see the logs in %s", n.id, gadgetName(i), n.lastSeen(i).Status, logs)
	}
}

func isReconciled(generation int) func(object) bool {
	return func(gadget object) bool {
		for _, c := range gadget.Status.Conditions {
			if c.Type == "Reconciled" {
				return c.Status == "True" && c.ObservedGeneration == generation
			}
		}
		return false
	}
}

// awaitStatus waits until the status of each Gadget says that its last spec is reconciled.
func (n *namespace) awaitStatus() {
	for i, generation := range n.generations {
		n.await(i, isReconciled(generation))
	}
}

// timeAllUpTo waits as awaitStatus does, and returns the seconds since began, or the limit if that comes first.
func (n *namespace) timeAllUpTo(began time.Time, limit time.Duration) float64 {
	for i, generation := range n.generations {
		if !n.awaitUntil(began.Add(limit), i, isReconciled(generation)) {
			return limit.Seconds()
		}
	}
	return time.Since(began).Seconds()
}

func (n *namespace) create(count int) {
	first := len(n.generations)
	n.generations = append(n.generations, make([]int, count)...)
	parallel(count, func(k int) {
		n.generations[first+k] = 1
		call("POST", n.path("gadgets"), fmt.Sprintf(
			`{"apiVersion":"bench.example.io/v1","kind":"Gadget","metadata":{"name":%q},"spec":{"text":"new"}}`, gadgetName(first+k)))
	})
}

// next changes so many different Gadgets, or their children.
func (n *namespace) next(count int, change func(i int)) {
	parallel(count, func(k int) { change((n.turn + k) % len(n.generations)) })
	n.turn += count
}

func (n *namespace) edit(count int) {
	n.next(count, func(i int) {
		n.generations[i]++
		call("PATCH", n.path("gadgets")+"/"+gadgetName(i), fmt.Sprintf(`{"spec":{"text":"edit %d"}}`, n.turn))
	})
}

// reportPods writes the status of Deployments as their controller would, with a new lastUpdateTime each time.
func (n *namespace) reportPods(count, available int) {
	since := time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
	times := fmt.Sprintf(`"lastTransitionTime":%q,"lastUpdateTime":%q`,
		since.Format(time.RFC3339), since.Add(time.Duration(n.turn)*time.Second).Format(time.RFC3339))
	n.next(count, func(i int) {
		call("PATCH", n.path("deployments")+"/"+gadgetName(i)+"/status", fmt.Sprintf(
			`{"status":{"observedGeneration":%d,"replicas":1,"updatedReplicas":1,"readyReplicas":1,"availableReplicas":%d,"conditions":[
			{"type":"Available","status":"True","reason":"MinimumReplicasAvailable",%[3]s},
			{"type":"Progressing","status":"True","reason":"NewReplicaSetAvailable",%[3]s}]}}`, n.generations[i], available, times))
	})
}

// setAvailable makes a change of all Deployments that the operator has to notice.
func (n *namespace) setAvailable(pods int) {
	n.reportPods(len(n.generations), pods)
	for i := range n.generations {
		n.await(i, func(gadget object) bool { return gadget.Status.Ready == (pods > 0) })
	}
}

// createData creates a Secret or a ConfigMap with so many random bytes, in base64.
func (n *namespace) createData(resource, name string, size int) {
	key := make([]byte, size)
	rand.Read(key)
	call("POST", n.path(resource), fmt.Sprintf(
		`{"metadata":{"name":%q},"data":{"version":"MQ==","key":%q}}`, name, base64.StdEncoding.EncodeToString(key)))
}

func parallel(count int, send func(k int)) {
	var all sync.WaitGroup
	for sender := range min(senders, count) {
		all.Go(func() {
			for k := sender; k < count; k += senders {
				send(k)
			}
		})
	}
	all.Wait()
}

// What the watches have seen, and the changes that the driver makes.

package main

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// world mirrors the Gadgets and ConfigMaps of the namespace from two watches.
type world struct {
	sync.Mutex
	cond             *sync.Cond
	gadgets, configs map[string]object
	want             map[string]string // name -> text that the ConfigMap must have
	ready, matching  int
	events           int64
	last             time.Time // arrival of the newest event
	firstConfig      time.Time
	seen             map[string]time.Time // "name text" -> when the ConfigMap was first seen with it
}

func isReady(o object) bool {
	return o.Status.Ready && o.Status.ObservedGeneration == o.Metadata.Generation
}

func (w *world) matches(name string) bool {
	text, ok := w.want[name]
	c, there := w.configs[name]
	return ok && there && c.Data["text"] == text
}

func (w *world) expect(name, text string) {
	w.Lock()
	if w.matches(name) {
		w.matching--
	}
	w.want[name] = text
	if w.matches(name) {
		w.matching++
	}
	w.Unlock()
}

func (w *world) apply(gadget bool, kind string, o object) {
	now := time.Now()
	w.Lock()
	defer w.Unlock()
	w.events++
	w.last = now
	name := o.Metadata.Name
	if gadget {
		if old, ok := w.gadgets[name]; ok && isReady(old) {
			w.ready--
		}
		delete(w.gadgets, name)
		if kind != "DELETED" {
			w.gadgets[name] = o
			if isReady(o) {
				w.ready++
			}
		}
	} else {
		if w.matches(name) {
			w.matching--
		}
		delete(w.configs, name)
		if kind != "DELETED" {
			w.configs[name] = o
			if w.firstConfig.IsZero() {
				w.firstConfig = now
			}
			if key := name + " " + o.Data["text"]; w.seen[key].IsZero() {
				w.seen[key] = now
			}
		}
		if w.matches(name) {
			w.matching++
		}
	}
	w.cond.Broadcast()
}

// until waits for the condition (checked under the lock) and returns when it became true.
func (w *world) until(limit time.Duration, condition func() bool) (time.Time, bool) {
	timer := time.AfterFunc(limit, func() { w.cond.Broadcast() })
	defer timer.Stop()
	end := time.Now().Add(limit)
	w.Lock()
	defer w.Unlock()
	for !condition() {
		if time.Now().After(end) {
			return time.Now(), false
		}
		w.cond.Wait()
	}
	return w.last, true
}

// quiet waits until no event has arrived for d (at most limit).
func (w *world) quiet(d, limit time.Duration) {
	for end := time.Now().Add(limit); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		w.Lock()
		idle := time.Since(w.last)
		w.Unlock()
		if idle > d {
			return
		}
	}
}

func watch(w *world, path string, gadget bool) {
	var l list
	check(json.Unmarshal(must2xx(call(shared, "GET", path, "", nil)), &l))
	for _, o := range l.Items {
		w.apply(gadget, "ADDED", o)
	}
	go func() {
		req, err := http.NewRequest("GET", server+path+"?watch=1&timeoutSeconds=1800&resourceVersion="+l.Metadata.ResourceVersion, nil)
		check(err)
		res, err := newClient().Do(req)
		check(err)
		d := json.NewDecoder(res.Body)
		for {
			var e struct {
				Type   string `json:"type"`
				Object object `json:"object"`
			}
			if err := d.Decode(&e); err != nil {
				return
			}
			if e.Type == "ERROR" {
				panic("the driver's watch failed")
			}
			w.apply(gadget, e.Type, e.Object)
		}
	}()
}

func newWorld() *world {
	w := &world{gadgets: map[string]object{}, configs: map[string]object{}, want: map[string]string{}, seen: map[string]time.Time{}, last: time.Now()}
	w.cond = sync.NewCond(&w.Mutex)
	watch(w, gadgetsPath, true)
	watch(w, configMapsPath, false)
	return w
}

func parallel(n, workers int, f func(worker, i int)) {
	var wg sync.WaitGroup
	for k := 0; k < workers; k++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			for i := k; i < n; i += workers {
				f(k, i)
			}
		}()
	}
	wg.Wait()
}

func gadgetName(i int) string { return fmt.Sprintf("gadget-%05d", i) }

func create(i int) {
	body := fmt.Sprintf(`{"apiVersion":"bench.example.io/v1","kind":"Gadget","metadata":{"name":%q},"spec":{"text":"v0 of %d"}}`, gadgetName(i), i)
	must2xx(call(shared, "POST", gadgetsPath, "application/json", []byte(body)))
}

// createData creates a Secret or a ConfigMap with so many random bytes, in base64.
func createData(namespace, resource, name string, size int) {
	key := make([]byte, size)
	_, err := rand.Read(key)
	check(err)
	body := fmt.Sprintf(`{"metadata":{"name":%q},"data":{"version":"MQ==","key":%q}}`, name, base64.StdEncoding.EncodeToString(key))
	must2xx(call(shared, "POST", "/api/v1/namespaces/"+namespace+"/"+resource, "application/json", []byte(body)))
}

func patch(c *http.Client, i int, text string) {
	must2xx(call(c, "PATCH", gadgetsPath+"/"+gadgetName(i), "application/merge-patch+json", []byte(fmt.Sprintf(`{"spec":{"text":%q}}`, text))))
}

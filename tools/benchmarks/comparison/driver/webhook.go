// Somebody else's admission webhook.

package main

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"
)

const webhookConfigurations = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"

// review takes the time that a webhook needs for one call. It ends early when the caller gives up.
type review func(call context.Context)

// delayBy is a webhook that takes the same time however many calls are open.
func delayBy(delay time.Duration) review {
	return func(call context.Context) { sleepUntil(call, time.Now().Add(delay)) }
}

// shareOneCore is a webhook whose open calls take turns on one core, until each has had so much of it. The turns of a call
// that is given up are lost. The core is only a timetable, so it needs no CPU time, and a late timer does not slow it down.
func shareOneCore(work time.Duration) review {
	const turn = 10 * time.Millisecond
	var mutex sync.Mutex
	var bookedUntil time.Time
	book := func(earliest time.Time) time.Time {
		mutex.Lock()
		defer mutex.Unlock()
		if bookedUntil.Before(earliest) {
			bookedUntil = earliest
		}
		bookedUntil = bookedUntil.Add(turn)
		return bookedUntil
	}
	return func(call context.Context) {
		for end, left := time.Now(), work; left > 0 && call.Err() == nil; left -= turn {
			end = book(end)
			sleepUntil(call, end)
		}
	}
}

func sleepUntil(call context.Context, end time.Time) {
	select {
	case <-time.After(time.Until(end)):
	case <-call.Done():
	}
}

// webhook allows each write of a ConfigMap in one namespace, after a review. It listens on loopback, and is registered with the
// defaults of Kubernetes: the server waits ten seconds for it, and then refuses the write.
type webhook struct {
	name     string
	listener *httptest.Server
	release  context.CancelFunc // ends all reviews

	mutex          sync.Mutex
	review         review
	open, mostOpen int
}

func newWebhook(n *namespace, review review) *webhook {
	registered, release := context.WithCancel(context.Background())
	w := &webhook{name: n.id, release: release, review: delayBy(0)}
	w.listener = httptest.NewUnstartedServer(w)
	w.listener.Config.BaseContext = func(net.Listener) context.Context { return registered }
	w.listener.Config.ErrorLog = log.New(io.Discard, "", 0) // the server drops connections that it has opened in vain
	w.listener.StartTLS()
	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: w.listener.Certificate().Raw})
	call("POST", webhookConfigurations, fmt.Sprintf(
		`{"metadata":{"name":%q},"webhooks":[{"name":"slow.bench.example.io","admissionReviewVersions":["v1"],"sideEffects":"None",
		"clientConfig":{"url":%q,"caBundle":%q},"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":%[1]q}},
		"rules":[{"apiGroups":[""],"apiVersions":["v1"],"resources":["configmaps"],"operations":["CREATE","UPDATE"]}]}]}`,
		n.id, w.listener.URL, base64.StdEncoding.EncodeToString(authority)))
	for began := time.Now(); w.countMostOpen() == 0; time.Sleep(quiet) {
		if time.Since(began) > patience {
			fail("the API server does not call the webhook of %s", n.id)
		}
		call("POST", n.path("configmaps")+"?dryRun=All", `{"metadata":{"name":"probe"}}`)
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.review, w.mostOpen = review, 0
	return w
}

func (w *webhook) ServeHTTP(reply http.ResponseWriter, request *http.Request) {
	var asked struct{ Request struct{ UID string } }
	// only after the whole body does Go notice that the caller has given up
	body, err := io.ReadAll(request.Body)
	if err != nil || json.Unmarshal(body, &asked) != nil {
		http.Error(reply, "no review", http.StatusBadRequest)
		return
	}
	w.mutex.Lock()
	w.open++
	w.mostOpen = max(w.mostOpen, w.open)
	review := w.review
	w.mutex.Unlock()
	review(request.Context())
	w.mutex.Lock()
	w.open--
	w.mutex.Unlock()
	reply.Header().Set("Content-Type", "application/json")
	fmt.Fprintf(reply, `{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":%q,"allowed":true}}`, asked.Request.UID)
}

// countMostOpen is the largest number of calls that were waiting at the same time.
func (w *webhook) countMostOpen() float64 {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return float64(w.mostOpen)
}

// remove answers the waiting calls. The listener stays, because the server needs a moment to forget the webhook.
func (w *webhook) remove() {
	w.release()
	call("DELETE", webhookConfigurations+"/"+w.name, "")
}

// Somebody else's admission webhook.

package main

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"
)

const webhookConfigurations = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"

// webhook allows each write of a ConfigMap in one namespace, after a delay. It listens on loopback, and is registered with the
// defaults of Kubernetes: the server waits ten seconds for it, and then refuses the write.
type webhook struct {
	name     string
	listener *httptest.Server
	removed  chan struct{}

	mutex          sync.Mutex
	delay          time.Duration
	open, mostOpen int
}

func newWebhook(n *namespace, delay time.Duration) *webhook {
	w := &webhook{name: n.id, removed: make(chan struct{})}
	w.listener = httptest.NewUnstartedServer(w)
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
	w.delay, w.mostOpen = delay, 0
	return w
}

func (w *webhook) ServeHTTP(reply http.ResponseWriter, request *http.Request) {
	var review struct{ Request struct{ UID string } }
	// only after the whole body does Go notice that the caller has given up
	body, err := io.ReadAll(request.Body)
	if err != nil || json.Unmarshal(body, &review) != nil {
		http.Error(reply, "no review", http.StatusBadRequest)
		return
	}
	w.mutex.Lock()
	w.open++
	w.mostOpen = max(w.mostOpen, w.open)
	delay := w.delay
	w.mutex.Unlock()
	select {
	case <-time.After(delay):
	case <-request.Context().Done():
	case <-w.removed:
	}
	w.mutex.Lock()
	w.open--
	w.mutex.Unlock()
	reply.Header().Set("Content-Type", "application/json")
	fmt.Fprintf(reply, `{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":%q,"allowed":true}}`, review.Request.UID)
}

// countMostOpen is the largest number of calls that were waiting at the same time.
func (w *webhook) countMostOpen() float64 {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return float64(w.mostOpen)
}

// remove answers the waiting calls. The listener stays, because the server needs a moment to forget the webhook.
func (w *webhook) remove() {
	close(w.removed)
	call("DELETE", webhookConfigurations+"/"+w.name, "")
}

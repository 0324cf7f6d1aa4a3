// An operator's ServiceAccount. API Priority and Fairness does not apply to the administrator, so scenarios that fill the
// server's seats need another user.

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
)

const accountName = "operator"

var credentials = regexp.MustCompile(`client-certificate-data: .*client-key-data: [^}]*`)

// useServiceAccount lets the operator run as a ServiceAccount of its namespace, which may do everything.
func (o *operator) useServiceAccount() {
	if o.kubeconfig != kubeconf {
		return // --tokens has done it
	}
	call("POST", o.path("serviceaccounts"), fmt.Sprintf(`{"metadata":{"name":%q}}`, accountName))
	call("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", fmt.Sprintf(
		`{"metadata":{"name":%q},"roleRef":{"kind":"ClusterRole","name":"cluster-admin"},
		"subjects":[{"kind":"ServiceAccount","namespace":%[1]q,"name":%q}]}`, o.id, accountName))
	var request struct{ Status struct{ Token string } }
	check(json.Unmarshal(call("POST", o.path("serviceaccounts")+"/"+accountName+"/token", `{"spec":{"expirationSeconds":86400}}`), &request))
	administrator := read(kubeconf)
	if !credentials.MatchString(administrator) {
		fail("%s has no client certificate that a token could replace", kubeconf)
	}
	o.kubeconfig = kubeconf + "-" + o.id
	check(os.WriteFile(o.kubeconfig, []byte(credentials.ReplaceAllLiteralString(administrator, "token: "+request.Status.Token)), 0o600))
}

// useAdministrator overrides --tokens. ServiceAccounts share the seats of one priority level, so the calls of one operator that
// wait for a webhook would hold up the other operators.
func (o *operator) useAdministrator() { o.kubeconfig = kubeconf }

const flowControl = "/apis/flowcontrol.apiserver.k8s.io/v1/"

// limitSeats sends all requests of the operator's ServiceAccount to a priority level of their own. It has the smallest share,
// the default queues, and cannot borrow seats. The result is the number of seats.
func (o *operator) limitSeats() float64 {
	call("POST", flowControl+"prioritylevelconfigurations", fmt.Sprintf(
		`{"metadata":{"name":%q},"spec":{"type":"Limited","limited":{"nominalConcurrencyShares":1,"lendablePercent":0,
		"borrowingLimitPercent":0,"limitResponse":{"type":"Queue","queuing":{}}}}}`, o.id))
	call("POST", flowControl+"flowschemas", fmt.Sprintf(
		`{"metadata":{"name":%q},"spec":{"priorityLevelConfiguration":{"name":%[1]q},"distinguisherMethod":{"type":"ByUser"},
		"rules":[{"subjects":[{"kind":"ServiceAccount","serviceAccount":{"namespace":%[1]q,"name":%q}}],
		"resourceRules":[{"verbs":["*"],"apiGroups":["*"],"resources":["*"],"namespaces":["*"],"clusterScope":true}],
		"nonResourceRules":[{"verbs":["*"],"nonResourceURLs":["*"]}]}]}}`, o.id, accountName))
	var seats float64
	o.poll("gets no priority level", func() bool {
		seats = o.readFlowControl("nominal_limit_seats")
		return seats > 0
	})
	return seats
}

func (o *operator) liftSeatLimit() {
	call("DELETE", flowControl+"flowschemas/"+o.id, "")
	call("DELETE", flowControl+"prioritylevelconfigurations/"+o.id, "")
}

// readFlowControl adds up the series of one of the server's metrics for the operator's priority level.
func (o *operator) readFlowControl(metric string) (sum float64) {
	series := regexp.MustCompile(`apiserver_flowcontrol_` + metric + `\{.*priority_level="` + o.id + `".*\} (\S+)`)
	for _, match := range series.FindAllStringSubmatch(string(call("GET", "/metrics", "")), -1) {
		sum += parseNumber(match[1])
	}
	return sum
}

// The connection to the API server.

package main

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"io"
	"net/http"
	"os"
	"strings"
	"time"

	"sigs.k8s.io/yaml"
)

var (
	server    string
	tlsConfig *tls.Config
	shared    *http.Client
	kubeconf  = os.Getenv("KUBECONFIG")
)

func newClient() *http.Client {
	// The server closes an idle connection after 90 seconds, and a write that meets that moment fails.
	return &http.Client{Transport: &http.Transport{
		TLSClientConfig: tlsConfig, MaxIdleConnsPerHost: 64, DisableCompression: true, IdleConnTimeout: time.Minute}}
}

func loadKubeconfig() {
	raw, err := os.ReadFile(kubeconf)
	check(err)
	var k struct {
		Clusters []struct {
			Cluster struct {
				Server string `json:"server"`
				CA     string `json:"certificate-authority-data"`
			} `json:"cluster"`
		} `json:"clusters"`
		Users []struct {
			User struct {
				Cert string `json:"client-certificate-data"`
				Key  string `json:"client-key-data"`
			} `json:"user"`
		} `json:"users"`
	}
	check(yaml.Unmarshal(raw, &k))
	dec := func(s string) []byte { b, err := base64.StdEncoding.DecodeString(s); check(err); return b }
	server = k.Clusters[0].Cluster.Server
	pair, err := tls.X509KeyPair(dec(k.Users[0].User.Cert), dec(k.Users[0].User.Key))
	check(err)
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(dec(k.Clusters[0].Cluster.CA))
	tlsConfig = &tls.Config{RootCAs: pool, Certificates: []tls.Certificate{pair}}
	shared = newClient()
}

// send returns any reply. The body of a PATCH is a merge patch.
func send(c *http.Client, method, path, body string) *http.Response {
	req, err := http.NewRequest(method, server+path, strings.NewReader(body))
	check(err)
	req.Header.Set("Content-Type", "application/json")
	if method == "PATCH" {
		req.Header.Set("Content-Type", "application/merge-patch+json")
	}
	res, err := c.Do(req)
	check(err)
	return res
}

// isAccepted sends a request that the server may refuse.
func isAccepted(method, path, body string) bool {
	res := send(shared, method, path, body)
	defer res.Body.Close()
	_, err := io.Copy(io.Discard, res.Body)
	check(err)
	return res.StatusCode/100 == 2
}

// open sends a request that has to succeed.
func open(c *http.Client, method, path, body string) io.ReadCloser {
	res := send(c, method, path, body)
	if res.StatusCode/100 != 2 {
		reply, _ := io.ReadAll(res.Body)
		fail("%s %s: %s %s", method, path, res.Status, reply)
	}
	return res.Body
}

func call(method, path, body string) []byte {
	reply := open(shared, method, path, body)
	defer reply.Close()
	out, err := io.ReadAll(reply)
	check(err)
	return out
}

// The connection to the API server.

package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"os"

	"sigs.k8s.io/yaml"
)

const ns, gadgetsPath, configMapsPath = "bench", "/apis/bench.example.io/v1/namespaces/bench/gadgets", "/api/v1/namespaces/bench/configmaps"

type object struct {
	Metadata struct {
		Name            string `json:"name"`
		UID             string `json:"uid"`
		ResourceVersion string `json:"resourceVersion"`
		Generation      int64  `json:"generation"`
		OwnerReferences []struct {
			UID        string `json:"uid"`
			Controller bool   `json:"controller"`
		} `json:"ownerReferences"`
	} `json:"metadata"`
	Spec struct {
		Text string `json:"text"`
	} `json:"spec"`
	Status struct {
		Ready              bool  `json:"ready"`
		ObservedGeneration int64 `json:"observedGeneration"`
	} `json:"status"`
	Data map[string]string `json:"data"`
}
type list struct {
	Metadata struct {
		ResourceVersion string `json:"resourceVersion"`
	} `json:"metadata"`
	Items []object `json:"items"`
}

var (
	server    string
	tlsConfig *tls.Config
	shared    *http.Client
	kubeconf  string
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func newClient() *http.Client {
	return &http.Client{Transport: &http.Transport{TLSClientConfig: tlsConfig, MaxIdleConnsPerHost: 16, MaxConnsPerHost: 16}}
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

func call(c *http.Client, method, path, contentType string, body []byte) ([]byte, int) {
	req, err := http.NewRequest(method, server+path, bytes.NewReader(body))
	check(err)
	if contentType != "" {
		req.Header.Set("Content-Type", contentType)
	}
	res, err := c.Do(req)
	check(err)
	defer res.Body.Close()
	out, err := io.ReadAll(res.Body)
	check(err)
	return out, res.StatusCode
}

func must2xx(out []byte, code int) []byte {
	if code/100 != 2 {
		panic(fmt.Sprintf("%d %s", code, out))
	}
	return out
}

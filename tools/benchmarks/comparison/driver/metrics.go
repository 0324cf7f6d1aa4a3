// Counters of the API server and of /proc.

package main

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
)

var sample = regexp.MustCompile(`^apiserver_request_total\{(.*)\} (\S+)$`)
var label = regexp.MustCompile(`(\w+)="([^"]*)"`)

func requests() map[string]float64 {
	out := map[string]float64{}
	for _, line := range strings.Split(string(must2xx(call(shared, "GET", "/metrics", "", nil))), "\n") {
		m := sample.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		l := map[string]string{}
		for _, kv := range label.FindAllStringSubmatch(m[1], -1) {
			l[kv[1]] = kv[2]
		}
		switch l["resource"] {
		case "gadgets", "configmaps", "events", "customresourcedefinitions":
		default:
			continue
		}
		resource := l["resource"]
		if l["subresource"] != "" {
			resource += "/" + l["subresource"]
		}
		v, _ := strconv.ParseFloat(m[2], 64)
		out[l["verb"]+" "+resource+" "+l["code"]] += v
	}
	return out
}

func delta(before, after map[string]float64) map[string]float64 {
	out := map[string]float64{}
	for k, v := range after {
		if v != before[k] {
			out[k] = v - before[k]
		}
	}
	return out
}

func writes(d map[string]float64) (n float64) {
	for k, v := range d {
		switch strings.Fields(k)[0] {
		case "POST", "PUT", "PATCH", "APPLY", "DELETE":
			n += v
		}
	}
	return
}

func cpu(pid int) float64 { // user+system seconds
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0
	}
	f := strings.Fields(string(raw[bytes.LastIndexByte(raw, ')')+2:]))
	u, _ := strconv.ParseFloat(f[11], 64)
	s, _ := strconv.ParseFloat(f[12], 64)
	return (u + s) / 100
}

// machine returns CPU seconds so far: the control plane's, this driver's, and all that ran on the machine.
func machine() (cluster, driver, all float64) {
	raw, _ := os.ReadFile(strings.TrimSuffix(kubeconf, "kubeconfig") + "pids")
	for _, line := range strings.Split(string(raw), "\n") {
		if f := strings.Fields(line); len(f) == 2 {
			pid, _ := strconv.Atoi(f[0])
			cluster += cpu(pid)
		}
	}
	stat, _ := os.ReadFile("/proc/stat")
	for i, f := range strings.Fields(strings.SplitN(string(stat), "\n", 2)[0])[1:] {
		if v, _ := strconv.ParseFloat(f, 64); i != 3 && i != 4 && i < 8 { // not idle, not iowait
			all += v / 100
		}
	}
	return cluster, cpu(os.Getpid()), all
}

func memory(pid int, field string) float64 { // MiB
	raw, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	m := regexp.MustCompile(field + `:\s+(\d+) kB`).FindSubmatch(raw)
	if m == nil {
		return 0
	}
	v, _ := strconv.ParseFloat(string(m[1]), 64)
	return v / 1024
}

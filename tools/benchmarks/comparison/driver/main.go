// Framework-neutral load driver: starts an operator (any command line, given KUBECONFIG), makes the load through the
// API server and reads every result back from the API server (watches, /metrics) and from /proc.
//
//	driver -name X -n 2000 -phases cold,idle,steady,burst -out results.jsonl -- COMMAND ARGS...
//	driver -name X -phases start -runs 5 -out results.jsonl -- COMMAND ARGS...
//
// Optional from the operator: lines "STAT reconciles=N errors=M" on its output, reported per phase.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"net/http"
	"os"
	"sort"
	"strings"
	"time"
)

func quantile(sorted []float64, q float64) float64 {
	if len(sorted) == 0 {
		return -1
	}
	return sorted[int(q*float64(len(sorted)-1)+0.5)]
}

func main() {
	name := flag.String("name", "operator", "label in the results")
	n := flag.Int("n", 2000, "Gadgets")
	phases := flag.String("phases", "cold,idle,steady,burst", "cold, idle, steady, burst; or start alone")
	runs := flag.Int("runs", 5, "runs of phase start")
	scenario := flag.String("scenario", "", "label in the results")
	references := flag.String("references", "", "declared or predicate: each Gadget depends on a Secret of its name")
	unrelated := flag.Int("unrelated", 0, "Secrets and ConfigMaps of 10 kB that concern no Gadget, half of each")
	updates := flag.Int("updates", 300, "updates in phase steady")
	logPath := flag.String("log", "operator.log", "the operator's output")
	out := flag.String("out", "results.jsonl", "results, appended")
	limit := flag.Duration("limit", 4*time.Minute, "limit of each wait")
	flag.StringVar(&kubeconf, "kubeconfig", os.Getenv("KUBECONFIG"), "")
	flag.Parse()
	check(os.Unsetenv("REFERENCES"))
	loadKubeconfig()
	call(shared, "POST", "/api/v1/namespaces", "application/json", []byte(`{"metadata":{"name":"`+ns+`"}}`))
	result := map[string]any{"name": *name, "n": *n, "phases": *phases, "scenario": *scenario, "unrelated": *unrelated, "at": time.Now().UTC().Format(time.RFC3339)}
	defer func() {
		line, err := json.Marshal(result)
		check(err)
		f, err := os.OpenFile(*out, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
		check(err)
		fmt.Fprintln(f, string(line))
		f.Close()
		pretty, _ := json.MarshalIndent(result, "", " ")
		fmt.Println(string(pretty))
	}()
	if *phases == "start" {
		result["n"] = 1
		var configs, readies, rss []float64
		for i := 0; i < *runs; i++ {
			create(0)
			w := newWorld()
			o := start(flag.Args(), *logPath)
			at, ok := w.until(*limit, func() bool { return len(w.configs) == 1 })
			at2, ok2 := w.until(*limit, func() bool { return w.ready == 1 })
			if !ok || !ok2 {
				result["failed"] = true
			}
			configs = append(configs, at.Sub(o.started).Seconds())
			readies = append(readies, at2.Sub(o.started).Seconds())
			rss = append(rss, memory(o.pid(), "VmRSS"))
			o.stop()
			call(shared, "DELETE", configMapsPath+"/"+gadgetName(0), "", nil)
			call(shared, "DELETE", gadgetsPath+"/"+gadgetName(0), "", nil)
			time.Sleep(500 * time.Millisecond)
		}
		result["start_configmap_s"], result["start_ready_s"], result["rss_mib"] = configs, readies, rss
		return
	}

	has := func(p string) bool { return strings.Contains(","+*phases+",", ","+p+",") }
	if *references != "" {
		check(os.Setenv("REFERENCES", *references))
		parallel(*n, 16, func(_, i int) { createData(ns, "secrets", gadgetName(i), 1500) })
	}
	call(shared, "POST", "/api/v1/namespaces", "application/json", []byte(`{"metadata":{"name":"others"}}`))
	parallel(*unrelated, 16, func(_, i int) {
		createData("others", []string{"secrets", "configmaps"}[i%2], fmt.Sprintf("other-%05d", i), 7500)
	})
	t := time.Now()
	parallel(*n, 16, func(_, i int) { create(i) })
	result["create_s"] = time.Since(t).Seconds()
	w := newWorld()
	for i := 0; i < *n; i++ {
		w.expect(gadgetName(i), fmt.Sprintf("v0 of %d", i))
	}
	time.Sleep(2 * time.Second)
	before := requests()
	o := start(flag.Args(), *logPath)
	defer func() { result["stop_s"] = o.stop() }()

	phase := func(prefix string, work func()) {
		reconciles0, errors0 := o.stat()
		if reconciles0 < 0 {
			reconciles0, errors0 = 0, 0
		}
		cpu0, req0 := cpu(o.pid()), requests()
		if prefix == "cold" {
			cpu0, req0, reconciles0, errors0 = 0, before, 0, 0
		}
		cluster0, driver0, all0 := machine()
		work()
		w.quiet(3*time.Second, 60*time.Second)
		d := delta(req0, requests())
		reconciles1, errors1 := o.stat()
		result[prefix+"_cpu_s"] = cpu(o.pid()) - cpu0
		result[prefix+"_requests"] = d
		cluster1, driver1, all1 := machine()
		result[prefix+"_cluster_cpu_s"], result[prefix+"_driver_cpu_s"] = cluster1-cluster0, driver1-driver0
		result[prefix+"_other_cpu_s"] = all1 - all0 - (cluster1 - cluster0) - (driver1 - driver0) - result[prefix+"_cpu_s"].(float64)
		result[prefix+"_reconciles"] = reconciles1 - reconciles0
		result[prefix+"_errors"] = errors1 - errors0
	}

	phase("cold", func() {
		at, ok := w.until(*limit, func() bool { return w.ready == *n && w.matching == *n })
		total := at.Sub(o.started).Seconds()
		result["cold_s"], result["cold_ok"] = total, ok
		w.Lock()
		result["cold_first_configmap_s"] = w.firstConfig.Sub(o.started).Seconds()
		result["cold_ready"] = w.ready
		w.Unlock()
		result["cold_per_s"] = float64(*n) / total
		result["cold_per_s_after_first"] = float64(*n) / (total - result["cold_first_configmap_s"].(float64))
	})
	caughtUp := time.Now().Add(-3 * time.Second)
	if has("idle") {
		before, cpu0 := requests(), cpu(o.pid())
		time.Sleep(time.Until(caughtUp.Add(20 * time.Second)))
		result["rss_mib"], result["rss_peak_mib"] = memory(o.pid(), "VmRSS"), memory(o.pid(), "VmHWM")
		if has("steady") || has("burst") {
			time.Sleep(time.Until(caughtUp.Add(33 * time.Second)))
			d := delta(before, requests())
			result["idle_s"], result["idle_writes"], result["idle_requests"], result["idle_cpu_s"] = 30, writes(d), d, cpu(o.pid())-cpu0
		}
	}
	if has("steady") {
		phase("steady", func() {
			var latency, sinceSend []float64
			lost := 0
			for k := 0; k < *updates; k++ {
				i := k * 7 % *n
				text := fmt.Sprintf("steady %d", k)
				w.expect(gadgetName(i), text)
				sent := time.Now()
				patch(shared, i, text)
				t := time.Now()
				key := gadgetName(i) + " " + text
				if _, ok := w.until(20*time.Second, func() bool { return !w.seen[key].IsZero() }); !ok {
					lost++
					continue
				}
				w.Lock()
				at := w.seen[key]
				w.Unlock()
				latency = append(latency, at.Sub(t).Seconds()*1000)
				sinceSend = append(sinceSend, at.Sub(sent).Seconds()*1000)
				time.Sleep(20 * time.Millisecond)
			}
			sort.Float64s(latency)
			sort.Float64s(sinceSend)
			for q, v := range map[string]float64{"p50": 0.5, "p99": 0.99, "max": 1} {
				result["steady_"+q+"_ms"], result["steady_since_send_"+q+"_ms"] = quantile(latency, v), quantile(sinceSend, v)
			}
			result["steady_lost"] = lost
		})
	}
	if has("burst") {
		clients := make([]*http.Client, 8)
		for k := range clients {
			clients[k] = newClient()
			must2xx(call(clients[k], "GET", "/version", "", nil)) // connect
		}
		phase("burst", func() {
			for i := 0; i < *n; i++ {
				w.expect(gadgetName(i), fmt.Sprintf("burst %d", i))
			}
			t := time.Now()
			parallel(*n, 8, func(k, i int) { patch(clients[k], i, fmt.Sprintf("burst %d", i)) })
			result["burst_sent_s"] = time.Since(t).Seconds()
			at, ok := w.until(*limit, func() bool { return w.matching == *n })
			result["burst_configmaps_s"], result["burst_ok"], result["burst_matching"] = at.Sub(t).Seconds(), ok, w.matching
			at, ok = w.until(*limit, func() bool { return w.ready == *n })
			result["burst_ready_s"], result["burst_ready_ok"] = at.Sub(t).Seconds(), ok
		})
	}
	verify(w, *n, result)
}

// verify compares a fresh list, not the watch, with what must be.
func verify(w *world, n int, result map[string]any) {
	var gadgets, configs list
	check(json.Unmarshal(must2xx(call(shared, "GET", gadgetsPath, "", nil)), &gadgets))
	check(json.Unmarshal(must2xx(call(shared, "GET", configMapsPath, "", nil)), &configs))
	byName := map[string]object{}
	for _, c := range configs.Items {
		byName[c.Metadata.Name] = c
	}
	wrong := 0
	for _, g := range gadgets.Items {
		c, ok := byName[g.Metadata.Name]
		if !ok || c.Data["text"] != g.Spec.Text || !isReady(g) || g.Spec.Text != w.want[g.Metadata.Name] || len(c.Metadata.OwnerReferences) != 1 ||
			c.Metadata.OwnerReferences[0].UID != g.Metadata.UID || !c.Metadata.OwnerReferences[0].Controller {
			wrong++
		}
	}
	result["verify_gadgets"], result["verify_configmaps"], result["verify_wrong"] = len(gadgets.Items), len(configs.Items), wrong
}

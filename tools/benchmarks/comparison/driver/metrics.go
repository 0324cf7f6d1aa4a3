// Counters of the API server and of Linux. Times are milliseconds.

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

var writeCounter = regexp.MustCompile(`apiserver_request_total\{.*,resource="(gadgets|configmaps|secrets|serviceaccounts|services|deployments|events)".*verb="(POST|PUT|PATCH|APPLY|DELETE)".*\} (\S+)`)

// writes counts the write requests so far, also those that failed or changed nothing.
func writes() (sum float64) {
	for _, match := range writeCounter.FindAllStringSubmatch(string(call("GET", "/metrics", "")), -1) {
		sum += parseNumber(match[3])
	}
	return sum
}

// cpu reads the CPU clock of a process. The ticks of /proc are as long as a whole batch.
func cpu(pid int) float64 {
	var now syscall.Timespec
	clock := ^pid<<3 | 2 // as clock_getcpuclockid(3) computes it
	if _, _, errno := syscall.Syscall(syscall.SYS_CLOCK_GETTIME, uintptr(clock), uintptr(unsafe.Pointer(&now)), 0); errno != 0 {
		fail("no CPU time of process %d (%v): see the logs in %s", pid, errno, logs)
	}
	return millis(time.Duration(now.Nano()))
}

// compilerCPU is the CPU time of a JVM's compiler threads, and zero for any other process.
func compilerCPU(pid int) (sum float64) {
	threads, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", pid))
	check(err)
	for _, thread := range threads {
		// Linux cuts a name such as "C1 CompilerThread0" to 15 characters. A thread that has just ended has none.
		if name, _ := os.ReadFile(thread + "/comm"); strings.Contains(string(name), "CompilerThre") {
			sum += millis(time.Duration(parseNumber(strings.Fields(read(thread + "/schedstat"))[0])))
		}
	}
	return sum
}

// serverCPU is the CPU time of kube-apiserver and etcd.
func serverCPU() (sum float64) {
	for line := range strings.Lines(read(filepath.Join(filepath.Dir(kubeconf), "pids"))) {
		sum += cpu(int(parseNumber(strings.Fields(line)[0])))
	}
	return sum
}

// otherCPU is the CPU time of the machine, less that of the control plane, the driver and the operators that have ended.
func otherCPU() (sum float64) {
	const idle, ioWait, tick = 3, 4, 10
	for i, ticks := range strings.Fields(read("/proc/stat"))[1:9] {
		if i != idle && i != ioWait {
			sum += parseNumber(ticks) * tick
		}
	}
	var ended syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_CHILDREN, &ended))
	return sum - serverCPU() - cpu(os.Getpid()) - millis(time.Duration(ended.Utime.Nano()+ended.Stime.Nano()))
}

func residentMiB(pid int) float64 {
	pages := parseNumber(strings.Fields(read(fmt.Sprintf("/proc/%d/statm", pid)))[1])
	return pages * float64(os.Getpagesize()) / (1 << 20)
}

func millis(d time.Duration) float64 { return d.Seconds() * 1000 }

func read(file string) string {
	content, err := os.ReadFile(file)
	check(err)
	return string(content)
}

func parseNumber(text string) float64 {
	number, err := strconv.ParseFloat(text, 64)
	check(err)
	return number
}

// An operator's process.

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

// patience limits each wait. A cold start with 10,000 resources takes over a minute.
const patience = 4 * time.Minute

type operator struct {
	contender
	*namespace
	children   int
	kubeconfig string
	references string // not empty if each Gadget refers to a Secret

	otherNamespace string // a second namespace to watch, or empty
	elected        bool   // whether operator-lib runs with a leader election

	pid      int
	logStart int // where the output of this process begins
	stop     func()
}

func (o *operator) log() string { return filepath.Join(logs, o.id+".log") }

func (o *operator) command() *exec.Cmd {
	if o.program == "go" {
		form := o.form
		if o.children == 1 {
			form = "one-child"
		}
		return exec.Command(filepath.Join(target, "bin", "controller-runtime"), form)
	}
	if o.program == native {
		return exec.Command(filepath.Join(target, "apps", native, "operator"), fmt.Sprint(o.children))
	}
	java := "java"
	if home := os.Getenv("JAVA_HOME"); home != "" {
		java = filepath.Join(home, "bin", java)
	}
	cmd := exec.Command(java, "-Xshare:on", "@operator.args")
	cmd.Dir = filepath.Join(target, "apps", fmt.Sprint(o.program, "-", o.children))
	if o.name == subject && *jvmOptions != "" {
		// the JVM reads this variable last, so it can override operator.args
		cmd.Env = append(cmd.Environ(), "_JAVA_OPTIONS="+*jvmOptions)
	}
	return cmd
}

func (o *operator) start() time.Time {
	log, err := os.OpenFile(o.log(), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	check(err)
	defer log.Close()
	o.logStart = len(read(o.log()))
	cmd := o.command()
	cmd.Env = append(cmd.Environ(), "KUBECONFIG="+o.kubeconfig, "POD_NAMESPACE="+o.id, "REFERENCES="+o.references,
		"OTHER_NAMESPACE="+o.otherNamespace, "WORKERS="+o.workers, fmt.Sprint("ELECTED=", o.elected))
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	began := time.Now()
	if err := cmd.Start(); err != nil {
		fail("%s does not start (%v): run without BUILT=yes to build it", o.name, err)
	}
	o.pid = cmd.Process.Pid
	var stopping atomic.Bool
	ended := make(chan struct{})
	go func() {
		if err := cmd.Wait(); !stopping.Load() {
			fail("%s has ended (%v): see %s", o.name, err, o.log())
		}
		close(ended)
	}()
	o.stop = func() {
		stopping.Store(true)
		cmd.Process.Signal(syscall.SIGTERM) // lets a profiler write its file
		defer time.AfterFunc(15*time.Second, func() { cmd.Process.Kill() }).Stop()
		<-ended
	}
	return began
}

// settle waits until the operator has used less than 1% of a core for so long.
func (o *operator) settle(quiet time.Duration) {
	o.poll("does not come to rest", func() bool {
		before := cpu(o.pid)
		time.Sleep(quiet)
		return cpu(o.pid)-before < millis(quiet)/100
	})
}

func (o *operator) poll(problem string, reached func() bool) {
	for began := time.Now(); !reached(); {
		if time.Since(began) > patience {
			fail("%s %s: see %s", o.name, problem, o.log())
		}
	}
}

var reconcileCounter = regexp.MustCompile(`STAT reconciles=(\d+)\n`)

// reconciles counts the calls of the reconciler in this process, which prints their number twice a second.
func (o *operator) reconciles() float64 {
	time.Sleep(550 * time.Millisecond)
	lines := reconcileCounter.FindAllStringSubmatch(read(o.log())[o.logStart:], -1)
	if len(lines) == 0 {
		return 0
	}
	return parseNumber(lines[len(lines)-1][1])
}

func (o *operator) loggedChanges() int { return strings.Count(read(o.log()), "reconciled controller=") }

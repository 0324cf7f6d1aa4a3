// The operator's process.

package main

import (
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"syscall"
	"time"
)

type operator struct {
	cmd     *exec.Cmd
	log     *os.File
	started time.Time
	done    chan error
}

func start(args []string, logPath string) *operator {
	log, err := os.Create(logPath)
	check(err)
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+kubeconf)
	cmd.Stdout, cmd.Stderr = log, log
	o := &operator{cmd: cmd, log: log, started: time.Now(), done: make(chan error, 1)}
	check(cmd.Start())
	go func() { o.done <- cmd.Wait() }()
	return o
}

func (o *operator) pid() int { return o.cmd.Process.Pid }

func (o *operator) stop() float64 {
	t := time.Now()
	o.cmd.Process.Signal(syscall.SIGTERM)
	select {
	case <-o.done:
	case <-time.After(15 * time.Second):
		o.cmd.Process.Kill()
		<-o.done
	}
	return time.Since(t).Seconds()
}

func (o *operator) stat() (reconciles, errors float64) {
	raw, _ := os.ReadFile(o.log.Name())
	all := regexp.MustCompile(`STAT reconciles=(\d+) errors=(\d+)`).FindAllSubmatch(raw, -1)
	if len(all) == 0 {
		return -1, -1
	}
	r, _ := strconv.ParseFloat(string(all[len(all)-1][1]), 64)
	e, _ := strconv.ParseFloat(string(all[len(all)-1][2]), 64)
	return r, e
}

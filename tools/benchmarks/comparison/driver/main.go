// The driver starts operators, gives them work through the API server, and reads the results from that server and from Linux.
// The script `run` calls it twice:
//
//	driver programs OPTION...    checks the options, and prints what has to be built for them
//	driver measure OPTION...     measures on the control plane of KUBECONFIG, which tools/cluster/up has started
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

const (
	subject = "operator-lib"
	control = "operator-lib-copy"
	native  = "native"
)

// contender is a column of the tables.
type contender struct {
	name, program, form string
	workers             string // in every scenario; empty for those of the scenario
}

var contenders = []contender{
	{name: subject, program: "operator-lib"},
	{name: "operator-lib-4", program: "operator-lib", workers: "4"},
	{name: native, program: "native"},
	{name: "go", program: "go", form: "careful"},
	{name: "go-100", program: "go", form: "careful", workers: "100"},
	{name: "go-predicate", program: "go", form: "predicate"},
	{name: "go-apply", program: "go", form: "apply"},
	{name: "josdk", program: "josdk"},
	{name: "josdk-100", program: "josdk", workers: "100"},
	{name: "client-java", program: "client-java"},
	{name: "release", program: "release"},
	{name: control, program: "operator-lib"},
}

var (
	options         = flag.NewFlagSet("run", flag.ExitOnError)
	operatorsOption = options.String("operators", strings.Replace(strings.Join(contenderNames(), ","), native+",", "", 1), "the operators; also native, which needs GRAALVM_HOME")
	scenariosOption = options.String("scenarios", "distant,unread-status,five-children,restart,one-child,start", "the scenarios; also compiled, cold, unrelated, soak, hanging-webhook, slow-webhook, few-seats and few-slow-seats")
	rounds          = options.Int("rounds", 30, "the measured batches of each operator; at least 2")
	forks           = options.Int("forks", 1, "how often each scenario runs with new processes")
	warmUp          = options.Int("warm-up", 20, "the batches before those")
	resources       = options.Int("resources", 0, "the resources of each operator, at least 25; the default depends on the scenario")
	tokens          = options.Bool("tokens", false, "log in as a ServiceAccount, as a pod does, and not with the administrator's key")
	jvmOptions      = options.String("jvm-options", "", "more JVM options for operator-lib, but not for its copy; separated by spaces")

	target, logs string // folders
	results      report
)

func main() {
	if len(os.Args) < 2 || os.Args[1] != "programs" && os.Args[1] != "measure" {
		refuse("start the driver with tools/benchmarks/comparison/run")
	}
	chosen := parse(os.Args[2:])
	if os.Args[1] == "measure" {
		measure(chosen)
		return
	}
	var programs []string
	for _, s := range chosen {
		for _, c := range s.contenders() {
			programs = append(programs, c.program)
		}
	}
	slices.Sort(programs)
	fmt.Println(strings.Join(slices.Compact(programs), " "))
}

func parse(arguments []string) (chosen []scenario) {
	check(options.Parse(arguments))
	if options.NArg() > 0 {
		refuse("%q is no option: see --help", options.Arg(0))
	}
	if *rounds < 2 || *forks < 1 || *warmUp < 0 || *resources != 0 && *resources < batch {
		refuse("--rounds must be at least 2, --forks at least 1, --warm-up at least 0, and --resources at least %d", batch)
	}
	requireKnown("operator", *operatorsOption, contenderNames())
	var names []string
	for _, s := range scenarios {
		names = append(names, s.name)
		if listed(*scenariosOption, s.name) && len(s.contenders()) > 0 {
			chosen = append(chosen, s)
		}
	}
	requireKnown("scenario", *scenariosOption, names)
	if len(chosen) == 0 {
		refuse("none of these operators takes part in these scenarios: add %s", subject)
	}
	return chosen
}

func measure(chosen []scenario) {
	self, err := os.Executable()
	check(err)
	target = filepath.Dir(filepath.Dir(self))
	began, others := time.Now(), otherCPU()
	logs = filepath.Join(target, "results", began.Format("20060102-150405"))
	check(os.MkdirAll(logs, 0o755))
	fmt.Fprintln(os.Stderr, "logs and results:", logs)
	loadKubeconfig()
	for _, s := range chosen {
		fmt.Fprintf(os.Stderr, "%4.0f s  %s\n", time.Since(began).Seconds(), s.name)
		for fork := range *forks {
			s.run(fork)
		}
		samples, err := json.Marshal(results)
		check(err)
		check(os.WriteFile(filepath.Join(logs, "samples.json"), samples, 0o644))
		check(os.WriteFile(filepath.Join(logs, "tables.md"), []byte(results.tables()), 0o644))
	}
	took := time.Since(began).Seconds()
	verdict, agree := results.checkControl()
	fmt.Printf("%s\nThe run took %.0f s. Other processes used %.2f cores.\n%s\n", results.tables(), took, max(0, otherCPU()-others)/1000/took, verdict)
	if !agree {
		os.Exit(3)
	}
}

func contenderNames() (names []string) {
	for _, c := range contenders {
		names = append(names, c.name)
	}
	return names
}

func listed(list, name string) bool { return slices.Contains(strings.Split(list, ","), name) }

func requireKnown(what, list string, known []string) {
	for name := range strings.SplitSeq(list, ",") {
		if !slices.Contains(known, name) {
			refuse("there is no %s %q: choose from %s", what, name, strings.Join(known, ", "))
		}
	}
}

func refuse(format string, values ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", values...)
	os.Exit(2)
}

// fail ends the driver, and so its operators.
func fail(format string, values ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", values...)
	os.Exit(1)
}

func check(err error) {
	if err != nil {
		fail("%v", err)
	}
}

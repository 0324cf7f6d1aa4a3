# shellcheck shell=bash disable=SC2154 # it shares variables with .ci/run
# The commands of the parts of .ci/run. The output of run_PART goes to $logs/PART.log.

delete_in_modules() { # delete_in_modules PATTERN
  local module
  for module in $(list_modules); do
    # shellcheck disable=SC2086 # a pattern
    rm -rf "${module:?}"/$1
  done
}

# An old report would hide that a class has not run.
delete_old_reports() {
  delete_in_modules target/deadline-reports
  delete_in_modules 'target/failsafe-reports/failsafe-summary*.xml'
  ! is_selected checks || delete_in_modules 'target/surefire-reports/*Test.xml'
  ! is_selected simulations || delete_in_modules 'target/surefire-reports/*Test-large*'
  ! is_selected simulations || delete_in_modules 'target/surefire-reports/*Test-simulations*'
  ! is_selected integration || delete_in_modules 'target/failsafe-reports/*IT.xml'
  ! is_selected integration || delete_in_modules 'target/failsafe-reports/*Test.xml'
  ! is_selected e2e || delete_in_modules 'target/failsafe-reports/*E2E.xml'
}

# With these options Maven replaces no class and no jar, so several calls can run at once.
ON_FINISHED_BUILD=(-Dmaven.main.skip -Dmaven.resources.skip -Dmdep.skip -Denforcer.skip -Doperatorlib.tests.lock=none)

run_tests() { # run_tests NICENESS LOG_NAME MAVEN_ARGUMENT...
  # --fail-at-end would skip the modules that depend on a failed one
  nice -n "$1" mvn -B -ntp "${ON_FINISHED_BUILD[@]}" -DtempDir="surefire-$2" --fail-never "${test_filter[@]}" \
    -D{surefire,failsafe}".excludesFile=$PWD/$logs/excludes.txt" ${projects:+-pl "$projects" -am} "${@:3}"
  grep -aq '^\[INFO\] BUILD SUCCESS' <<< "$(tail -n 10 "$logs/$2.log")"
}

build_and_test() { # build_and_test LOG_NAME MAVEN_OPTION...
  # a failure prints errors, which the next lines find
  mvn -B -ntp verify -Dmaven.test.failure.ignore --fail-never "${test_filter[@]}" "${@:2}"
  local noise
  noise=$(sed $'s/\e\\[0*m//g' "$logs/$1.log" | grep -avE '^(\[INFO\]|Picked up |\[WARNING\] Could not (transfer|validate)|$)') \
    || return 0
  printf '\nmvn verify has printed errors or warnings:\n%s\n' "$noise"
  return 1
}

by_level() { if [ "$level" = gate ]; then echo "$1"; else echo "$2"; fi; } # by_level IN_THE_GATE IN_THE_SLOW_TESTS

run_programs() { nice tools/test-programs "$(by_level --gate --all)"; }

run_scripts() { tools/check-scripts; }

run_format() { nice mvn -B -ntp -q -T1 spotless:check; }

run_checks() { build_and_test checks -Dtest.static=; }

run_verify() { build_and_test verify -Dlint; }

run_build() { mvn -B -ntp -DskipTests package; }

run_site() { nice tools/site build --compiled; }

# They get the processor time that the real servers leave. So a simulated thread may wait long without being blocked.
# Simulations only compute, so more than two at once in a JVM would only compete for the processor's caches.
run_simulations() {
  local pool=-Djunit.jupiter.execution.parallel.config.fixed
  run_tests 19 simulations -T2 "$(by_level -Psimulations -Plarge)" -Doperatorlib.sim.stuckSeconds=300 \
    -Doperatorlib.tests.deadlineSeconds=1800 $pool.parallelism=2 $pool.max-pool-size=2 compile surefire:test
}

run_integration() { run_tests 0 integration -T2 -Pintegration "$(by_level -DexcludedGroups -Dgroups)=slow" -DskipTests verify; }

run_e2e() {
  run_tests 0 e2e -T1 -Pe2e "$(by_level -DexcludedGroups -Dgroups)=slow" "-Dsample.skipped=$(by_level true false)" -DskipTests verify
}

run_image() {
  local archive=etcd-operator/target/etcd-operator-image.tar
  rm -f $archive
  mvn -B -ntp -T1 -Pimage -Dmaven.main.skip -Dmaven.test.skip -Dmaven.resources.skip -Djib.disableUpdateChecks=true \
    -pl :etcd-operator-jobs -am package
  tools/try-image $archive
}

# shellcheck shell=bash
# tools/nightly --minutes: runs the generators of tools/generators.txt in turn, each time with new seeds.

list_generators() { awk '/^[a-z]/ && !seen[$1]++ {print $1}' tools/generators.txt; }

list_generators_after() { # list_generators_after NAME: all generators, beginning behind that one
  list_generators | awk -v last="$1" '{names[NR] = $0} $0 == last {at = NR} END {for (i = 0; i < NR; i++) print names[(at + i) % NR + 1]}'
}

run_new_seeds() { # run_new_seeds MINUTES [GENERATOR...]
  local end=$(($1 * 60)) logs=target/nightly names=("${@:2}") failures=() runs=0 name seed arguments replay log began
  [ $# -gt 1 ] || read -ra names <<< "$(list_generators_after "$(cat $logs/last 2> /dev/null)" | xargs)"
  for name in "${names[@]}"; do
    grep -qxF -- "$name" <<< "$(list_generators)" \
      || { echo "nightly: '$name' is not one of the generators: $(list_generators | xargs)" >&2; return 2; }
  done
  mkdir -p $logs
  echo "== building"
  mvn -B -ntp -q -DskipTests package

  # Java answers Ctrl-C with an exit code, after which Bash would go on with the next generator.
  local interrupted=false
  trap 'interrupted=true' INT
  while ! $interrupted && [[ $runs = 0 || $SECONDS -lt $end ]]; do
    name=${names[runs % ${#names[@]}]} runs=$((runs + 1)) began=$SECONDS
    seed=$((100000 + RANDOM * 32768 + RANDOM)) # above the seeds of the other tiers, and within an int
    read -ra arguments <<< "$(awk -v name="$name" -v seed=$seed '
      $1 == name {$1 = ""; gsub(/SEED/, seed); printf "%s", $0}' tools/generators.txt)"
    replay=tools/test$(printf ' %q' "${arguments[@]}") log=$logs/$name-$seed.log
    echo "== $name, seed $seed: $replay"
    # shellcheck disable=SC2065 # this is not the command test of the shell
    if tools/test "${arguments[@]}" > "$log" 2>&1; then
      echo "   passed after $((SECONDS - began)) s"
    elif $interrupted; then
      echo "   interrupted after $((SECONDS - began)) s"
      runs=$((runs - 1))
    else
      echo "   FAILED after $((SECONDS - began)) s"
      failures+=("== $name FAILED; see $log, and replay it with: $replay")
    fi
    $interrupted || [ $# -gt 1 ] || echo "$name" > $logs/last
  done

  [ $runs -ge ${#names[@]} ] || echo "== no time was left for: ${names[*]:runs}"
  [ ${#failures[@]} = 0 ] || printf '%s\n' "${failures[@]}"
  echo "== $((runs - ${#failures[@]})) of $runs runs passed in $((SECONDS / 60)) min $((SECONDS % 60)) s"
  ! $interrupted || return 130
  [ ${#failures[@]} = 0 ]
}

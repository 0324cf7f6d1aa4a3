# shellcheck shell=bash disable=SC2034,SC2154 # it shares variables with .ci/run
# Decides in which classes .ci/run looks for tests: in all, in those of some areas, or in the quick ones.

# The sources of the tests that any change can break: pages, recorded names, and rules for the code.
REPOSITORY_CHECKS='/(repository|compatibility/gate|architecture)/[A-Za-z]*Test\.java$'
REPOSITORY_CHECKS+='|(Pages?|Manual|TrapIndex|Architecture|Layers|InstallManifest)Test\.java$'

list_modules_of() { # list_modules_of "AREA..."
  local area
  for area in $1; do
    case $area in
      etcd) list_modules | grep -E '^etcd-operator' ;;
      library) list_modules | grep -E '^(operator-lib(/|$)|postgres-operator-sketch|tools/compatibility)' ;;
      kit) list_modules | grep -E '^(operator-lib-testing|tools/test-support|tools/compatibility)' ;;
      docs) echo docs/examples ;;
    esac
  done | sort -u
}

list_files_since() { git diff --name-only --no-renames "$1" -- && git ls-files --others --exclude-standard; }

# What differs from main, committed or not; if nothing does, the last commit. If git lacks that history, all files.
list_changed_files() {
  local base
  if [ -n "${SINCE:-}" ]; then
    git rev-parse -q --verify "$SINCE^{commit}" > /dev/null || { echo "SINCE=$SINCE is not a commit" >&2; return 2; }
    list_files_since "$SINCE"
  elif base=$(git merge-base HEAD main 2> /dev/null || git merge-base HEAD origin/main 2> /dev/null); then
    list_files_since "$base" | grep . || list_files_since HEAD^ 2> /dev/null || git ls-files
  else
    git ls-files
  fi
}

# Options for Maven. The filter selects classes, because Maven needs the other modules in its reactor, too.
test_filter=(-Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false)
projects=''

to_class_patterns() { sed 's|.*/src/test/java/||'; }

keep_only() { # keep_only SOURCES: one in each line
  comm -23 <(list_test_sources) <(sort -u <<< "$1") > "$logs/left-out.txt"
  grep 'Test\.java$' <<< "$1" | to_class_patterns > "$logs/surefire-includes.txt"
  test_filter+=("-Dsurefire.includesFile=$PWD/$logs/surefire-includes.txt")
}

# A class has also changed if it inherits its tests from a changed file, as PlanCasesTest does from CleanupCases.
list_changed_tests() { # list_changed_tests CHANGED_FILES
  local files=$1 known='' names
  while [ "$files" != "$known" ]; do
    known=$files
    names=$(sed -n 's|.*/src/test/java/.*/\([A-Za-z0-9_]*\)\.java$|\1|p' <<< "$known" | xargs)
    files=$({ echo "$known"; [ -z "$names" ] || list_subtypes "$names"; } | sort -u)
  done
  list_test_sources | grep -xF -e "$files" || true
}

list_subtypes() { # list_subtypes "NAME...": the test sources that extend or implement one of them
  local module
  for module in $(list_modules); do
    [ ! -d "$module/src/test/java" ] || find "$module/src/test/java" -name '*.java' -exec awk -v names=" $1 " '
      /^([a-z]+ )*(class|interface) / {declaring = 1; sub(/(class|interface) [A-Za-z0-9_]+/, "")}
      declaring {for (i = split($0, words, /[^A-Za-z0-9_]+/); i; i--) if (index(names, " " words[i] " ")) print FILENAME}
      declaring && /[{]/ {declaring = 0; nextfile}' {} +
  done
}

select_quick_tests() { # select_quick_tests CHANGED_FILES
  keep_only "$(list_test_sources | grep -E "$REPOSITORY_CHECKS"; list_changed_tests "$1")"
}

select_tests() { # select_tests "AREA...": without an area, all classes
  : > "$logs/left-out.txt"
  if [ -n "$1" ]; then
    projects=$(list_modules_of "$1" | paste -sd, -)
    keep_only "$(list_test_sources | grep -E "^(${projects//,/|})/src/")"
  fi
  {
    echo '**/*$*' # the default of Surefire and Failsafe: nested classes
    to_class_patterns < "$logs/left-out.txt"
  } > "$logs/excludes.txt"
}

name_changed_slow_tests() { # name_changed_slow_tests CHANGED_FILES
  local source names=''
  for source in $(list_changed_tests "$1"); do
    if ! is_abstract "$source" && { [ "$(find_tier "$source")" != unit ] || grep -qE '^ *@(LargeOnly|Slow)' "$source"; }; then
      names+=" $(basename "$source" .java)"
    fi
  done
  [ -z "$names" ] || echo "== these changed classes have slow tests, which have not run: tools/test$names"
}

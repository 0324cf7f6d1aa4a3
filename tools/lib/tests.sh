# shellcheck shell=bash
# Finds the modules and test classes of this repository. The working directory must be its root.

list_modules() { sed -n 's|.*<module>\(.*\)</module>.*|\1|p' pom.xml; }

list_test_sources() { # prints the source file of each class that is named like a test
  local module
  for module in $(list_modules); do
    [ ! -d "$module/src/test/java" ] \
      || find "$module/src/test/java" -name '*Test.java' -o -name '*IT.java' -o -name '*E2E.java'
  done | sort
}

is_abstract() { grep -qE '^(public )?(abstract class|@?interface) ' "$1"; }

find_tier() { # find_tier SOURCE: prints unit, integration or e2e
  case $1 in
    *E2E.java) echo e2e ;;
    *IT.java) echo integration ;;
    # a module's POM gives Failsafe the classes that cannot be renamed
    *) grep -qF "<include>**/${1##*/}<" "${1%%/src/test/*}/pom.xml" && echo integration || echo unit ;;
  esac
}

join_with_commas() { local IFS=,; echo "$*"; }

# shellcheck shell=bash
# Checks of the machine, before anything is fetched or built. Source this file. It must work with the bash 3.2 of macOS.

refuse() { # refuse LINE...
  printf '%s\n' "$@" >&2
  exit 1
}

# Prints the architecture by the name that images and Kubernetes use.
machine_architecture() { uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/'; }

require_java() { # require_java COMMAND
  local program version javac=${JAVA_HOME:+$JAVA_HOME/bin/}javac
  for program in "$javac" mvn; do
    command -v "$program" >/dev/null || refuse "$1 needs a JDK 25 or newer and Maven 3.10 or newer; it cannot find $program"
  done
  version=$("$javac" -version 2>&1 | sed -n 's/^javac \([0-9]*\).*/\1/p') || true
  [ "${version:-0}" -ge 25 ] \
    || refuse "$1 needs a JDK 25 or newer, but finds $("$javac" -version 2>&1). Set JAVA_HOME to the folder of such a JDK."
}

# Maven is asked outside the checkout, whose options an older one may not know.
require_build_tools() { # require_build_tools COMMAND
  require_java "$1"
  local version
  version=$(cd / && mvn -B -v < /dev/null 2> /dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p') || true
  case $version in
    [12].* | 3.[0-9].*) refuse "$1 needs Maven 3.10 or newer, but finds $version. tools/programs/maven-program fetches one, and prints its folder for the PATH." ;;
  esac
}

# The probe of the class Isolation. AppArmor can grant a user namespace without capabilities, so it must use them.
can_isolate() { # can_isolate [UNSHARE_OPTION...]
  setpriv --pdeathsig KILL unshare ${1+"$@"} --mount --uts --ipc --pid --fork --kill-child -- \
    sh -c 'mount -t tmpfs tmpfs /mnt && { hostname probe || echo probe > /proc/sys/kernel/hostname; }' >/dev/null 2>&1
}

advise() { # advise SETTING FORBIDDING ALLOWING
  [ "$(cat "/proc/sys/${1%%.*}/${1#*.}" 2>/dev/null)" = "$2" ] || return 1
  echo "User namespaces are restricted. Allow them until the next boot: sudo sysctl -w $1=$3"
}

# Prints why pods cannot run as processes here, or nothing if they can.
find_obstacle() {
  case $(uname -s) in
    Linux) ;;
    MINGW* | MSYS* | CYGWIN*) echo "That needs Linux. Use WSL 2 (wsl --install), and clone the repository there."; return ;;
    *) echo "That needs Linux."; return ;;
  esac
  local program PATH=/usr/bin:/bin:/usr/sbin:/sbin
  for program in setpriv unshare nsenter mount; do
    [ -x "$(command -v $program)" ] || { echo "The program $program is missing. Install util-linux."; return; }
  done
  if ! can_isolate && ! can_isolate --user --map-root-user; then
    advise kernel.apparmor_restrict_unprivileged_userns 1 0 && return
    advise kernel.unprivileged_userns_clone 0 1 && return
    advise user.max_user_namespaces 0 15000 && return
    command -v hostname >/dev/null || { echo "The program hostname is missing. Install it."; return; }
    echo "Neither CAP_SYS_ADMIN nor user namespaces are allowed. A container must be privileged, and WSL must be WSL 2."
  elif grep -qs LOCAL /proc/net/fib_trie && ! grep -q '/8 host LOCAL' /proc/net/fib_trie; then
    echo "The loopback interface lacks addresses of 127.0.0.0/8. Add them: sudo ip address add 127.0.0.1/8 dev lo"
  fi
}

require_isolation() { # require_isolation COMMAND
  local obstacle
  obstacle=$(find_obstacle)
  [ -z "$obstacle" ] || refuse "$1 runs real programs in pods, which this machine cannot isolate." "$obstacle" \
    "On any system you can use the development container in .devcontainer; see docs/getting-started/platforms.md."
}

# Pods share the machine's network. No pod has the address 127.0.0.2, so only a program on all addresses answers there.
require_operator_port() { # require_operator_port COMMAND
  ! (: < /dev/tcp/127.0.0.2/8080) 2>/dev/null \
    || refuse "A program listens on port 8080 of all addresses, so the operator's pod of $1 could not use that port." \
      "Stop that program, or let it listen on 127.0.0.1 only. To find it: ss -ltnp 'sport = :8080'"
}

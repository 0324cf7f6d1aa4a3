# shellcheck shell=bash
# Functions for the scripts that fetch programs into the cache. Source this file.
# A program is made in a temporary folder and enters the cache by one rename. So the cache has it whole or not at all.

cache=${OPERATORLIB_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/operatorlib}
[[ $cache == /* ]] || cache=$PWD/$cache

fail() { echo "$*" >&2; exit 1; }

lacking() { # lacking FOLDER PROGRAM...: prints the programs that the folder does not have
  local folder=$1 program names=; shift
  for program in "$@"; do [ -x "$folder/$program" ] || names="$names $program"; done
  echo "${names# }"
}

# Creates FOLDER and the temporary folder $work beside it. Where flock exists, it first waits for other callers.
begin_fetch() { # begin_fetch FOLDER
  mkdir -p "$1" || fail "cannot write to $cache: name another folder in OPERATORLIB_CACHE"
  if command -v flock >/dev/null; then
    exec 9> "$1/.lock"
    flock 9
    rm -rf "$1".part.* # left by a call that was killed
  fi
  work=$(mktemp -d "$1.part.XXXXXX")
  trap 'rm -rf "$work"' EXIT
}

# Moves programs out of conda-forge's packages into FOLDER. They must run without the libraries of their environment.
from_conda() { # from_conda FOLDER "PROGRAM..." PACKAGE=VERSION...
  local folder=$1 programs=$2 conda program; shift 2
  conda=$(command -v micromamba || command -v mamba || command -v conda) || return 1
  echo "fetching $* from conda-forge (once)" >&2
  if ! "$conda" create --yes --quiet --prefix "$work/conda" --override-channels --channel conda-forge "$@" > "$work/log" 2>&1; then
    echo "${conda##*/} could not fetch $*:" >&2; tail -n 5 "$work/log" >&2
    return 1
  fi
  for program in $programs; do
    [ -x "$work/conda/bin/$program" ] || { echo "conda-forge's $* has no $program" >&2; return 1; }
    mv -f "$work/conda/bin/$program" "$folder/" || return 1
  done
}

# Runs `go build`. All programs have the same options, so that they share their compiled packages. Without debug information,
# and with fewer garbage collections, the compiler needs less time.
go_build() { # go_build ARGUMENT...
  CGO_ENABLED=0 GOGC=${GOGC:-400} GOMEMLIMIT=${GOMEMLIMIT:-3GiB} \
    go build -gcflags=all=-dwarf=false -ldflags '-s -w' -trimpath -buildvcs=false "$@"
}

# Runs apt-get or apt-cache on the machine's own sources, with lists and caches in $work. So it needs no root.
debian() { # debian get|cache ARGUMENT...
  "apt-$1" -qq -o Dir::State="$work/state" -o Dir::State::status=/var/lib/dpkg/status -o Dir::Cache="$work/cache" \
    -o APT::Sandbox::User= -o Acquire::Languages=none -o Debug::NoLocking=true "${@:2}"
}

# Fetches the lists of packages into $work. Fails on a machine without apt.
debian_update() {
  command -v apt-get >/dev/null && command -v dpkg-deb >/dev/null || return 1
  mkdir -p "$work/state/lists/partial" "$work/cache/archives/partial"
  debian get update >/dev/null 2>&1
}

# Unpacks packages into $work/root.
debian_unpack() { # debian_unpack PACKAGE...
  local package
  for package in "$@"; do
    (cd "$work" && debian get download "$package" >/dev/null 2>&1) || return 1
    dpkg-deb -x "$work/$package"_*.deb "$work/root" || return 1
  done
}

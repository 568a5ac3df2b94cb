# What a machine needs for compiling, in MB, and the checks that say so before a build begins.
# Shared/Manual/host/platforms.md has the measurements. To be sourced, not run.
# compose/build-image sources it too, so it may use only what GNU, BSD and BusyBox tools share.
# shellcheck shell=bash

# With one compiler at a time, and for each further one.
BUILD_MEMORY=1800
JOB_MEMORY=1000
BUILD_DISK=3000
# shellcheck disable=SC2034 # compose/build-image reads it
SWIFT_IMAGE_DISK=6000

os_release() { [ ! -e /etc/os-release ] || sed -n "s/^$1=//p" /etc/os-release | tr -d '"'; } # FIELD

on_bookworm() { [ "$(os_release VERSION_CODENAME)" = bookworm ]; }

has_gnu_tools() {
  local tool
  for tool in realpath grep sed find; do "$tool" --version >/dev/null 2>&1 || return 1; done
}

# Prints the version of the Swift that a checkout gets, or nothing if none runs there.
swift_version() { # CHECKOUT
  local said pattern='Swift version ([0-9][^ ]*)'
  if said="$(cd "$1" && swiftc --version 2>&1)" && [[ "$said" =~ $pattern ]]; then echo "${BASH_REMATCH[1]}"; fi
}

# Whether this machine would build the same programs as the container does.
is_tested_host() { # CHECKOUT
  on_bookworm && has_gnu_tools && [ "$(swift_version "$1")" = "$(cat "$1/.swift-version")" ]
}

can_install_packages() { [ "$(id -u)" = 0 ] || [[ " $(id -Gn) " == *" sudo "* ]] || sudo -n true 2>/dev/null; }

# Prints the memory and swap of this machine, or the limit of this container if that is less.
memory() {
  local limit
  limit="$(grep -sx '[0-9]*' /sys/fs/cgroup/memory.max)" || limit=0
  awk -v limit=$((limit / 1024)) '/^(Mem|Swap)Total:/ { sum += $2 }
    END { print int((limit > 0 && limit < sum ? limit : sum) / 1024) }' /proc/meminfo
}

need_memory() { # PRESENT
  [ "$1" -ge $BUILD_MEMORY ] || die "compiling needs $BUILD_MEMORY MB of memory, and there are $1 MB.
Add memory, also to the virtual machine of Docker or Podman, or build elsewhere: Shared/Manual/host/platforms.md"
}

need_disk() { # FOLDER NEEDED
  local free
  free="$(df -Pk "$1" | awk 'NR == 2 { print int($4 / 1024) }')"
  [ "$free" -ge "$2" ] || die "compiling needs $2 MB on the disk of $1, and $free MB are free.
Make room, or build elsewhere: Shared/Manual/host/platforms.md"
}

need_room() { # FOLDER
  need_memory "$(memory)"
  need_disk "$1" $BUILD_DISK
}

# Prints how many compilers may run at once: one a core, if the memory holds them.
build_jobs() {
  local held=$((($(memory) - BUILD_MEMORY) / JOB_MEMORY + 1))
  echo $((held < 1 ? 1 : held < $(nproc) ? held : $(nproc)))
}

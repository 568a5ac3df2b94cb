# What a machine needs for compiling, in MB, and the checks that say so before a build begins.
# compose/guide/platforms.md has the measurements. To be sourced, not run.
# shellcheck shell=bash

# With one compiler at a time, and for each further one.
BUILD_MEMORY=1800
JOB_MEMORY=1000
BUILD_DISK=3000
# shellcheck disable=SC2034 # compose/build-image reads it
SWIFT_IMAGE_DISK=6000

on_bookworm() { grep -qsx VERSION_CODENAME=bookworm /etc/os-release; }

# Prints the memory and swap of this machine, or the limit of this container if that is less.
memory() {
  local limit
  limit="$(grep -sx '[0-9]*' /sys/fs/cgroup/memory.max)" || limit=0
  awk -v limit=$((limit / 1024)) '/^(Mem|Swap)Total:/ { sum += $2 }
    END { print int((limit > 0 && limit < sum ? limit : sum) / 1024) }' /proc/meminfo
}

need_memory() { # PRESENT
  [ "$1" -ge $BUILD_MEMORY ] || die "compiling needs $BUILD_MEMORY MB of memory, and there are $1 MB.
Add memory, also to the virtual machine of Docker or Podman, or build elsewhere: compose/guide/platforms.md"
}

need_disk() { # FOLDER NEEDED
  local free
  free="$(df -Pk "$1" | awk 'NR == 2 { print int($4 / 1024) }')"
  [ "$free" -ge "$2" ] || die "compiling needs $2 MB on the disk of $1, and $free MB are free.
Make room, or build elsewhere: compose/guide/platforms.md"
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

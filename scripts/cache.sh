# The build cache, which all checkouts of a user share. scripts/README.md describes it. To be sourced
# by lib.sh. These functions rely on `set -e`, so never call them in a condition.
# shellcheck shell=bash

USER_CACHE=${XDG_CACHE_HOME:-~/.cache}/larder/build
PRIVATE_CACHE="$ROOT/.build/cache"

# Sets CACHE to the folder in use, and CACHE_MB to its limit.
open_cache() {
  CACHE_MB="${LARDER_CACHE_MB:-10000}"
  [[ "$CACHE_MB" =~ ^[0-9]{1,9}$ ]] || die "LARDER_CACHE_MB is a number of megabytes, not $CACHE_MB"
  case "${LARDER_CACHE:-on}" in
    on) CACHE="$USER_CACHE" ;;
    off) CACHE="$PRIVATE_CACHE" ;;
    *) die "LARDER_CACHE is on or off, not $LARDER_CACHE" ;;
  esac
  if ! mkdir -p "$CACHE" || [ ! -w "$CACHE" ]; then
    say "cannot write to $CACHE, so this build uses $PRIVATE_CACHE"
    export LARDER_CACHE=off
    CACHE="$PRIVATE_CACHE"
    mkdir -p "$CACHE"
  fi
  CACHE="$(realpath "$CACHE")"
}

digest() { sha256sum | cut -c1-20; }

# Prints the name and hash of each file that `find` selects in the checkout.
hash_files() ( # PATH... [TEST-OF-FIND...]
  cd "$ROOT" && find -L "$@" -type f -print0 | LC_ALL=C sort -z | xargs -0r sha256sum
)

# Prints the checksum, size and name of each file in a folder, and the name of each link.
checksums() ( # FOLDER
  cd "$1" && find . -type l -printf 'link %s %p\n' -o -type f -exec cksum {} + | LC_ALL=C sort
)

# Records the contents of an entry. Only recorded files are ever reused.
record_entry() { # ENTRY
  checksums "$1/files" >"$1/checksums.new"
  mv "$1/checksums.new" "$1/checksums"
}

# Locks an entry until the calling subshell and its children have ended.
lock_entry() { # ENTRY [--nonblock]
  local lock
  while true; do
    exec {lock}>>"$1.lock"
    if ! flock --nonblock "$lock"; then
      [ $# -eq 1 ] || return 1
      say "waiting for another build that uses $1"
      flock "$lock"
    fi
    # Removing an entry also removes the file that others are waiting on.
    [ ! "$1.lock" -ef "/dev/fd/$lock" ] || return 0
    exec {lock}>&-
  done
}

# Removes the least recently used entries beyond a total size, except those that a build is using.
trim_cache() ( # MEGABYTES
  local entry size total=0
  cd "$CACHE" || exit
  # One call of du, so that a file with several links counts once. Other builds remove files meanwhile.
  while read -r size entry; do
    total=$((total + size))
    [ "$total" -le "$1" ] || (if lock_entry "$entry" --nonblock; then rm -rf "$entry" "$entry.lock"; fi)
  done < <(find . -mindepth 1 -maxdepth 1 -type d -printf '%T@ %f\n' | sort -rn | cut -d' ' -f2 | xargs -r du -sm 2>/dev/null)
)

# Takes a result from the cache, or else makes and keeps it. The caller defines three functions:
#
#   NAME_inputs           prints everything that the result depends on
#   NAME_make FOLDER      writes the result into an empty folder
#   NAME_install FOLDER   copies it from there into the checkout
cached() ( # NAME
  shopt -s inherit_errexit
  local key entry
  install_packages rsync
  open_cache
  key="$("$1_inputs" | digest)"
  entry="$CACHE/$1-$key"
  lock_entry "$entry"
  if [ ! -d "$entry/files" ] || ! checksums "$entry/files" | cmp --silent - "$entry/checksums"; then
    rm -rf "$entry"
    mkdir -p "$entry/files"
    "$1_make" "$entry/files"
    # If a source was edited meanwhile, the result does not belong to this key.
    [ "$("$1_inputs" | digest)" != "$key" ] || record_entry "$entry"
  fi
  touch "$entry"
  "$1_install" "$entry/files"
  trim_cache "$CACHE_MB"
)

# Copies what differs. Files are replaced by renaming, so running programs are not disturbed.
copy_folder() { # FROM TO [OPTION-OF-RSYNC...]
  mkdir -p "$2"
  rsync --recursive --links --perms --times --modify-window=-1 "${@:3}" "$1/" "$2/"
}

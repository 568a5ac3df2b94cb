# Refuses a host on which the scripts cannot work, before anything is installed or compiled.
# Shared/Manual/host/platforms.md lists the checks. To be sourced by lib.sh.
# shellcheck shell=bash

IN_CONTAINERS="To run Larder without building it here, use compose/up."

is_older() { [ "$(printf '%s\n' "$1" "$2" | sort -V | sed -n 1p)" != "$2" ]; } # VERSION THAN

# Prints the folder of Swift's toolchain. The compiler knows it; swiftly's link to it does not.
# swiftly chooses a toolchain by the .swift-version of the current folder.
toolchain() {
  local resources
  resources="$(cd "$ROOT" && swiftc -print-target-info | grep -oP '"runtimeResourcePath": "\K[^"]+')" || return
  realpath "$resources/../.."
}

check_swift() {
  local tested found remedy
  tested="$(cat "$ROOT/.swift-version")"
  remedy="Get swiftly from https://www.swift.org/install/linux, and run: swiftly install $tested"$'\n'"$IN_CONTAINERS"
  command -v swift >/dev/null || die "Swift ${tested%.*} is needed; it is not on the PATH. $remedy"
  found="$(swift_version "$ROOT")"
  [ -n "$found" ] || die "Swift does not run here: $(cd "$ROOT" && swiftc --version 2>&1)"$'\n'"$remedy"
  ! is_older "$found" "${tested%.*}" || die "Swift ${tested%.*} or later is needed, and this is $found. $remedy"
  [ "$found" = "$tested" ] || warn "Larder is tested with Swift $tested, and this is $found. The build goes on, but may fail.
If it does, run: swiftly install $tested"
}

check_distribution() {
  local name version oldest=0
  name="$(os_release ID)"
  version="$(os_release VERSION_ID)"
  command -v apt-get >/dev/null || die "the scripts install Debian packages, and this system has no apt-get. $IN_CONTAINERS"
  case "$name" in
    debian) oldest=12 ;;
    ubuntu) oldest=24.04 ;;
  esac
  # Debian's testing and unstable have no version.
  if [ -n "$version" ] && is_older "$version" "$oldest"; then
    die "the packages of $name $version are too old; $oldest or later is needed. $IN_CONTAINERS"
  fi
  on_bookworm || warn "Larder is tested on Debian 12, and this is $name $version. The build goes on, but may fail. $IN_CONTAINERS"
}

check_room() {
  local workspaces
  need_memory "$(memory)"
  open_cache
  workspaces=("$CACHE"/workspace-*/files/scratch/recorded.db)
  [ -e "${workspaces[0]}" ] || need_disk "$CACHE" "$BUILD_DISK"
}

# Scripts call one another, and only the first one checks.
need_swift() {
  [ -z "${LARDER_HOST_CHECKED:-}" ] || return 0
  check_swift
  check_distribution
  export LARDER_HOST_CHECKED=yes
}

# Sets the paths of the parts of the toolchain that only WebAssembly needs.
need_wasm_toolchain() {
  local base part
  base="$(toolchain)" || die "this Swift does not say where its toolchain is: see swiftc -print-target-info. $IN_CONTAINERS"
  WASM_LINKER="$base/bin/wasm-ld"
  WASM_UNICODE_TABLES="$base/lib/swift/embedded/wasm32-unknown-none-wasm/libswiftUnicodeDataTables.a"
  for part in "$WASM_LINKER" "$WASM_UNICODE_TABLES"; do
    [ -e "$part" ] || die "this Swift cannot build the web app, because it lacks $part.
Take a toolchain from https://www.swift.org/install/linux. $IN_CONTAINERS"
  done
}

# Debian's Node.js is installed only if there is none.
check_node() {
  local version
  command -v node >/dev/null || return 0
  version="$(node --version)"
  ! is_older "${version#v}" 18 || die "Node.js 18 or later is needed, and $(command -v node) is $version. Upgrade it, or take it off the PATH"
}

# All that building the programs and the web app needs, apart from packages.
need_build_host() {
  need_swift
  need_wasm_toolchain
  check_node
  check_room
}

need_browser_packages() {
  [[ "$(os_release ID) $(os_release ID_LIKE)" != *ubuntu* ]] ||
    die "these tests need Debian's packages of Chromium and Firefox, which Ubuntu lacks. Run scripts/test --quick, or use a Debian 12 container"
}

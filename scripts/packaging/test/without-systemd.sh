# Starts and stops the installed units where systemd does not run, as in a container. It follows
# their users, folders, settings and commands, but not their hardening. To be sourced, not run.
# shellcheck shell=bash
# shellcheck source=scripts/packaging/settings.sh
. "$PREFIX/lib/larder/settings.sh"

UNITS=()

directive() { sed -n "s/^$2=//p" "$PREFIX/lib/systemd/system/$1"; } # UNIT NAME

run_unit() { # UNIT
  local file user folder
  for file in $(directive "$1" ConditionPathExists); do [ -e "$file" ] || return 0; done
  for file in $(directive "$1" EnvironmentFile); do
    [[ "$file" == -* && ! -e "${file#-}" ]] || export_settings "${file#-}"
  done
  user="$(directive "$1" User)"
  [ -z "$(directive "$1" DynamicUser)" ] || user=nobody
  for folder in $(directive "$1" StateDirectory); do install -d -o "$user" "/var/lib/$folder"; done
  for folder in $(directive "$1" RuntimeDirectory); do install -d -m 700 "/run/$folder"; done
  umask "$(directive "$1" UMask | tail -n 1)"
  # shellcheck disable=SC2046 # the command is words
  exec setpriv --reuid="${user:-root}" --regid="$(id -g "${user:-root}")" --clear-groups $(directive "$1" ExecStart)
}

start_larder() {
  local unit
  pg_isready -q || service postgresql start
  (run_unit larder.service)
  for unit in $(directive larder.service Wants); do
    run_unit "$unit" >>/tmp/larder.log 2>&1 &
    UNITS=($! "${UNITS[@]}")
  done
}

stop_larder() {
  local process
  for process in "${UNITS[@]}"; do
    [ ! -e "/proc/$process" ] || kill "$process"
    wait "$process" || die "a unit has failed"
  done
  UNITS=()
  rm -rf /run/larder
}

show_log() { tail -n 60 /tmp/larder.log; }

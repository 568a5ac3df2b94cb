# The deployment's volumes and backups. To be sourced by common.sh.
# shellcheck shell=bash

# Has the id of the image whose programs last ran on the data, `deleted` after compose/down -v, or
# `restoring FOLDER` while an empty machine is being restored.
SERVED=.env.served

image_id() { "$ENGINE" image inspect -f '{{.Id}}' "$(image larder)" 2>/dev/null || true; }
note_served_image() { image_id >$SERVED; }

# Prints those of the deployment's volumes that exist, or those of some services.
own_volumes() { # [SERVICE...]
  local name all
  [ $# -gt 0 ] || set -- "${SERVERS[@]}" keys secrets caddy
  all=$'\n'"$(! is_installed "$ENGINE" || "$ENGINE" volume ls -q || true)"$'\n'
  for name in "$@"; do [[ "$all" != *$'\n'"${PROJECT}_$name"$'\n'* ]] || echo "${PROJECT}_$name"; done
}

has_data() { [ -n "$(own_volumes redis "$(service_of "${MACHINE_SERVER:-z1}")" "${POSTGRES_SERVICES[@]}")" ]; }

# Whether a bundled Postgres has made its database. In doubt it has.
has_database() { # SERVICE
  local said look='[ -e /var/lib/larder/postgres/data ] || echo empty'
  [ -z "$(containers "$1")" ] || return 0
  if [ -n "$(setting LARDER_POSTGRES_PASSWORD)" ] && has_own_files; then
    # They may put the data anywhere, so Compose has to mount it.
    said="$(compose run --rm -T --no-deps --entrypoint sh "$1" -c "$look" 2>/dev/null </dev/null)" || return 0
  else
    has_volume "${PROJECT}_$1" || return 1
    said="$("$ENGINE" run --rm --pull never --network none --user root -v "${PROJECT}_$1:/var/lib/larder/postgres:ro" \
      "$(image larder-servers)" sh -c "$look" 2>/dev/null)" || return 0
  fi
  [[ "$said" != *empty ]]
}

# Whether all Postgres servers are bundled ones, and none has data. Redis holds no lists.
is_empty() {
  local server place services=()
  [ -z "$(setting LARDER_POSTGRES_URLS)" ] || return 1
  for server in "${POSTGRES[@]}"; do
    place="$(postgres_of "$server")"
    [[ -z "$MACHINE" || "$server" = "$MACHINE_SERVER" ]] || continue
    [ -z "$MACHINE" ] || place="$(service_of "$server")"
    [[ -z "$place" || " ${POSTGRES_SERVICES[*]} " == *" $place "* ]] || return 1
    services+=(${place:+"$place"})
  done
  for place in $(printf '%s\n' "${services[@]}" | sort -u); do ! has_database "$place" || return 1; done
}

backups_are_on() { [ "$(setting LARDER_BACKUPS 1)" != 0 ]; }

backup_folder() {
  local folder
  folder="$(setting LARDER_BACKUP_FOLDER ./backups)"
  case "$folder" in
    /*) echo "$folder" ;;
    \~*) echo "$HOME${folder#\~}" ;;
    *) echo "$PWD/${folder#./}" ;;
  esac
}

# Prints the paths of the backups, the oldest first.
list_backups() {
  local backup
  for backup in "$(backup_folder)"/????-??-??T??-??-??Z; do [ ! -d "$backup" ] || echo "$backup"; done
}

# `larder backup` refuses a folder that had backups and has neither any nor a lock file, because its disk
# is probably not mounted. That cannot be so of the default folder of a new clone.
make_backup_folder() {
  [[ "$(backup_folder)" = "$PWD/backups" && ! -e backups && ! -L backups ]] || return 0
  mkdir -m 700 backups
  touch backups/.lock
}

# Runs a command in a container of its own, which reaches all servers and the signing key. It has the
# folder of the backups as /backups, and a backup that is named in /restore, with its records of access.
with_backups() ( # BACKUP|'' COMMAND...
  container="$PROJECT-larder-$$" status=0 options=()
  trap '"$ENGINE" rm -f "$container" >/dev/null' EXIT
  [ -z "$1" ] || options+=(-v "$1:/restore/${1##*/}:ro")
  [[ -z "$1" || ! -d "${1%/*}/.access" ]] || options+=(-v "${1%/*}/.access:/restore/.access:ro")
  [ -n "$1" ] && can_ask || options+=(-T)
  # The backup container may be at work, as it is just after the first start.
  COMPOSE_PROFILES=operator compose run "${options[@]}" --no-deps --name "$container" --entrypoint sh larder \
    -c '[ ! -e /backups/.lock ] || flock /backups/.lock true; exec "$@"' sh "${@:2}" || status=$?
  # Docker Compose over Podman does not pass on a command's status.
  [ $status != 0 ] || status="$("$ENGINE" wait "$container")" || exit
  exit "$status"
)

size_of_volumes() { # VOLUME...
  local volume mounts=() said
  for volume in "$@"; do mounts+=(-v "$volume:/volumes/$volume:ro"); done
  # Its status is 1 if a server removes a file meanwhile.
  said="$("$ENGINE" run --rm --pull never --network none --user root "${mounts[@]}" "$(image larder)" du -sm /volumes 2>/dev/null)" || true
  if [[ "$said" =~ ^[0-9]+ ]]; then echo "${BASH_REMATCH[0]} MB"; else echo "an unknown amount"; fi
}

# Prints such as "7 accounts (ada, ben, cleo, dan, eve, …)", or nothing if the server does not answer.
accounts_in_words() {
  local said names shown gateway
  # shellcheck disable=SC2016 # the container's shell expands it
  local health='curl -fs --noproxy 127.0.0.1 -m 5 -o /dev/null http://127.0.0.1:${LARDER_HEALTH_LISTEN##*:}/readyz'
  gateway="$(containers gateway | sed -n 1p)"
  # Without Redis, the command would only wait.
  [ -n "$gateway" ] && "$ENGINE" exec "$gateway" sh -c "$health" 2>/dev/null || return 0
  said="$(larder users --json 2>/dev/null </dev/null)" || return 0
  mapfile -t names < <(tr -d ' \n' <<<"$said" | grep -o '"username":"[^"]*"' | cut -d'"' -f4)
  shown="$(printf '%s, ' "${names[@]:0:5}")" shown="${shown%, }"
  [ ${#names[@]} -le 5 ] || shown+=", …"
  echo "${#names[@]} account$([ ${#names[@]} = 1 ] || echo s)${shown:+ ($shown)}"
}

# Says whose data is about to go and how much. On a terminal, it ends the script unless the operator agrees.
confirm_deletion() { # WHAT VOLUME...
  local accounts newest
  accounts="$(accounts_in_words)" newest="$(list_backups | tail -n 1)"
  {
    echo "This deletes $1 of the deployment \"$PROJECT\" in $PWD${accounts:+, which has $accounts}:"
    echo "$(size_of_volumes "${@:2}") in ${*:2}."
    if [ -n "$newest" ]; then echo "The backups stay. The newest is $newest"; else echo "There is no backup in $(backup_folder)"; fi
  } >&2
  ! can_ask || confirm "Delete it?" || die "nothing was changed"
}

# Starts services, and waits for them. To be sourced after common.sh, not run.
# shellcheck shell=bash

# shellcheck source=compose/lib/applied.sh
. lib/applied.sh
# shellcheck source=compose/lib/checks.sh
. lib/checks.sh
# shellcheck source=compose/lib/safeguards.sh
. lib/safeguards.sh

# The label larder.form of the images that compose.yaml can run.
declare -A IMAGE_FORMS=([larder]=3 [larder-servers]=2)

WAIT_SECONDS="$(setting LARDER_START_WAIT_SECONDS 120)"
[[ "$WAIT_SECONDS" =~ ^[1-9][0-9]*$ ]] || die "LARDER_START_WAIT_SECONDS is not a number of seconds: $WAIT_SECONDS"

# Refuses what cannot work.
check_start() {
  check_settings
  [ -z "$MACHINE" ] || check_ports
  need_compose
  check_docker_snap
  refuse_other_compose
  refuse_other_folder
  # The scripts have started this deployment, so they have written passwords.
  [ ! -s "$APPLIED" ] || refuse_lost_env
}

# Gets missing images and passwords, after check_start.
prepare() {
  local name needed=(larder) missing=()
  # Podman's own is often the journal, which limits itself, and which fail2ban reads.
  if [[ "$ENGINE" != docker && -z "$(setting LARDER_LOG_DRIVER)" ]]; then
    [ "$("$ENGINE" info --format '{{.Host.LogDriver}}')" != journald ] || export LARDER_LOG_DRIVER=journald
  fi

  [ -z "$(wanted "${SERVERS[@]}")" ] || needed+=(larder-servers)
  [ -z "$(wanted "${PROXIES[@]}")" ] || needed+=(larder-caddy)
  for name in "${needed[@]}"; do
    if "$ENGINE" image inspect "$(image "$name")" >/dev/null 2>&1; then
      need_form "$name"
    elif [ -z "$(setting LARDER_IMAGE)" ]; then
      missing+=("$name")
    else
      "$ENGINE" pull "$(image "$name")" || die "$(image "$name") cannot be pulled: check LARDER_IMAGE and the versions in .env"
      need_form "$name"
    fi
  done
  [ ${#missing[@]} -eq 0 ] || ./build-image "${missing[@]}"
  note_open_ports
  claim_deployment
  ./passwords
  read_env
  make_backup_folder
}

need_form() { # NAME
  [[ "$1" = larder-caddy || "$("$ENGINE" image inspect -f '{{index .Config.Labels "larder.form"}}' "$(image "$1")")" = "${IMAGE_FORMS[$1]}" ]] ||
    die "$(image "$1") is of another version than this folder: compose/build-image builds the images anew, or name newer ones in .env"
}

# Starts the containers that are missing.
start_missing() { # [SERVICE...]
  [ -n "${CHECKSUMS:-}" ] || read_checksums
  # shellcheck disable=SC2046 # names are words
  [[ -z "$MACHINE" || $# -gt 0 ]] || set -- $(all_services)
  if [ -n "$MACHINE" ]; then start_instances "$@"; else compose_up "$@"; fi
}

start_servers() {
  local bundled
  mapfile -t bundled < <(wanted "${SERVERS[@]}")
  [ ${#bundled[@]} -gt 0 ] || return 0
  start_missing "${bundled[@]}"
  await_ready "${bundled[@]}"
}

# Without --no-recreate, podman-compose would stop all containers of a service whose number has changed.
compose_up() { # [SERVICE...]
  # podman-compose 1.3 reports an error for each container that is there already.
  noting_settings compose up -d --no-recreate --no-build "$@" 2>&1 >/dev/null |
    sed '/container name .* is already in use/d' >&2 || die "not all containers could be started; the reason is above"
}

# Whether a container can work. Prints what it says about that.
probe() { # SERVICE CONTAINER
  local check
  # shellcheck disable=SC2016 # the container's shell expands it
  case "$1" in
    redis | redis-* | cluster-*) check='REDISCLI_AUTH=$(with-passwords redis printenv LARDER_REDIS_OPERATOR_PASSWORD) redis-cli -e --user operator ping' ;;
    sentinel-*) check='redis-cli -e -p ${LARDER_REDIS_SELF##*:} ping' ;;
    postgres-*) check='pg_isready -h 127.0.0.1' ;;
    caddy) check='larder-caddy --check' ;;
    balancer) check='curl -fsS --noproxy 127.0.0.1 -m 4 -o /dev/null http://127.0.0.1:8080/' ;;
    backup) check=true ;; # it waits for the others by itself
    *) check='exec 2>&1; curl -NsS --fail-with-body --noproxy 127.0.0.1 -m 2 http://127.0.0.1:${LARDER_HEALTH_LISTEN##*:}/readyz' ;;
  esac
  "$ENGINE" exec "$2" sh -c "$check" 2>&1 | tr -d '\0'
}

restarts() { "$ENGINE" inspect -f '{{.RestartCount}}' "$1"; } # CONTAINER

# Waits until all containers of the services can work. Ends the script, with the reason, if one keeps
# ending or takes too long.
await_ready() { # SERVICE...
  local instances service own container said deadline=$((SECONDS + WAIT_SECONDS)) waiting=() still began
  local -A service_of=() restarts_before=()
  instances="$(list_instances)"
  for service in "$@"; do
    while read -r own _ _ container _; do
      [ "$own" = "$service" ] || continue
      service_of[$container]="$service"
      waiting+=("$container")
    done <<<"$instances"
  done
  while [ ${#waiting[@]} -gt 0 ]; do
    # One time for the whole round, so that the first service is blamed and not one that waits for it.
    still=() began=$SECONDS
    for container in "${waiting[@]}"; do
      if said="$(probe "${service_of[$container]}" "$container")"; then continue; fi
      still+=("$container")
      : "${restarts_before[$container]:=$(restarts "$container")}"
      [ "$(restarts "$container")" -lt $((${restarts_before[$container]} + 2)) ] ||
        die_with_log "$container" "${service_of[$container]} ends as soon as it starts"
      [ $began -lt $deadline ] ||
        die_with_log "$container" "${service_of[$container]} is not ready after $WAIT_SECONDS s: $said"
    done
    waiting=("${still[@]}")
    [ ${#waiting[@]} -eq 0 ] || sleep 0.5
  done
}

shards_are_served() { [[ "$(larder ring status --json 2>&1 </dev/null | tr -d ' \n')" == *'"withoutOwner":[]'* ]]; }

# A storage-replica is ready before it has tried its shards.
await_shards() {
  local container deadline=$((SECONDS + WAIT_SECONDS))
  container="$(containers storage-replica | sed -n 1p)"
  [ -n "$container" ] || return 0
  until shards_are_served; do
    [ $SECONDS -lt $deadline ] ||
      die_with_log "$container" "not all shards are served after $WAIT_SECONDS s: $(probe storage-replica "$container")"
    sleep 0.5
  done
}

die_with_log() { # CONTAINER MESSAGE
  die "$2
The end of \`$ENGINE logs $1\`:
$("$ENGINE" logs "$1" 2>&1 | tail -n 12 | awk '!seen[$0]++ { print "  " $0 }')
After changing a setting in $PWD/.env, run compose/up again."
}

print_address() {
  local link
  [ -n "$(containers gateway)" ] || return 0
  echo "Larder is up: $(public_address)"
  if ! link="$(larder users setup 2>/dev/null </dev/null)"; then
    echo "If this server has no administrator yet, compose/larder users setup prints the link that makes one."
  elif [ -n "$link" ]; then
    echo "Open this link to become its administrator. It works once: $link"
    # Its Postgres may have started on an emptied disk by itself.
    [ "$(list_backups | wc -l)" -le 1 ] ||
      echo "If it had accounts before, it has lost them. Then run compose/down, and compose/restore with a backup from before the loss."
  fi
  ! backups_are_on || echo "Backups go to $(backup_folder)"
  ! is_wanted caddy || "$ENGINE" exec --user caddy "$(containers caddy)" larder-caddy --authority
}

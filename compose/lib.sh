# What the scripts in this folder share. To be sourced, not run.
# shellcheck shell=bash
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

# The services that may have any number of containers.
PROGRAMS=(storage-replica ring-router sync-batcher gateway bridge backup)
ZONES=(z1 z2 z3)

# It holds passwords, so nobody but the owner may read it.
touch .env
chmod 600 .env

die() { echo "error: $*" >&2; exit 1; }

# Prints a setting as compose finds it: in the environment, or else in .env.
setting() { # NAME [DEFAULT]
  local value="${!1:-}"
  [ -n "$value" ] || value="$(sed -n "s/^$1=//p" .env | tail -n 1)"
  echo "${value:-${2:-}}"
}

put() { # NAME VALUE, into .env
  sed -i "/^$1=/d" .env
  echo "$1=$2" >>.env
}

PROJECT="$(setting COMPOSE_PROJECT_NAME larder)"
ENGINE="${CONTAINER_ENGINE:-$(command -v podman >/dev/null && echo podman || echo docker)}"

# Prints where the Postgres of a zone is: the name of a service here, or another host.
postgres_of() { setting "LARDER_POSTGRES_${1^^}" "postgres-$1"; } # ZONE

compose() {
  local zone command=(docker compose)
  [ "$ENGINE" = docker ] || command=(podman-compose)
  # A zone that uses another Postgres has no container for its own.
  for zone in "${ZONES[@]}"; do
    [ "$(postgres_of "$zone")" = "postgres-$zone" ] || local -x "LARDER_RUN_POSTGRES_${zone^^}=0"
  done
  "${command[@]}" -p "$PROJECT" "$@"
}

# Starts the containers that are missing. Without --no-recreate, podman-compose would stop all
# containers of a service whose number has changed.
start_missing() { compose up -d --no-recreate "$@" >/dev/null; } # [SERVICE...]

# Prints the names of the containers that run, those with the highest numbers last. With -a, those
# that do not run as well.
containers() { # [SERVICE [-a]]
  "$ENGINE" ps "${@:2}" --format '{{.Names}}' --filter "label=com.docker.compose.project=$PROJECT" \
    ${1:+--filter "label=com.docker.compose.service=$1"} | sort -V
}

# Stops containers, with time to finish what they have accepted, and removes them.
remove() { # CONTAINER...
  echo "stopping $*"
  "$ENGINE" stop -t 60 "$@" >/dev/null
  "$ENGINE" rm -f "$@" >/dev/null
}

# Whether a service has containers, and all can work: a program, a Postgres or Redis. The one for
# backups waits for the others by itself.
ready() { # SERVICE
  local container all
  all="$(containers "$1" -a)"
  [ -n "$all" ] || return 1
  for container in $all; do
    "$ENGINE" exec "$container" sh -c 'curl -fsS -m 2 http://127.0.0.1:9090/readyz ||
      pg_isready -h 127.0.0.1 || test -d /backups ||
      REDISCLI_AUTH=$LARDER_REDIS_OPERATOR_PASSWORD redis-cli --user operator ping | grep PONG' >/dev/null 2>&1 || return 1
  done
}

# Runs a command until it succeeds, and ends the script if that takes too long.
await() { # SECONDS WHAT COMMAND...
  local seconds="$1" what="$2" start=$SECONDS; shift 2
  until ("$@") >/dev/null 2>&1; do
    [ $((SECONDS - start)) -lt "$seconds" ] || die "not within $seconds s: $what"
    sleep 0.5
  done
  echo "$what: after $((SECONDS - start)) s"
}

# Runs an operator's command in the container of a storage-replica, which reaches all servers, or
# of a gateway, which has the signing key.
larder() {
  local container service=storage-replica terminal=()
  if [ "${1:-}" = users ]; then
    service=gateway
    set -- "$@" --as-operator
  fi
  container="$(containers $service | sed -n 1p)"
  [ -n "$container" ] || die "no $service is running: compose/up starts what is missing"
  if [ -t 0 ] && [ -t 1 ]; then terminal=(-it); fi
  LARDER_REDIS_URL="redis://operator:$(setting LARDER_REDIS_OPERATOR_PASSWORD)@redis:6379" \
    "$ENGINE" exec "${terminal[@]}" -e LARDER_REDIS_URL "$container" larder "$@"
}

# Runs a command in a container of its own, which reaches all servers and the signing key, and has a
# folder of this machine as /backups.
with_backups() { # FOLDER COMMAND...
  LARDER_BACKUPS=1 LARDER_BACKUP_FOLDER="$1" compose run --rm -T --no-deps backup "${@:2}"
}

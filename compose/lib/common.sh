# What the scripts in compose/ share. To be sourced, not run.
# shellcheck shell=bash
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. lib/shell.sh

# The services that may have any number of containers.
# They are replaced in this order. A new gateway holds some writes back while an older bridge runs.
PROGRAMS=(storage-replica ring-router sync-batcher bridge gateway backup)
REDIS_SERVERS=(redis redis-{1..3} sentinel-{1..3} cluster-{1..6})
# The Postgres servers that Compose has a service for.
POSTGRES=(z{1..3} z{1..3}/b)
POSTGRES_SERVICES=(postgres-z{1..3} postgres-z{1..3}-b)
SERVERS=("${REDIS_SERVERS[@]}" "${POSTGRES_SERVICES[@]}")
# What may stand in front of the gateways.
PROXIES=(caddy balancer)

# It holds passwords, so nobody but the owner may read it.
touch .env
chmod 600 .env

die() { echo "error: $*" >&2; exit 1; }

can_ask() { [[ -t 0 && -t 2 ]]; }

confirm() { # QUESTION
  local answer
  read -rp "$1 [y/N] " answer && [[ "$answer" == [yY]* ]]
}

. lib/engine.sh
# Some builds of BusyBox leave these out.
for tool in cksum printenv; do is_installed $tool || die "$tool is needed; it is not on the PATH. Install the package coreutils"; done
. lib/env.sh
. lib/postgres.sh
. lib/ports.sh
. lib/folder.sh
. lib/data.sh
. lib/machines.sh
. lib/instances.sh
. lib/machine-checks.sh

# Only .env can name existing servers. A shell has these for operator commands, or from scripts/up.
unset LARDER_REDIS_URL LARDER_POSTGRES_URLS
read_env
PROJECT="$(setting COMPOSE_PROJECT_NAME larder)"
read_machines

refuse_options() { # ARGUMENT...
  local argument
  for argument in "$@"; do [[ "$argument" != -* ]] || die "compose/${0##*/} takes no option, so not $argument"; done
}

is_service() { [[ " ${SERVERS[*]} ${PROGRAMS[*]} ${PROXIES[*]} larder studio " == *" $1 "* ]]; } # NAME

url_encoded() { printf %s "$1" | od -An -v -tx1 | tr -d ' \n' | sed 's/../%&/g'; } # TEXT

# Prints the whole name of an image: larder, larder-servers or larder-caddy.
image() { # NAME
  local tag=LARDER_SERVERS_VERSION
  [ "$1" != larder ] || tag=LARDER_VERSION
  echo "$(setting LARDER_IMAGE localhost/larder)${1#larder}:$(setting $tag latest)"
}

# Runs a command that may use the passwords which servers have drawn, if there is such a volume.
with_secrets() { # COMMAND...
  ! has_volume "${PROJECT}_secrets" ||
    "$ENGINE" run --rm --network none --user root -v "${PROJECT}_secrets:/var/lib/larder/secrets" "$(image larder)" "$@"
}

# Prints a password that a server has drawn because .env had none, or nothing.
kept_password() { with_secrets find /var/lib/larder/secrets -name "$1" -exec cat {} +; } # VARIABLE

refuse_lost_env() {
  [ -n "$(setting LARDER_POSTGRES_PASSWORD)" ] || ! has_data ||
    die "there is data, but .env lacks its passwords: bring back the .env with which it was made, or see \"A lost .env\" in Shared/Manual/host/troubleshooting.md"
}

# Prints which Redis runs here: single, sentinel, cluster, or nothing.
redis_mode() { [ -n "$(setting LARDER_REDIS_URL)" ] || setting LARDER_REDIS_MODE single; }

# Sets the two parts of the address of the Redis that runs here, as compose.yaml uses them.
set_redis_address() {
  case "$(redis_mode)" in
    sentinel) LARDER_REDIS_SCHEME=redis+sentinel LARDER_REDIS_HOSTS=sentinel-1,sentinel-2,sentinel-3/larder ;;
    cluster) LARDER_REDIS_SCHEME=redis+cluster LARDER_REDIS_HOSTS=cluster-1,cluster-2,cluster-3,cluster-4,cluster-5,cluster-6 ;;
    *) LARDER_REDIS_SCHEME=redis LARDER_REDIS_HOSTS=redis:6379 ;;
  esac
  [ -z "$MACHINE" ] || LARDER_REDIS_SCHEME=rediss+sentinel LARDER_REDIS_HOSTS="$(sentinel_hosts)"
  export LARDER_REDIS_SCHEME LARDER_REDIS_HOSTS
}

# Whether the settings ask for a service that is not a program.
is_wanted() { # SERVICE
  if [[ -n "$MACHINE" && "$1" != caddy ]]; then runs_here "$1"; return; fi
  case "$1" in
    caddy) [ -n "$(setting LARDER_DOMAIN)" ] ;;
    balancer) needs_balancer ;;
    redis) [ "$(redis_mode)" = single ] ;;
    redis-* | sentinel-*) [ "$(redis_mode)" = sentinel ] ;;
    cluster-*) [ "$(redis_mode)" = cluster ] ;;
    postgres-*) is_used "$1" ;;
    *) return 1 ;;
  esac
}

wanted() { # SERVICE...
  local service
  for service in "$@"; do ! is_wanted "$service" || echo "$service"; done
}

all_services() { wanted "${SERVERS[@]}" && printf '%s\n' "${PROGRAMS[@]}" && wanted "${PROXIES[@]}"; }

# Whether the operator has added files to Compose's.
has_own_files() { [[ -n "$(setting COMPOSE_FILE)" || -n "$(compgen -G '*compose.override.*')" ]]; }

# Sets `files` to the options that name Compose's files. The operator's own come last.
choose_files() {
  local name added=() own=(compose.yaml)
  [ -z "$MACHINE" ] || added=(machine.yaml)
  [[ -n "$MACHINE" ]] || is_gateway_published || ! knows_reset || added=(unpublished.yaml)
  if [[ -z "$MACHINE" && -n "$(setting COMPOSE_FILE)" ]]; then
    IFS=: read -ra own <<<"$(setting COMPOSE_FILE)"
  else
    for name in {compose,docker-compose}.override.y{a,}ml; do [ ! -e "$name" ] || added+=("$name"); done
  fi
  added+=("${own[@]:1}")
  files=(-f "${own[0]}")
  if [[ "$ENGINE" = docker || ${#added[@]} -eq 0 ]]; then
    for name in "${added[@]}"; do files+=(-f "$name"); done
    return
  fi
  # podman-compose reads included files after all others, so what is to override them must be included too.
  { echo include:; printf '  - "%s"\n' "${added[@]}"; } >".env.files.$BASHPID"
  mv ".env.files.$BASHPID" .env.files
  files+=(-f .env.files)
}

compose() (
  # podman-compose reads .env by other rules, but prefers the environment.
  read_env
  for name in "${!ENV_VALUES[@]}"; do
    [[ ! "$name" =~ ^LARDER_[A-Z0-9_]+$ ]] || export "$name=${!name-${ENV_VALUES[$name]}}"
  done
  for server in redis postgres-z{1..3}; do
    name="${server//-/_}"
    is_wanted "$server" || export "LARDER_RUN_${name^^}=0"
  done
  set_redis_address
  name="$(realpath .env)"
  export SCRIPT_SETTINGS_FOLDER="${name%/*}" SCRIPT_SETTINGS_FILE="${name##*/}"
  [[ -z "$MACHINE" || -n "${MACHINE_INSTANCE:-}" ]] || export_instance 0
  # As options, because podman-compose reads COMPOSE_PROFILES only from 1.6 on.
  profiles=()
  for name in $(setting COMPOSE_PROFILES | tr , ' '); do profiles+=(--profile "$name"); done
  ! is_wanted caddy || profiles+=(--profile https)
  ! is_wanted balancer || profiles+=(--profile balancer)
  [[ ! "$(redis_mode)" =~ sentinel|cluster ]] || profiles+=(--profile "${BASH_REMATCH[0]}")
  choose_files
  export_ports
  command=(docker compose)
  [ "$ENGINE" = docker ] || command=(podman-compose)
  "${command[@]}" -p "$PROJECT" "${files[@]}" "${profiles[@]}" "$@"
)

# Prints the names of the containers that run, those with the highest numbers last. With -a, those
# that do not run as well.
containers() { # [SERVICE [-a]]
  "$ENGINE" ps "${@:2}" --format '{{.Names}}' --filter "label=com.docker.compose.project=$PROJECT" \
    ${1:+--filter "label=com.docker.compose.service=$1"} | sort -V
}

# Prints a line for each container: its service, number (see instances.sh), state, name and id.
list_instances() {
  local names labels='{{index .Config.Labels "com.docker.compose.service"}} 0{{index .Config.Labels "larder.instance"}}'
  mapfile -t names < <(containers '' -a)
  [ ${#names[@]} -eq 0 ] ||
    "$ENGINE" inspect -f "$labels {{.State.Status}} {{.Name}} {{.Id}}" "${names[@]}" |
    sed 's/<no value>//' | awk '{ sub("^/", "", $4); print $1, $2 + 0, $3, $4, $5 }'
}

# Stops containers, with time to finish what they have accepted, and removes them.
remove() { # CONTAINER...
  echo "stopping $*"
  "$ENGINE" stop -t 60 "$@" >/dev/null
  "$ENGINE" rm -f "$@" >/dev/null
}

# Stops first what people reach, then what that needs, so that each program can finish what it has accepted.
stop_programs() { # SERVICE...
  local service running
  for service in "${PROXIES[@]}" gateway bridge sync-batcher ring-router storage-replica; do
    [[ " $* " == *" $service "* ]] || continue
    mapfile -t running < <(containers "$service")
    [ ${#running[@]} -eq 0 ] || "$ENGINE" stop -t 30 "${running[@]}" >/dev/null
  done
}

keep_only() { # NUMBER SERVICE
  local extra
  mapfile -t extra < <(containers "$2" -a | tail -n "+$(($1 + 1))")
  [ ${#extra[@]} -eq 0 ] || remove "${extra[@]}"
}

# The variable with the number of a program's containers: LARDER_GATEWAYS for gateway.
variable() { # PROGRAM
  local name="${1//-/_}"
  echo "LARDER_${name^^}S"
}

# Removes the containers beyond the numbers in .env, which docker compose does and podman-compose
# does not.
remove_extra() {
  local service name number
  if [ -n "$MACHINE" ]; then remove_extra_instances; return; fi
  for service in "${PROGRAMS[@]}"; do
    name="$(variable "$service")"
    number="$(setting "$name" "$(sed -n "s/.*replicas: .{$name:-\([0-9]*\)}.*/\1/p" compose.yaml)")"
    keep_only "$number" "$service"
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
  local container service=storage-replica options=() password
  if [[ "${1:-}" == users || "${1:-}" == doctor ]]; then
    service=gateway
    set -- "$@" --as-operator
  fi
  container="$(containers $service | sed -n 1p)"
  [ -n "$container" ] || die "no $service is running: compose/up starts what is missing"
  if [ -t 0 ] && [ -t 1 ]; then options=(-it); fi
  [[ "${1:-} ${2:-}" != "users setup" ]] || options+=(-e "LARDER_PUBLIC_URL=$(public_address)")
  # As a setting of the container, a new port of the gateway would restart the storage-replicas.
  [ -z "$MACHINE" ] || options+=(-e "LARDER_SERVER=http://$MACHINE_GATEWAY_HOST:$MACHINE_GATEWAY_PORT")
  set_redis_address
  password="$(setting LARDER_REDIS_OPERATOR_PASSWORD)"
  [ -n "$password" ] || password="$(kept_password LARDER_REDIS_OPERATOR_PASSWORD)"
  LARDER_REDIS_URL="$(setting LARDER_REDIS_URL "$LARDER_REDIS_SCHEME://operator:$(url_encoded "$password")@$LARDER_REDIS_HOSTS")" \
    "$ENGINE" exec "${options[@]}" -e LARDER_REDIS_URL "$container" larder "$@"
}

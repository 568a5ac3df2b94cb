# What compose/test and compose/test-setups share: a copy of compose/ that deploys a project of
# its own, and is removed with it at the end. To be sourced, not run.
# shellcheck shell=bash
set -euo pipefail
# No script is to ask anything.
exec </dev/null
readonly GATEWAY=18080 HTTP=18082 HTTPS=18443
SOURCE="$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")"
WORK="$(mktemp -d)"
# Without build-image, so that a test never compiles.
cp -r "$SOURCE"/compose/{{compose,caddy,sentinel,cluster,operator,bridge-port,redis-server,unpublished}.yaml,postgres-*.yaml,home.env,.env.example,lib,Containerfile*,caddy,programs,servers} \
  "$SOURCE"/compose/{backup,up,down,larder,passwords,replace-zone,restore,grow,drain,studio,device,redis-cli,take-over} "$WORK/"

settings() {
  cat <<ENVIRONMENT
COMPOSE_PROJECT_NAME=larder-test
LARDER_VERSION=${LARDER_VERSION:-latest}
LARDER_SERVERS_VERSION=${LARDER_SERVERS_VERSION:-latest}
LARDER_GATEWAY_PUBLISH=$GATEWAY:8080
LARDER_HTTP_PUBLISH=$HTTP:80
LARDER_HTTPS_PUBLISH=$HTTPS:443
ENVIRONMENT
}
settings >"$WORK/.env"
# Also while a test has taken .env away, nothing may reach the project of a real deployment.
export COMPOSE_PROJECT_NAME=larder-test
# shellcheck source=compose/lib/common.sh
. "$WORK/lib/common.sh" # which also goes there
# shellcheck source=compose/lib/starting.sh
. lib/starting.sh

need_deployment
IMAGE="$(image larder)"
for image in "$IMAGE" "$(image larder-servers)" "$(image larder-caddy)"; do
  "$ENGINE" image inspect "$image" >/dev/null || die "no image $image: compose/build-image makes it"
done

step() { printf '\n\033[1m%s\033[0m\n' "$*"; }
identities() { for container in $(containers); do "$ENGINE" inspect -f '{{.Id}}' "$container"; done | sort; }

# Starts a container that is no part of the deployment.
outside() { # NAME ARGUMENT-OF-RUN...
  "$ENGINE" run -d --name "$PROJECT-$1" --label "larder.test=$PROJECT" --stop-signal KILL "${@:2}" >/dev/null
}

# They may belong to root, and then this user cannot remove them.
remove_backups() {
  [ ! -d backups ] || "$ENGINE" run --rm --network none --user root --security-opt label=disable -v "$WORK/backups:/backups" "$IMAGE" \
    find /backups -mindepth 1 -not -name .lock -delete
}

clean() {
  local result=$? container
  jobs -p | xargs -r kill 2>/dev/null || true
  wait
  [ $result -eq 0 ] || for container in $(containers); do
    echo "== $container"; "$ENGINE" logs --tail 3 "$container" 2>&1
  done >&2
  "$ENGINE" ps -aq --filter "label=larder.test=$PROJECT" | xargs -r "$ENGINE" rm -f >/dev/null
  ! has_deployment || ./down -v || result=1
  has_deployment || remove_volume "${PROJECT}_folder"
  remove_backups
  rm -rf "$WORK"
  exit $result
}
trap clean EXIT

keep() {
  trap 'echo "to remove it: $WORK/down -v; $ENGINE rm -f \$($ENGINE ps -aq --filter label=larder.test=$PROJECT)"' EXIT
}

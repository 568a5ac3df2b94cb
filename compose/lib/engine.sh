# Sets ENGINE to the container engine. To be sourced, not run.
# shellcheck shell=bash

ENGINE="${CONTAINER_ENGINE:-}"
if [ -z "$ENGINE" ]; then
  ENGINE=docker
  # Podman without podman-compose cannot deploy, so Docker comes before that.
  if command -v podman >/dev/null && { command -v podman-compose || ! command -v docker; } >/dev/null; then
    ENGINE=podman
  fi
fi

need_engine() {
  command -v "$ENGINE" >/dev/null ||
    die "${CONTAINER_ENGINE:-podman or docker} is needed; it is not on the PATH"
}

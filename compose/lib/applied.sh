# Remembers with which settings each container was made, so that compose/up can replace those whose
# settings have changed. To be sourced by starting.sh.
# shellcheck shell=bash

# Has a line for each container: its id, and the checksum of its service's definition.
APPLIED=.env.applied
touch $APPLIED

# Sets DEFINITIONS to the services as Compose reads them now, each line behind its service's name.
# The number of containers does not change the containers themselves.
read_definitions() {
  DEFINITIONS="$(compose config | awk '/^[^ ]/ { inside = $0 == "services:" }
    inside && /^  [^ ]/ { service = $1 } inside && !/^ *replicas:/ { print service, $0 }')" ||
    die "Compose cannot read compose.yaml with these settings; the reason is above"
}

checksum() { awk -v service="$1:" '$1 == service' <<<"$DEFINITIONS" | cksum; } # SERVICE

# Prints the id of each container, and its service.
identified() { list_instances | awk '{ print $5, $1 }'; }

# Runs a command that makes containers, and notes the present settings for these.
noting_settings() { # COMMAND...
  local before id service status=0
  before="$(identified)"
  "$@" || status=$?
  identified | while read -r id service; do
    if [[ "$before" == *"$id"* ]]; then sed -n "/^$id /p" $APPLIED; else echo "$id $(checksum "$service")"; fi
  done >$APPLIED.new
  mv $APPLIED.new $APPLIED
  return $status
}

# A container that something else has made counts as outdated too.
is_outdated() { ! grep -qxF "$2 $(checksum "$1")" $APPLIED; } # SERVICE ID

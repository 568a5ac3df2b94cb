# Replaces containers with as few pauses as can be. To be sourced after starting.sh.
# shellcheck shell=bash

# Whether no other container does a service's work while its own is replaced.
is_alone() { # SERVICE
  local server count=0
  case "$1" in
    redis-* | sentinel-* | cluster-* | backup) return 1 ;;
    postgres-*)
      for server in "${POSTGRES[@]}"; do [ "$(postgres_of "$server")" != "$1" ] || count=$((count + 1)); done
      [ $count -gt 1 ] ;;
    *) [ "$(containers "$1" -a | wc -l)" -eq 1 ] ;;
  esac
}

replace_one() { # SERVICE CONTAINER
  local deadline
  remove "$2"
  start_missing "$1"
  await_ready "$1"
  # Its shards have to be back before the next server goes. They may also be waiting for new
  # storage-replicas, so it is compose/up that reports them in the end.
  deadline=$((SECONDS + 15))
  [[ "$1" != postgres-* ]] || until shards_are_served || [ $SECONDS -ge $deadline ]; do sleep 0.5; done
}

replace_together() { # SERVICE...
  local service old=()
  for service in "$@"; do old+=("$(containers "$service" -a)"); done
  stop_programs "$@"
  remove "${old[@]}"
  start_missing "$@"
  # They may need other machines, which compose/up checks first.
  [ -n "$MACHINE" ] || await_ready "$@"
}

# Replaces the outdated containers, and all of the named services. Those that are alone go together,
# which makes one pause. Servers come before programs, which may need their new passwords.
replace_containers() { # SERVICE...
  local instances service own container id step first=() later=() alone=()
  instances="$(list_instances)"
  for service in $(all_services); do
    while read -r own _ _ container id <&3; do
      [ "$own" = "$service" ] || continue
      if [[ " $* " != *" $service "* ]]; then
        is_outdated "$service" "$id" || continue
        echo "$container does not have the present settings"
      fi
      if is_alone "$service"; then
        [ ${#alone[@]} -gt 0 ] || later+=(together)
        alone+=("$service")
      elif [[ " ${SERVERS[*]} " == *" $service "* ]]; then
        first+=("$service $container")
      else
        later+=("$service $container")
      fi
    done 3<<<"$instances"
  done
  for step in "${first[@]}" "${later[@]}"; do
    if [ "$step" = together ]; then replace_together "${alone[@]}"; else replace_one "${step% *}" "${step#* }"; fi
  done
}

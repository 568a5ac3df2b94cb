# Finds out what is wrong on one of several machines, and between them. To be sourced by common.sh.
# shellcheck shell=bash

# See machine-restore.sh.
RESTORE_TABLE=public.larder_restore

ask_machine() { # ADDRESS SQL
  "$ENGINE" exec "$(containers "$(service_of "$MACHINE_SERVER")")" larder-peers --sql "$1" "$2"
}

# Prints a machine's step in a restore, `none`, or `unknown` if its Postgres does not answer.
restore_step() { # ADDRESS
  local said
  if said="$(ask_machine "$1" "table $RESTORE_TABLE" 2>&1)"; then
    echo "$said"
  elif [[ "$said" == *"\"$RESTORE_TABLE\" does not exist"* ]]; then
    echo none
  else
    echo unknown
  fi
}

STOPPED_FOR_RESTORE="its services are stopped for a restore: finish compose/restore FOLDER. To give up, press Ctrl-C in compose/restore --wait here, which you may have to start again, and run compose/up"

is_stopped_for_restore() { [[ -z "$(containers gateway)" && "$(restore_step "$MACHINE")" == stop* ]]; }

own_addresses() { ip -4 -o address | awk '$4 !~ /^127\./ { sub("/.*", "", $4); print $4 }' | xargs; }
is_own() { [[ " $(own_addresses) " == *" $1 "* ]]; } # ADDRESS

# Prints the host's listening TCP sockets as ADDRESS:PORT, between spaces.
listening() { echo " $(ss -Hltn | awk '{ sub(/%[^:]*/, "", $4); sub(/^\*/, "0.0.0.0", $4); print $4 }' | xargs) "; }

is_listening() { # SOCKETS ADDRESS PORT
  [[ "$1" == *" $2:$3 "* || "$1" == *" 0.0.0.0:$3 "* || ("$2" == 0.0.0.0 && "$1" == *[0-9]":$3 "*) ]]
}

taken_port() { # SERVICE PORT SETTING
  echo "another program has TCP $2, which $1 needs: stop that program, or choose another port with $3 in compose/.env"
}

refuse_taken_ports() { # LINES-OF-SERVICE-AND-NUMBER
  local sockets service number address port name
  [ -n "$1" ] || return 0
  sockets="$(listening)"
  while read -r service number _; do
    while read -r address port name; do
      ! is_listening "$sockets" "$address" "$port" || die "$(taken_port "$service" "$port" "$name")"
    done < <(ports_of "$service" "$number")
  done <<<"$1"
}

# Servers whose ports changed one machine at a time would form two groups.
refuse_changed_ports() {
  local names settings name port wanted
  mapfile -t names < <(containers)
  [ ${#names[@]} -gt 0 ] || return 0
  settings="$("$ENGINE" inspect -f '{{range .Config.Env}}{{println .}}{{end}}' "${names[@]}")"
  wanted=" $MACHINE_PORT_POSTGRES $MACHINE_PORT_REDIS $MACHINE_PORT_SENTINEL "
  while IFS='=' read -r name port; do
    [[ "$name" == PGPORT || ("$name" == LARDER_REDIS_SELF && "$port" == "$MACHINE":*) ]] || continue
    [[ "$wanted" == *" ${port##*:} "* ]] ||
      die "a server here runs on TCP ${port##*:}, which .env no longer names. To change such a port, first run compose/down on all machines"
  done <<<"$settings"
}

# Refuses settings that give two instances the same port.
check_ports() {
  local instances service number port name
  local -A users=()
  # shellcheck disable=SC2046 # names are words
  instances="$(wanted_instances '' $(all_services))"
  while read -r service number _; do
    while read -r _ port name; do
      [ "${users[$port]:-$name}" = "$name" ] || die "${users[$port]} and $name both lead to TCP $port: change one in compose/.env"
      users[$port]="$name"
    done < <(ports_of "$service" "$number")
  done <<<"$instances"
}

# Prints why an instance does not work, or nothing.
instance_fault() { # SOCKETS SERVICE NUMBER STATE NAME
  local address port name closed='' taken=''
  while read -r address port name; do
    if is_listening "$1" "$address" "$port"; then taken="$port $name"; else closed="$port"; fi
  done < <(ports_of "$2" "$3")
  [[ "$4" != running || -n "$closed" ]] || return 0
  if [[ -n "$taken" && "$4" != paused ]] &&
    [[ "$4" == missing || "$("$ENGINE" logs --tail 5 "$5" 2>&1)" == *"Address already in use"* ]]; then
    taken_port "$2" "${taken% *}" "${taken#* }"
  elif [ "$4" = running ]; then
    echo "$2 does not listen on TCP $closed: see $ENGINE logs $5, and run compose/up --recreate $2"
  else
    echo "$2 is ${4/exited/stopped}: run compose/up"
  fi
}

# Prints a line for each thing that is wrong on this machine itself.
own_faults() { # WANTED-INSTANCES
  local sockets service number state name folder
  is_own "$MACHINE" || { echo "no interface has this address, and the servers wait for it: check the cable and the network settings"; return; }
  folder="$("$ENGINE" volume inspect -f '{{.Mountpoint}}' "${PROJECT}_$(service_of "$MACHINE_SERVER")" 2>/dev/null)" || folder=''
  # Docker's folder is closed to most users, but they can ask about the one around it.
  while [[ -n "$folder" && ! -e "$folder" ]]; do folder="${folder%/*}"; done
  if [[ -n "$folder" && "$(df -Pk "$folder" | awk 'END { print $4 }')" -lt $((32 * 1024)) ]]; then
    echo "the disk of $folder is full: make room, and the servers go on by themselves"
    return
  fi
  if [[ "$1" == *"gateway 0 missing"* ]] && is_stopped_for_restore; then
    echo "$STOPPED_FOR_RESTORE"
    return
  fi
  sockets="$(listening)"
  while read -r service number state name; do
    instance_fault "$sockets" "$service" "$number" "$state" "$name"
  done <<<"$1"
}

# The other machines are asked only if this one is in order, so that no firewall is blamed for its fault.
check_machines_once() {
  local instances faults postgres ports
  # shellcheck disable=SC2046 # names are words
  instances="$(wanted_instances "$(list_instances)" $(all_services))"
  faults="$(own_faults "$instances")"
  [ -z "$faults" ] || { awk -v machine="$MACHINE" '{ print "fault   " machine ": " $0 }' <<<"$faults"; return 1; }
  postgres="$(awk '/^postgres-/ { print $4 }' <<<"$instances")"
  ports="$MACHINE_PORT_POSTGRES $MACHINE_PORT_REDIS $MACHINE_PORT_CHANGES $MACHINE_PORT_SENTINEL"
  "$ENGINE" exec -e "LARDER_PEER_PORTS=$ports" -e "LARDER_BRIDGES=$(instance_count bridge)" "$postgres" \
    larder-peers "$MACHINE" "${MACHINES[@]}"
}

# Prints this machine's faults, or else a line for each other machine, with the status of
# servers/larder-peers. A fault has to last, since containers may just be starting.
check_machines() {
  local said status deadline=$((SECONDS + 5))
  while
    status=0
    said="$(check_machines_once)" || status=$?
    [[ $status != 0 && $status != 75 && $SECONDS -lt $deadline ]]
  do sleep 1; done
  echo "$said"
  return $status
}

# What compose/up does before data could be lost or forgotten. To be sourced by starting.sh.
# shellcheck shell=bash

was_deleted() { [[ -e "$SERVED" && "$(<"$SERVED")" = deleted ]]; }

# Keeps an empty server from silently taking the place of one whose volumes are lost. With addresses,
# the backup is restored onto these machines.
offer_restore() { # COMMAND-TO-START-EMPTY [ADDRESS...]
  local backups restore state=''
  [ ! -e "$SERVED" ] || state="$(<"$SERVED")"
  [[ "$state" != "restoring "* ]] || die "a restore has not finished, and nothing was started.
To repeat it: compose/restore $(quoted "${state#* }")
To start without it: $1"
  is_empty || return 0
  if [[ -n "$MACHINE" && $# -eq 1 ]]; then refuse_empty_machine; return; fi
  mapfile -t backups < <(list_backups)
  if [ ${#backups[@]} -eq 0 ]; then
    [ -s "$APPLIED" ] || return 0
    die "the deployment \"$PROJECT\" had data, but its Postgres volumes are gone or empty, and $(backup_folder) has no backup.
If you have one elsewhere: compose/restore FOLDER
To start an empty server: $1"
  fi
  restore=(restore "${backups[-1]}")
  [ $# -eq 1 ] || restore=(machine "${restore[@]}" "${@:2}")
  echo "The deployment \"$PROJECT\" has no data, but there are backups of an earlier one, the newest last:" >&2
  printf '  %s\n' "${backups[@]}" | tail -n 3 >&2
  if can_ask; then
    if confirm "Restore ${backups[-1]##*/}?"; then "./${restore[0]}" "${restore[@]:1}"; exit; fi
    ! confirm "Start an empty server?" || return 0
  elif was_deleted; then
    echo "compose/down -v has deleted the data, so an empty server starts. To go back to the backup instead:" >&2
    echo "  compose/down -v && compose/$(quoted "${restore[@]}")" >&2
    return
  fi
  die "nothing was started.
To restore the newest backup: compose/$(quoted "${restore[@]}")
To start an empty server: $1"
}

quoted() { printf '%q ' "$@" | sed 's/ $//'; } # WORD...

# One of several machines is filled by the others, unless they are as empty. It cannot tell which.
refuse_empty_machine() {
  local newest refill="compose/up --empty" place addresses=("${MACHINES[@]:0:3}")
  [ -s "$APPLIED" ] || was_deleted || return 0
  newest="$(list_backups | tail -n 1)"
  has_volume "${PROJECT}_secrets" || refill="run compose/machine file there, and here compose/machine join larder.join"
  # The machine that restores must be named first.
  place="$(place_of "$MACHINE")"
  ((place > 2)) || addresses[place]="${addresses[0]}"
  addresses[0]="$MACHINE"
  die "this machine has lost the volume of its Postgres, and nothing was started.
If another machine has its data, this one is filled from it: $refill
If none has, run compose/down -v on all, and here: compose/machine restore $(quoted "${newest:-FOLDER}") ${addresses[*]}"
}

# Whether the programs of the present image have not run on this data yet.
is_upgrade() {
  local container
  ! is_empty || return 1
  if [ -e "$SERVED" ]; then
    ! was_deleted && [ "$(<"$SERVED")" != "$(image_id)" ]
    return
  fi
  # 0.6.0 and plain Compose keep no record.
  container="$(containers storage-replica -a | sed -n 1p)"
  if [ -n "$container" ]; then
    [ "$("$ENGINE" inspect -f '{{.Image}}' "$container")" != "$(image_id)" ]
  else
    has_volume "${PROJECT}_keys"
  fi
}

# Storage-replicas migrate their shards as they start, and there is no way back but a backup.
back_up_before_upgrade() { # COMMAND-TO-GO-ON-WITHOUT
  local said made='"made":"([^"]+)"' message='"message" ?: ?"(([^"\\]|\\.)*)"' problem
  backups_are_on && is_upgrade || return 0
  echo "This is another version of Larder, so a backup is made first."
  # A server that is down must not stand in the way: the other two have everything.
  (start_servers) || true
  said="$(with_backups '' larder backup /backups --json 2>&1 </dev/null)" || true
  if [[ "${said//[[:space:]]/}" =~ $made ]]; then
    echo "made $(backup_folder)/${BASH_REMATCH[1]}"
    return
  fi
  # The servers have never had any data.
  [[ "$said" != *not_founded* ]] || return 0
  [[ ! "$said" =~ $message ]] || said="${BASH_REMATCH[1]//\\/}"
  problem="no backup could be made before the upgrade: $said"
  [ -z "$MACHINE" ] || problem+=$'\nA backup needs two machines. If the others are down, run compose/up there, and then here again.'
  can_ask || die "$problem
The new version was not started. To upgrade without a backup: $1"
  echo "warning: $problem" >&2
  confirm "Upgrade without a backup?" || die "the new version was not started"
}

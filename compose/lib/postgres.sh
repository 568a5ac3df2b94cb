# Which Postgres servers the settings name, and adding and removing them. To be sourced by common.sh.
# shellcheck shell=bash

service_of() { echo "postgres-${1/\//-}"; } # SERVER
# The part of a variable's name that stands for a server or its service: Z1_B.
capitals() { local name="${1#postgres-}"; name="${name^^}"; echo "${name//[\/-]/_}"; } # SERVER

# Prints where a server is: the name of a service here, another host, or nothing if it is not used.
postgres_of() { # SERVER
  local name
  name="$(capitals "$1")"
  if [[ "$name" == *_B ]]; then
    setting "LARDER_POSTGRES_$name"
  elif ! grep -q "^LARDER_WITHOUT_$name=" .env; then
    setting "LARDER_POSTGRES_$name" "postgres-$1"
  fi
}

# Prints the entries of LARDER_POSTGRES_URLS, one a line and each with its name. A comma separates
# them only where another URL begins.
named_urls() {
  setting LARDER_POSTGRES_URLS | sed -E 's#,+(([^=@?:,]*=)?[^=/@?:,]+://|$)#\
\1#g' |
    awk 'NF { if (!/^[^:=]*\/[^:=]*=/) zones++; print (/^[^:=]*=/ ? "" : "z" zones "=") $0 }'
}

add_server() { # SERVER[=HOST], or SERVER=URL with LARDER_POSTGRES_URLS
  local server="${1%%=*}" place='' name
  [[ "$1" != *=* ]] || place="${1#*=}"
  if [ -n "$(setting LARDER_POSTGRES_URLS)" ]; then
    [[ "$place" == postgres*://* ]] || die "with LARDER_POSTGRES_URLS a server needs its address: $server=postgresql://…"
    ! named_urls | grep -qxF -- "$1" || return 0
    ! named_urls | cut -d= -f1 | grep -qxF -- "$server" || die "there is a server $server already"
    change_env "LARDER_POSTGRES_URLS=$(setting LARDER_POSTGRES_URLS),$1"
    return
  fi
  [[ " ${POSTGRES[*]} " == *" $server "* && "$place" != */* ]] ||
    die "name one of ${POSTGRES[*]}, with =HOST if it is elsewhere"
  : "${place:=$(service_of "$server")}"
  [[ "$(postgres_of "$server")" == '' || "$(postgres_of "$server")" == "$place" ]] ||
    die "$server is at $(postgres_of "$server") already"
  name="$(capitals "$server")"
  change_env "LARDER_WITHOUT_$name" "LARDER_POSTGRES_$name=$place" \
    "LARDER_RUN_POSTGRES_$name=$([ "$place" = "$(service_of "$server")" ] && echo 1 || echo 0)"
}

remove_server() { # SERVER
  local name
  name="$(capitals "$1")"
  if [ -n "$(setting LARDER_POSTGRES_URLS)" ]; then
    change_env "LARDER_POSTGRES_URLS=$(named_urls | awk -F= -v gone="$1" '$1 != gone' | paste -sd, -)"
    return
  fi
  if [[ "$1" == */* ]]; then change_env "LARDER_POSTGRES_$name"; else change_env "LARDER_WITHOUT_$name="; fi
  # Its container may have the copies of other zones too.
  is_used "$(service_of "$1")" || change_env "LARDER_RUN_POSTGRES_$name=0"
}

# Whether a service's container is the place of any server.
is_used() { # SERVICE
  local server
  [ -z "$(setting LARDER_POSTGRES_URLS)" ] || return 1
  for server in "${1#postgres-}" "${POSTGRES[@]}"; do [ "$(postgres_of "$server")" != "$1" ] || return 0; done
  return 1
}

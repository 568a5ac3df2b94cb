# To be sourced, not run.
# shellcheck shell=bash

# Exports the settings in a file for systemd's EnvironmentFile=. A shell cannot source it, because
# values such as URLs may have an unquoted & or $.
export_settings() { # FILE
  local line value assignment='^[[:space:]]*([A-Z0-9_]+)[[:space:]]*=[[:space:]]*(.*[^[:space:]])?' name
  while IFS= read -r line || [ -n "$line" ]; do
    [[ "$line" =~ $assignment ]] || continue
    name="${BASH_REMATCH[1]}" value="${BASH_REMATCH[2]}"
    case "$value" in
      \'*\') value="${value:1:-1}" ;;
      \"*\") value="$(sed -E 's/\\([\\"$`])/\1/g' <<<"${value:1:-1}")" ;;
      *) value="$(sed -E 's/\\(.)/\1/g' <<<"$value")" ;;
    esac
    export "$name=$value"
  done <"$1"
}

# Answers -h and --help with the comment at the top of the script, before that does anything.
# To be sourced first, not run.
# shellcheck shell=bash

USAGE="$(sed -n '1d; /^# shellcheck /q; /^#/!q; s/^# \{0,1\}//p' "$0")"
for argument in "$@"; do
  if [[ "$argument" == -h || "$argument" == --help ]]; then
    echo "$USAGE"
    exit
  fi
done

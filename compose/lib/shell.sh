# Ends a script that an old bash runs, such as the one of macOS. To be sourced first, not run.
# shellcheck shell=bash
if ((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] < 404)); then
  echo "error: this script needs bash 4.4 or later, and runs in $BASH_VERSION. On macOS: brew install bash." >&2
  echo "Or do without scripts: docker compose up -d, in the folder compose." >&2
  exit 1
fi

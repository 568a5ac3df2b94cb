# Runs the tour of the manual as it stands on its page. To be sourced after testing.sh.
#
# Each `sh` block is run, and each line of the `text` block after it must be in its output, where
# “…” stands for anything. A block that begins with “# Terminal N” belongs to a command that
# keeps running, whose output is waited for.
# shellcheck shell=bash

readonly TOUR_PAGE="$SOURCE/Shared/Manual/host/tour.md"
readonly TOUR="$WORK/tour"

# Writes each block to a file such as 03.sh or 04.text.
split_tour() {
  awk -v folder="$TOUR/blocks" '
    /^```(sh|text)$/ { file = sprintf("%s/%02d.%s", folder, ++count, substr($0, 4)); next }
    /^```/ { file = ""; next }
    file { print > file }' "$TOUR_PAGE"
}

terminal_of() { sed -n '1s/^# Terminal \([0-9]\).*/\1/p' "$1"; } # BLOCK

# The page aligns columns that are as wide as their content.
squeezed() { tr -s ' ' <"$1"; } # FILE

has_expected_lines() { # EXPECTED OUTPUT
  local expected pattern
  while IFS= read -r expected; do
    pattern="$(sed 's/[][*.^$\\]/\\&/g; s/…/.*/g' <<<"$expected")"
    grep -qx -- "$pattern" <(squeezed "$2") || { echo "missing: $expected"; return 1; }
  done < <(squeezed "$1" | grep -v '^# Terminal')
}

run_tour_block() { # BLOCK
  local terminal
  terminal="$(terminal_of "$1")"
  sed 's/^/$ /' "$1"
  if [ -n "$terminal" ]; then
    [ -z "${TOUR_TERMINALS[terminal]:-}" ] || kill "${TOUR_TERMINALS[terminal]}"
    rm -f "$TOUR/terminal-$terminal"
    # The page has one command in such a block.
    bash -c "exec $(sed 1d "$1")" >"$TOUR/terminal-$terminal" 2>&1 &
    TOUR_TERMINALS[terminal]=$!
    # A reader takes a moment to go back to the first terminal, and these commands do not say when they listen.
    sleep 3
  else
    # In this shell, because later blocks use its variables.
    # shellcheck disable=SC1090
    . "$1" >"$TOUR/output" 2>&1
    cat "$TOUR/output"
  fi
}

check_tour_block() { # BLOCK
  local terminal
  terminal="$(terminal_of "$1")"
  if [ -z "$terminal" ]; then
    has_expected_lines "$1" "$TOUR/output" || die "the tour's output is not that of its page"
  elif ! (await 60 "terminal $terminal shows it" has_expected_lines "$1" "$TOUR/terminal-$terminal"); then
    cat "$TOUR/terminal-$terminal"
    die "$(has_expected_lines "$1" "$TOUR/terminal-$terminal")"
  fi
}

end_tour() {
  local result=$?
  # Not to the standard error, which may still go to that file.
  [ $result -eq 0 ] || cat "$TOUR/output" >&4
  kill "${TOUR_TERMINALS[@]}" 2>/dev/null || true
}

take_tour() (
  local block
  TOUR_TERMINALS=()
  exec 4>&2
  trap end_tour EXIT
  mkdir -p "$TOUR/blocks"
  ln -s "$WORK" "$TOUR/compose"
  cd "$TOUR" || exit
  split_tour
  # The page names Podman's command, and Docker's beside it.
  # shellcheck disable=SC2317
  [ "$ENGINE" != docker ] || podman-compose() { docker compose "$@"; }
  for block in blocks/*; do
    case "$block" in
      *.sh) run_tour_block "$block" ;;
      *.text) check_tour_block "$block" ;;
    esac
  done
)

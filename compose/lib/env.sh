# Reads and writes the .env of the current folder by Docker Compose's rules. To be sourced, not run.
# shellcheck shell=bash

# Sets ENV_VALUES, by name. ENV_TEXTS gets the file in pieces, and ENV_NAMES what each piece sets.
read_env() {
  local LC_ALL=C rest='' before name value line=1 breaks
  local newline=$'\n' blank=$'[ \t\r]'
  local nothing="^$blank*(#[^$newline]*)?($newline|\$)"
  local key="^$blank*(export$blank+)?([][A-Za-z0-9_.-]+)$blank*([=:]$blank*|$newline|\$)"
  if [ -e .env ]; then
    [[ -r .env && ! -d .env ]] || die "cannot read $PWD/.env"
    # Unlike cat, this starts no process. It only succeeds at a zero byte, which cat's caller drops.
    if IFS= read -rd '' rest <.env; then rest="$(cat .env && echo .)"; else rest+=.; fi
  fi
  # Parsing is slow, and every setting asks for it. Only with variables can the same text mean something else.
  [[ "$rest" != "${ENV_PARSED-none}" || "$rest" == *\$* ]] || return 0
  declare -gA ENV_VALUES=()
  ENV_PARSED="$rest" ENV_TEXTS=() ENV_NAMES=()
  rest="${rest%.}"
  rest="${rest#$'\xef\xbb\xbf'}"
  while [ -n "$rest" ]; do
    before="$rest" name=''
    if [[ "$rest" =~ $nothing ]]; then
      rest="${rest:${#BASH_REMATCH[0]}}"
    elif [[ "$rest" =~ $key ]]; then
      name="${BASH_REMATCH[2]}" rest="${rest:${#BASH_REMATCH[0]}}"
      # A name alone takes its value from the environment.
      if [[ "${BASH_REMATCH[3]}" == [=:]* ]]; then
        env_take_value
        ENV_VALUES[$name]="$value"
      fi
    else
      env_refuse "expected NAME=value"
    fi
    ENV_NAMES+=("$name") ENV_TEXTS+=("${before:0:${#before}-${#rest}}")
    breaks="${ENV_TEXTS[-1]//[!$newline]/}"
    line=$((line + ${#breaks}))
  done
}

env_refuse() { die "$PWD/.env, line $line: $1"; } # REASON

# Moves a value, and what is left of its line, from read_env's `rest` to its `value`.
env_take_value() {
  local quote="${rest:0:1}" text
  local quoted="^$quote(([^$quote\\\\]|\\\\.)*)$quote"
  if [[ "$quote" != [\"\'] ]]; then
    text="${rest%%"$newline"*}"
    rest="${rest:${#text}+1}" text="${text%% #*}"
    env_expand "${text%"${text##*[![:space:]]}"}"
    return
  fi
  [[ "$rest" =~ $quoted ]] || env_refuse "the quote of $name is not closed"
  text="${BASH_REMATCH[1]}" rest="${rest:${#BASH_REMATCH[0]}}"
  if [[ "$rest" =~ $nothing ]]; then rest="${rest:${#BASH_REMATCH[0]}}"; fi
  if [ "$quote" = "'" ]; then
    value="${text//\\\'/\'}"
  else
    env_unescape "$text"
    env_expand "$value"
  fi
}

# Sets `value` to a text from double quotes, with its backslashes resolved.
env_unescape() { # TEXT
  local text="$1" character
  value=''
  while [[ "$text" == *\\?* ]]; do
    value+="${text%%\\*}" text="${text#*\\}"
    character="${text:0:1}" text="${text:1}"
    case "$character" in
      [abfnrtv]) printf -v character %b "\\$character" ;;
      \$) character='$$' ;;
      \" | \\) ;;
      *) character="\\$character" ;;
    esac
    value+="$character"
  done
  value+="$text"
}

# Sets `value` to a text with its variables replaced: $A, ${A}, and ${A:-b} with its relatives.
env_expand() { # TEXT
  local text="$1" result='' inner word='[A-Za-z_][A-Za-z0-9_]*'
  while [[ "$text" == *\$* ]]; do
    result+="${text%%\$*}" text="${text#*\$}"
    if [[ "$text" =~ ^$word ]]; then
      text="${text:${#BASH_REMATCH[0]}}"
      env_substitute "${BASH_REMATCH[0]}" '' ''
    elif [[ "$text" == \{* ]]; then
      inner=''
      until [ -n "$inner" ] && env_is_balanced "$inner"; do
        [[ "$text" == *\}* ]] || env_refuse "a \${ in $name is not closed; write \$\$ for a dollar sign"
        inner+="${text%%\}*}}" text="${text#*\}}"
      done
      [[ "$inner" =~ ^\{($word)((:?[-+?])(.*))?\}$ ]] || env_refuse "$name has an invalid \${…}"
      env_substitute "${BASH_REMATCH[1]}" "${BASH_REMATCH[3]}" "${BASH_REMATCH[4]}"
    else
      value='$' text="${text#\$}"
    fi
    result+="$value"
  done
  value="$result$text"
}

env_is_balanced() { # TEXT
  local opening="${1//[!\{]/}" closing="${1//[!\}]/}"
  [ ${#opening} = ${#closing} ]
}

env_substitute() { # NAME OPERATOR OPERAND
  local is_set=yes
  env_find "$1" || is_set=no
  [[ "$2" != :* || -n "$value" ]] || is_set=no
  case "${2#:} $is_set" in
    '- no' | '+ yes') env_expand "$3" ;;
    '? no') env_refuse "$1 needs a value: $3" ;;
  esac
}

# Sets `value` from the environment, or else from .env. Fails if neither has the name.
env_find() { # NAME
  if [ -v "$1" ] && value="$(printenv "$1")"; then return; fi
  value="${ENV_VALUES[$1]-}"
  [ -n "${ENV_VALUES[$1]+set}" ]
}

# Prints a setting as Compose finds it.
setting() { # NAME [DEFAULT]
  local value
  read_env
  env_find "$1" || value=''
  printf '%s\n' "${value:-${2:-}}"
}

# Sets and removes settings, all or none. Other lines stay as they are.
change_env() { # NAME=VALUE... NAME...
  local change index text='' ending=$'\n' file
  local -A lines=()
  read_env
  [[ "${ENV_TEXTS[0]-}" != *$'\r\n' ]] || ending=$'\r\n'
  for change in "$@"; do
    lines[${change%%=*}]=''
    [[ "$change" != *=* ]] || lines[${change%%=*}]="${change%%=*}=$(env_quoted "${change#*=}")$ending"
  done
  # A setting keeps its place, because later lines may refer to it.
  for index in "${!ENV_TEXTS[@]}"; do
    change="${ENV_NAMES[index]}"
    if [[ -n "$change" && -n "${lines[$change]+set}" ]]; then
      text+="${lines[$change]}" lines[$change]=''
    else
      text+="${ENV_TEXTS[index]}"
    fi
  done
  [[ -z "$text" || "$text" == *$'\n' ]] || text+="$ending"
  for change in "$@"; do text+="${lines[${change%%=*}]}"; done
  file="$(realpath .env)"
  (umask 077 && printf %s "$text" >"$file.new")
  mv "$file.new" "$file"
  read_env
}

env_quoted() { # VALUE
  if [[ "$1" =~ ^[A-Za-z0-9_.,:/@=+-]*$ ]]; then
    printf %s "$1"
  else
    local text="$1" character backslash=\\
    for character in "$backslash" '"' '$'; do text=${text//"$character"/"$backslash$character"}; done
    text=${text//$'\n'/"${backslash}n"}
    printf '"%s"' "$text"
  fi
}

# Functions that the scripts in this folder share: they install packages, and start and stop Redis,
# Postgres and programs. To be sourced, not run.
# shellcheck shell=bash
set -euo pipefail

[ "$(uname)" = Linux ] || { echo "error: this script needs Linux; elsewhere, see Shared/Manual/host/installing.md" >&2; exit 1; }

ROOT="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
BIN="$ROOT/.build/release"
TEST_PYTHON="$ROOT/.build/python"

# The compiler checks its own intermediate code, which takes up to two fifths of its time and does not
# change its output. The checks of our code, when compiling and when running, are not affected.
SWIFTC_OPTIONS=(-Xfrontend -sil-verify-none -Xfrontend -disable-sil-ownership-verifier -Xfrontend -disable-llvm-verify)
# The compilers are faster with the allocator that the programs link anyway, and with large pages.
COMPILER_ALLOCATOR=(LD_PRELOAD=libmimalloc.so MIMALLOC_LARGE_OS_PAGES=1)

# The programs of a deployment: all services in one, the command line, and each service alone.
SERVICE_PROGRAMS=(gateway ring-router storage-replica sync-batcher bridge)
PROGRAMS=(larderd larder "${SERVICE_PROGRAMS[@]}")
# The program of Tests/Compatibility that was written against the last release of LarderKit.
KIT_PROGRAM=larder-kit-check

# The Debian packages that building and running need.
BUILD_PACKAGES=(libexpat1-dev libhiredis-dev libmimalloc-dev libpq-dev libzmq3-dev libsqlite3-dev zlib1g-dev pkg-config)
RUN_PACKAGES=(redis-server postgresql curl openssl tzdata)
# What the tests need besides.
TEST_PACKAGES=(git nodejs python3 python3-venv shellcheck)
SYSTEM_TEST_PACKAGES=(chromium chromium-headless-shell webkit2gtk-driver firefox-esr xvfb fonts-dejavu-core fonts-noto-core fonts-noto-color-emoji
  faketime glewlwyd prometheus caddy nginx pgbouncer busybox original-awk)
# What building the list app needs.
WEB_PACKAGES=(wasi-libc binaryen nodejs esbuild node-typescript node-react node-react-dom node-hash.js node-chart.js node-qrcode-generator terser zopfli)

say() { printf '\033[1m%s\033[0m %s\n' '──' "$*"; }
warn() { printf 'warning: %s\n' "$*" >&2; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }

# shellcheck source=scripts/machine.sh
. "$ROOT/scripts/machine.sh"
# shellcheck source=scripts/cache.sh
. "$ROOT/scripts/cache.sh"
# shellcheck source=scripts/host.sh
. "$ROOT/scripts/host.sh"

has_gnu_tools || die "this script needs GNU's coreutils, findutils, grep and sed first on the PATH. $IN_CONTAINERS"
LARDER_HOME="$(realpath -m "${LARDER_HOME:-$ROOT/.larder}")"

as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }

# Installs those of the given packages that are missing.
install_packages() {
  local missing=() package
  for package in "$@"; do
    # Node may have been installed without a Debian package.
    [ "$package" = nodejs ] && command -v node >/dev/null && continue
    dpkg-query -W -f='${Status}' "$package" 2>/dev/null | grep -q 'ok installed' || missing+=("$package")
  done
  [ ${#missing[@]} -eq 0 ] && return
  command -v apt-get >/dev/null || die "these packages are missing, and there is no apt-get to install them: ${missing[*]}"
  as_root env true || die "packages are missing, and this user cannot install them with sudo. As root, run: apt-get install ${missing[*]}"
  say "installing ${missing[*]}"
  # RUNLEVEL=1 keeps Debian from starting the installed servers: we start our own, on other ports.
  as_root apt-get update -qq
  as_root env DEBIAN_FRONTEND=noninteractive RUNLEVEL=1 apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
}

need_module_test_packages() { # [FURTHER-PACKAGE...]
  install_packages rsync "${BUILD_PACKAGES[@]}" "${RUN_PACKAGES[@]}" "${TEST_PACKAGES[@]}" "${WEB_PACKAGES[@]}" "$@"
}

need_test_packages() {
  need_browser_packages
  need_module_test_packages "${SYSTEM_TEST_PACKAGES[@]}"
}

need_test_python() {
  "$ROOT/scripts/install-python" "$TEST_PYTHON" Tests/requirements.txt --no-deps Tests/SocketServer/Clients/bundles.txt Tests/Browser/caldav.txt
}

need_test_tools() {
  need_test_packages
  need_test_python
  "$ROOT/scripts/install-python" .build/bull Tests/Scripts/bull-v6.txt
}

# Builds products in one call, which keeps all cores busy, and shows how far it is.
build() { # PRODUCT...
  local product
  for product in "$@"; do grep -qF "\"$product\"" "$ROOT/Package.swift" || die "Package.swift has no product $product"; done
  say "building the programs"
  LARDER_BUILD_ONLY="$*" "$ROOT/scripts/build-swift" programs release
}

# Builds what a deployment needs: the programs, by default all, and meanwhile the list app.
build_everything() { # [PROGRAM...]
  [ $# -gt 0 ] || set -- "${PROGRAMS[@]}"
  need_build_host
  install_packages rsync "${BUILD_PACKAGES[@]}" "${WEB_PACKAGES[@]}"
  say "building the list app for browsers"
  # A pipeline, because Ctrl-C would not reach a background job.
  { "$ROOT/scripts/build-webapp" >&2 || die "the list app could not be built"; } | build "$@"
}

# Ends the script unless these programs and the list app have been built.
need_built() { # PROGRAM...
  local program page
  for program in "$@"; do [ -x "$BIN/$program" ] || die "$BIN/$program is missing: scripts/build makes it"; done
  for page in webapp studio; do
    [ -e "$ROOT/.build/$page/index.html" ] || die "$ROOT/.build/$page is missing: scripts/build-webapp makes it"
  done
}

# Makes sure that LARDER_HOME is not a copy. A copy has the process ids, ports and passwords of the
# original: it would stop the original's processes, and write to its servers.
own_home() {
  local original
  mkdir -p "$LARDER_HOME"
  if [ ! -e "$LARDER_HOME/folder" ]; then
    echo "$LARDER_HOME" >"$LARDER_HOME/folder"
    # Another folder may get this name once this one was moved. Earlier versions wrote no number.
    [ -e "$LARDER_HOME/ports" ] || od -An -N8 -tx8 /dev/urandom >>"$LARDER_HOME/folder"
  fi
  original="$(sed -n 1p "$LARDER_HOME/folder")"
  [ "$original" = "$LARDER_HOME" ] || ! cmp -s "$original/folder" "$LARDER_HOME/folder" ||
    die "$LARDER_HOME is a copy of $original. Remove it (rm -r $LARDER_HOME), and this folder begins without data"
}

# Prints a TCP port on loopback on which nobody listens now, and which no name here has: its program
# may not listen yet. Homes that share the folder LARDER_PORT_CLAIMS get no port of one another.
free_port() { # [PREFERRED]
  local port
  for port in ${1:+"$1"} $(shuf -i "${LARDER_PORTS:-20000-29999}" -n 50); do
    ! grep -qsx "$port" "$LARDER_HOME"/ports/* || continue
    if ! (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null && claim_port "$port"; then echo "$port"; return; fi
  done
  die "no free port found"
}

# A claim is a link to the home's ports, and ends with them.
claim_port() ( # PORT
  [ -n "${LARDER_PORT_CLAIMS:-}" ] || exit 0
  mkdir -p "$LARDER_PORT_CLAIMS" && exec 8<"$LARDER_PORT_CLAIMS" && flock 8 &&
    [ ! -e "$LARDER_PORT_CLAIMS/$1" ] && ln -sfn "$LARDER_HOME/ports" "$LARDER_PORT_CLAIMS/$1"
)

# Prints the port that is remembered under a name. The first call chooses a free one.
port() { # NAME [PREFERRED]
  local file="$LARDER_HOME/ports/$1"
  mkdir -p "$LARDER_HOME/ports"
  [ -e "$file" ] || free_port "${2:-}" >"$file"
  cat "$file"
}

# Prints the secret that is remembered under a name. The first call draws it. Pass it on by the
# environment or a file, since a command's arguments show in the process list.
secret() { # NAME
  local file="$LARDER_HOME/secrets/$1"
  mkdir -p -m 700 "$LARDER_HOME/secrets"
  [ -s "$file" ] || (umask 077 && openssl rand -hex 24 >"$file.new" && mv "$file.new" "$file")
  cat "$file"
}

# Prints a process's id and start time (field 22 of proc(5)'s stat). The id alone is not enough,
# because the system uses ids again.
identity() { # PID
  local stat
  stat="$(cat "/proc/$1/stat" 2>/dev/null)" || return 1
  # shellcheck disable=SC2086
  set -- "$1" ${stat##*) }
  [ "$2" != Z ] || return 1 # a zombie: ended, but not yet waited for
  echo "$1 ${21}"
}

running() { # NAME
  local file="$LARDER_HOME/run/$1.pid"
  [ -s "$file" ] && [ "$(cat "$file")" = "$(identity "$(cut -d' ' -f1 "$file")")" ]
}

# Starts a program in the background under a name. Its output goes to logs/NAME.log, its identity to
# run/NAME.pid.
start() { # NAME COMMAND...
  local name="$1"; shift
  mkdir -p "$LARDER_HOME/run" "$LARDER_HOME/logs"
  running "$name" && return
  setsid "$@" >>"$LARDER_HOME/logs/$name.log" 2>&1 </dev/null &
  identity $! >"$LARDER_HOME/run/$name.pid" || true # fails if the program has already ended
}

stop() { # NAME [SIGNAL]
  local file="$LARDER_HOME/run/$1.pid" pid
  if running "$1"; then
    pid="$(cut -d' ' -f1 "$file")"
    kill "-${2:-TERM}" "$pid" 2>/dev/null || true
    for _ in $(seq 300); do running "$1" || break; sleep 0.1; done
    running "$1" && kill -KILL "$pid" 2>/dev/null
  fi
  rm -f "$file"
}

# Runs a command until it succeeds. Ends the script when that takes more than the given seconds.
await() { # SECONDS WHAT COMMAND...
  local seconds="$1" what="$2" deadline; shift 2
  deadline=$(($(date +%s) + seconds))
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$deadline" ] || die "$what is not ready after $seconds s; see $LARDER_HOME/logs"
    sleep 0.1
  done
}

# Postgres refuses to run as root. Root runs it as the user postgres, in a folder that this user can
# reach.
AS_POSTGRES=(env)
[ "$(id -u)" = 0 ] && AS_POSTGRES=(setpriv --reuid=postgres --regid=postgres --init-groups)

# Prints the folder of Postgres' programs: of the version that made a data folder, or else the newest.
postgres_bin() { # [DATA-FOLDER]
  local version server
  if [ -e "${1:-}/PG_VERSION" ]; then
    version="$(cat "$1/PG_VERSION")" server="/usr/lib/postgresql/$version/bin/postgres"
    [ -x "$server" ] || die "the data in $1 is of Postgres $version, which is not installed: see Shared/Manual/host/upgrading.md"
  else
    server="$(printf '%s\n' /usr/lib/postgresql/*/bin/postgres | sort -V | tail -n 1)"
    [ -x "$server" ] || die "there is no Postgres in /usr/lib/postgresql: apt-get install postgresql"
  fi
  dirname "$server"
}

postgres_folder() {
  if [ "$(id -u)" = 0 ]; then echo "/var/lib/larder/$(tr -d '\n' <"$LARDER_HOME/folder" | cksum | cut -d' ' -f1)"; else echo "$LARDER_HOME/postgres"; fi
}

# The programs and tools that have a user of their own in Redis. compose/servers/larder-redis-users says what
# each may do.
REDIS_USERS=(gateway ring-router storage-replica sync-batcher bridge operator bull streams)

start_redis() {
  mkdir -p "$LARDER_HOME/redis"
  # A Redis that answers without a password was started by a version that had none. Its services
  # have none either.
  running redis && redis-cli -e -p "$(port redis)" dbsize >/dev/null 2>&1 &&
    die "what runs is of an earlier version: scripts/down stops it (data stays), then scripts/up starts it anew"
  (
    local user name
    for user in "${REDIS_USERS[@]}"; do
      name="${user//-/_}"
      export "LARDER_REDIS_${name^^}_PASSWORD=$(secret "redis-$user")"
    done
    LARDER_REDIS_BIND=127.0.0.1 LARDER_REDIS_PORT="$(port redis)" LARDER_REDIS_FOLDER="$LARDER_HOME/redis" \
      start redis "$ROOT/compose/servers/larder-redis"
  )
  await 20 Redis redis_answers_or_ended
  running redis || die "Redis has ended: $(tail -n 1 "$LARDER_HOME/logs/redis.log"); see $LARDER_HOME/logs"
}

redis_answers_or_ended() { ! running redis || redis_answers; }

redis_answers() {
  running redis && REDISCLI_AUTH="$(secret redis-operator)" redis-cli -e -p "$(port redis)" --user operator ping
}

# Prints where a program finds Redis: ours, unless LARDER_REDIS_URL names another.
redis_url() { # USER
  echo "${LARDER_REDIS_URL:-redis://$1:$(secret "redis-$1")@127.0.0.1:$(port redis)}"
}

start_postgres() {
  local folder bin
  folder="$(postgres_folder)"
  bin="$(postgres_bin "$folder")"
  if [ ! -e "$folder/PG_VERSION" ]; then
    # A start that is cut short must not leave half a database: the folder gets its name at the end.
    rm -rf "$folder" "$folder.new"
    mkdir -p "$folder.new"
    [ "$(id -u)" = 0 ] && chown postgres:postgres "$folder.new"
    (cd / && "${AS_POSTGRES[@]}" "$bin/initdb" -D "$folder.new" -U larder --auth=trust --data-checksums -E UTF8 --locale=C.UTF-8 >/dev/null)
    mv "$folder.new" "$folder"
  fi
  mkdir -p "$LARDER_HOME/logs" "$LARDER_HOME/run"
  # A Postgres that was started by a version without passwords stays open to all until it ends.
  running postgres && [ ! -s "$LARDER_HOME/secrets/postgres" ] &&
    die "what runs is of an earlier version: scripts/down stops it (data stays), then scripts/up starts it anew"
  if ! running postgres; then
    "$ROOT/compose/servers/unlock-postgres" "$folder"
    [ -s "$LARDER_HOME/secrets/postgres" ] || protect_postgres "$folder"
    (cd / && start postgres "${AS_POSTGRES[@]}" "$bin/postgres" -D "$folder" -c listen_addresses=127.0.0.1 \
      -c port="$(port postgres)" -c unix_socket_directories='' -c max_connections=200 -c shared_buffers=128MB)
  fi
  await 30 Postgres postgres_answers
  ask_postgres "select 1 from pg_database where datname = 'larder'" | grep -q 1 || ask_postgres 'create database larder'
}

# Gives the Postgres of a data folder a password, and requires it from now on. The folder may come
# from a version without passwords.
protect_postgres() { # FOLDER
  local password
  password="$(secret postgres.next)"
  (cd / && echo "alter role larder password '$password'" | "${AS_POSTGRES[@]}" "$(postgres_bin "$1")/postgres" --single -D "$1" postgres) \
    >>"$LARDER_HOME/logs/postgres.log" 2>&1
  echo 'host all all 127.0.0.1/32 scram-sha-256' >"$1/pg_hba.conf"
  mv "$LARDER_HOME/secrets/postgres.next" "$LARDER_HOME/secrets/postgres"
}

postgres_answers() { running postgres && ask_postgres 'select 1'; }

ask_postgres() { # SQL [DATABASE]
  PGPASSWORD="$(secret postgres)" psql -h 127.0.0.1 -p "$(port postgres)" -U larder -qtAc "$1" "${2:-postgres}"
}

postgres_url() { # DATABASE
  echo "postgresql://larder:$(secret postgres)@127.0.0.1:$(port postgres)/$1"
}

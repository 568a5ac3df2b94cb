# The members and the sentinels of a Redis under Sentinel. To be sourced by larder-redis-group.
#
# Sentinel alone decides who is the primary. It keeps that, with its epochs, in its configuration file,
# and has each member keep its role in its own. A start takes this state from the file and writes all
# else anew, so that passwords and addresses can change.
# shellcheck shell=sh disable=SC2154 # larder-redis-group sets the variables

# Without room, a replica would fail at once, and ask the primary for another copy at each start.
await_room() { # FOLDER
    has_room() { [ "$(df -Pk "$1" | awk 'END { print $4 }')" -ge $((32 * 1024)) ]; }
    has_room "$1" || echo "The disk of $1 is full. Waiting for room." >&2
    trap 'exit 0' INT TERM
    until has_room "$1"; do sleep 1; done
}

# For a server without a file: prints the epoch and the primary of the group that it joins. If nobody
# answers, the group is new, and begins with its first member.
group_to_join() {
    for server in ${LARDER_REDIS_SENTINELS:?}; do
        ask "$server" sentinel master larder |
            awk 'NR % 2 { key = $0; next } { told[key] = $0 } END { if (told["ip"]) print told["config-epoch"], told["ip"] ":" told["port"] }'
    done | sort -rn | grep -m 1 . && return
    # If no sentinel answers, the members may still know.
    for server in $nodes; do
        told="$(ask "$server" role | head -n 3 | paste -sd:)"
        case $told in
            master:*) echo "0 $server" && return ;;
            slave:*) echo "0 ${told#*:}" && return ;;
        esac
    done
    echo "0 ${nodes%% *}"
}

# Prints a stored member with the port that it has now. One that has left stays, and Sentinel replaces it.
present_name() { # MEMBER
    case " $nodes " in *" $1 "*) echo "$1" && return ;; esac
    for server in $nodes; do
        [ "$(host "$server")" != "$(host "$1")" ] || { echo "$server" && return; }
    done
    echo "$1"
}

# Sentinel never promotes a replica that lost its primary long before Sentinel did, so a group can be left
# without a candidate. Larder needs none of the data, and a replica that has just started counts as one.
restart_when_stale() {
    while sleep 5; do
        ask "$self" info replication | awk -F: -v most=$((silence * 8 / 1000)) '{ told[$1] = $2 + 0 }
            END { exit !(told["master_link_down_since_seconds"] > most && !told["master_sync_in_progress"]) }' || continue
        echo "This replica has long been without its primary. It restarts, so that it can be promoted." >&2
        kill $$
    done
}

member() {
    folder="${LARDER_REDIS_FOLDER:-/var/lib/larder/redis}"
    export LARDER_REDIS_CONFIGURATION="$folder/member.conf"
    await_room "$folder"
    # Every whole file has this directive, which Valkey rewrites under a name of its own.
    if grep -qsE '^(master|primary)user ' "$LARDER_REDIS_CONFIGURATION"; then
        leader="$(awk '$1 == "replicaof" { print $2 ":" $3 }' "$LARDER_REDIS_CONFIGURATION")"
    else
        leader="$(group_to_join | cut -d' ' -f2)"
    fi
    leader="$(present_name "${leader:-$self}")"
    # Only a container's first process is sure to be started again.
    if [ $$ = 1 ]; then restart_when_stale & fi
    # A replica whose disk fills up keeps following, instead of asking for one copy after the other.
    serve "replica-announce-ip $(host "$self")
repl-diskless-load swapdb
replica-ignore-disk-write-errors yes
$([ "$leader" = "$self" ] || echo "replicaof $(host "$leader") $(port "$leader")")"
}

sentinel_id() { echo "$1" | sha1sum | cut -c1-40; } # SENTINEL

# Clients may ask a sentinel where the servers are. It knows the other sentinels from its start, and so
# never takes itself for a majority.
sentinel_settings() { # PRIMARY
    login=nopass
    [ -z "${LARDER_REDIS_SENTINEL_PASSWORD:-}" ] || login="$(quoted ">$LARDER_REDIS_SENTINEL_PASSWORD")"
    majority=$(($(echo "${LARDER_REDIS_SENTINELS:?}" | wc -w) / 2 + 1))
    cat <<CONFIGURATION
protected-mode no
bind ${LARDER_REDIS_BIND:-0.0.0.0}
port $(port "$self")
$tls
user default on $login -@all +ping +sentinel|master +sentinel|get-master-addr-by-name +sentinel|replicas +sentinel|ckquorum
user peer on $(quoted ">$password") &* +@all
sentinel myid $(sentinel_id "$self")
sentinel sentinel-user peer
sentinel sentinel-pass $(quoted "$password")
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip $(host "$self")
sentinel monitor larder $(host "$1") $(port "$1") ${LARDER_REDIS_QUORUM:-$majority}
sentinel auth-user larder peer
sentinel auth-pass larder $(quoted "$password")
sentinel down-after-milliseconds larder $silence
sentinel failover-timeout larder $((silence + 1000))
CONFIGURATION
    for server in $nodes; do
        [ "$server" = "$1" ] || echo "sentinel known-replica larder $(host "$server") $(port "$server")"
    done
    for server in $LARDER_REDIS_SENTINELS; do
        [ "$server" = "$self" ] || echo "sentinel known-sentinel larder $(host "$server") $(port "$server") $(sentinel_id "$server")"
    done
}

# By default a sentinel does nothing for 30 s after it has stood still, keeps a dead connection for 15 s,
# and takes 20 s to give up a primary that has become a replica. No file can set these.
shorten_timers() {
    insist ask "$self" sentinel debug tilt-period 3000 min-link-reconnect-period 3000 info-period 2000 publish-period 1000
}

sentinel() {
    folder="${LARDER_REDIS_FOLDER:-/tmp}"
    file="$folder/sentinel.conf"
    await_room "$folder"
    if grep -qs '^sentinel monitor larder ' "$file"; then
        leader="$(awk '/^sentinel monitor larder / { print $4 ":" $5 }' "$file")"
        epochs="$(sed -nE '/^sentinel (config|leader|current)-epoch /p' "$file")"
    else
        group="$(group_to_join)"
        leader="${group#* }"
        epochs="sentinel config-epoch larder ${group% *}"
    fi
    umask 077
    sentinel_settings "$(present_name "$leader")" >"$file.new"
    echo "$epochs" >>"$file.new"
    sync "$file.new"
    mv "$file.new" "$file"
    shorten_timers &
    # A sentinel stands still while it looks up the name of a container that is gone.
    RES_OPTIONS='timeout:1 attempts:1' exec redis-server "$file" --sentinel
}

# What every Redis server has. It is a file of its own, because podman-compose reads a file again for
# each service that extends one in it. With compose.yaml, that would make every command five times as slow.
x-redis-server: &redis-server
  # As x-safe in compose.yaml.
  restart: always
  pull_policy: ${LARDER_PULL:-never}
  logging:
    driver: ${LARDER_LOG_DRIVER:-json-file}
    options: {max-size: 10m, max-file: "3"}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["${LARDER_SECURITY_OPT:-no-new-privileges}"]
  image: ${LARDER_IMAGE:-localhost/larder}-servers:${LARDER_SERVERS_VERSION:-latest}
  command: with-passwords redis larder-redis
  user: redis
  environment:
    LARDER_REDIS_MEMORY: ${LARDER_REDIS_MEMORY:-512mb}
    LARDER_REDIS_SAVE_HOURS: ${LARDER_REDIS_SAVE_HOURS:-0}
    LARDER_REDIS_GATEWAY_PASSWORD: ${LARDER_REDIS_GATEWAY_PASSWORD:-}
    LARDER_REDIS_RING_ROUTER_PASSWORD: ${LARDER_REDIS_RING_ROUTER_PASSWORD:-}
    LARDER_REDIS_STORAGE_REPLICA_PASSWORD: ${LARDER_REDIS_STORAGE_REPLICA_PASSWORD:-}
    LARDER_REDIS_SYNC_BATCHER_PASSWORD: ${LARDER_REDIS_SYNC_BATCHER_PASSWORD:-}
    LARDER_REDIS_BRIDGE_PASSWORD: ${LARDER_REDIS_BRIDGE_PASSWORD:-}
    LARDER_REDIS_OPERATOR_PASSWORD: ${LARDER_REDIS_OPERATOR_PASSWORD:-}
    LARDER_REDIS_BULL_PASSWORD: ${LARDER_REDIS_BULL_PASSWORD:-}
    LARDER_REDIS_STREAMS_PASSWORD: ${LARDER_REDIS_STREAMS_PASSWORD:-}
    LARDER_REDIS_FORMER_PASSWORDS: ${LARDER_REDIS_FORMER_PASSWORDS:-}
  stop_grace_period: 30s
  tmpfs: [/tmp]
  volumes: ["secrets:/var/lib/larder/secrets"]
  healthcheck:
    interval: ${LARDER_HEALTH_INTERVAL:-30s}
    timeout: 3s
    start_period: 5m
    test: REDISCLI_AUTH=$$(with-passwords redis printenv LARDER_REDIS_OPERATOR_PASSWORD) redis-cli --user operator ping | grep -q PONG

services:
  redis-server: *redis-server

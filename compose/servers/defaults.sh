# Of `NAME: ${NAME:-default}` in compose.yaml, podman-compose 1.3 passes on the whole text if NAME is
# not set. This gives such variables their defaults. To be sourced in a container, not run.
# shellcheck shell=sh
# shellcheck disable=SC2016 # it is that text
for name in $(env | sed -n 's/^\(LARDER_[A-Z0-9_]*\)=\${\1:\{0,1\}-.*}$/\1/p'); do
    text="$(printenv "$name")" text="${text#*-}"
    export "$name=${text%\}}"
done

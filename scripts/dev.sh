#!/bin/sh
# Runs the server from the source on loopback, and restarts it after each edit: sh scripts/dev.sh [--inspect] [FLAG...]
inspect=
if [ "${1-}" = --inspect ]; then
  inspect=$1
  shift
fi
# Tocsin rejects a repeated flag, so any flag replaces all of these.
[ $# -gt 0 ] || set -- --config.file=config/tocsin.yml --web.listen-address=127.0.0.1:9093 --cluster.listen-address= \
  --no-web.cors-wildcard
exec node ${inspect:+"$inspect"} --watch --enable-source-maps --import ./scripts/with-decorators.ts src/main.ts "$@"

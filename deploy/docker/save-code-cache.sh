#!/bin/sh
# Starts the server once, so that it saves its code cache. In a container, it cannot write to its installation.
set -e
dist=$(dirname "$0")
storage=$(mktemp -d)
trap 'rm -rf "$storage"' EXIT

timeout 300 "$dist/tocsin" --config.file="$dist/../tocsin.yml" --storage.path="$storage" \
  --web.listen-address=127.0.0.1:0 --cluster.listen-address= --log.level=error &
until ls "$dist"/.compile-cache/server-* >/dev/null 2>&1; do
  # Fails if the server has ended.
  kill -0 $!
  sleep 1
done
kill $!
wait
chmod -R a+rX "$dist/.compile-cache"

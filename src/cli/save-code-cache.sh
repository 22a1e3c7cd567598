#!/bin/sh
# Starts a temporary server, which saves the code cache in this installation. Run it as the installation's owner, for
# servers that cannot write there, as in a container or under systemd.
set -e
dist=$(dirname "$(readlink -f "$0")")
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# NODE_OPTIONS could set V8 flags, and a server with other flags would reject the cache.
unset NODE_OPTIONS NODE_COMPILE_CACHE NODE_DISABLE_COMPILE_CACHE
rm -rf "$dist/.compile-cache"
mkdir "$dist/.compile-cache"

echo '{ route: { receiver: none }, receivers: [{ name: none }] }' >"$scratch/tocsin.yml"
timeout 300 "$dist/tocsin" --config.file="$scratch/tocsin.yml" --storage.path="$scratch" \
  --web.listen-address=127.0.0.1:0 --cluster.listen-address= --log.level=error &
until ls "$dist"/.compile-cache/server-* >/dev/null 2>&1; do
  # Fails if the server has exited.
  kill -0 $!
  sleep 1
done
kill $!
wait
chmod -R a+rX "$dist/.compile-cache"

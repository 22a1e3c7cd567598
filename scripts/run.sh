#!/bin/sh
# Prepares the checkout for an npm script, then runs its command: installs the dependencies if they are missing and, with
# --build, rebuilds dist/ if it is stale. A shell script, because `exec` hands signals to the command.
#
# Usage: sh scripts/run.sh [--build] COMMAND [ARG...]
set -e

node scripts/ensure-installed.js
# The installation may have put the pinned Node first on PATH.
hash -r

if [ "$1" = --build ]; then
  shift
  node scripts/build-if-stale.ts
fi
exec "$@"

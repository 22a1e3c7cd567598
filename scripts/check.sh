#!/bin/sh
# Runs the static checks, or only the named ones: npm run check -- [CHECK...]
set -e

cache=node_modules/.cache
all='node format lint types imports unused'

# shellcheck disable=SC2086
[ $# -gt 0 ] || set -- $all
for check in "$@"; do
  case $check in
    node) node scripts/check-node.js ;;
    format) prettier --check --cache --log-level warn . ;;
    lint) oxlint ;;
    types)
      for project in . src/web test/web scripts/*/page; do
        tsc -p "$project" --incremental --tsBuildInfoFile "$cache/tsc/$project/tsconfig.tsbuildinfo"
      done
      ;;
    imports) depcruise --config .dependency-cruiser.cjs --output-type err src ;;
    unused) knip ;;
    *)
      echo "invalid check \"$check\": expected one of $all" >&2
      exit 2
      ;;
  esac
done

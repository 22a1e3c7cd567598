#!/bin/sh
# Builds an image for each tarball in DIRECTORY, and pushes them as one multi-architecture image. DESTINATION is in
# buildah's syntax: docker://REGISTRY/NAME:TAG or dir:PATH. Another architecture needs QEMU in binfmt_misc.
#
# Usage: sh scripts/release/push-image.sh DIRECTORY DESTINATION
set -eu
[ $# -eq 2 ] || { echo "usage: $0 DIRECTORY DESTINATION" >&2 && exit 2; }
directory=$1
destination=$2

(cd "$directory" && sha256sum --check --quiet sha256sums.txt)

list=localhost/tocsin-release-$$
buildah manifest create "$list" >/dev/null
trap 'buildah manifest rm "$list" >/dev/null' EXIT

for tarball in "$directory"/tocsin-*.linux-*.tar.gz; do
  architecture=${tarball##*.linux-}
  # The OCI format has no HEALTHCHECK.
  buildah build --format=docker --platform="linux/${architecture%.tar.gz}" --manifest="$list" \
    ${TOCSIN_SOURCE_URL:+"--label=org.opencontainers.image.source=$TOCSIN_SOURCE_URL"} "$directory"
done
buildah manifest push --all --format=v2s2 "$list" "$destination"

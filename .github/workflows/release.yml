# Publishes a version tag. CONTRIBUTING.md has the procedure and the repository variables.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

env:
  TOCSIN_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}
  TOCSIN_MAINTAINER: ${{ vars.TOCSIN_MAINTAINER }}
  IMAGE_REGISTRY: ${{ vars.IMAGE_REGISTRY }}

jobs:
  packages:
    runs-on: ubuntu-26.04
    timeout-minutes: 20
    # The image in which CI tests the packages. They include its libatomic.
    container: node:26-bookworm
    outputs:
      image: ${{ steps.tag.outputs.image }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update -qq && apt-get install -y -qq libatomic1
      - run: npm ci --no-audit --no-fund
      - id: tag
        run: node_modules/.bin/node scripts/release/check-tag.ts "$GITHUB_REF_NAME" notes.md >>"$GITHUB_OUTPUT"
      - run: npm run release
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            release/
            notes.md

  ci:
    # A wrong tag or a missing variable fails before the long run.
    needs: packages
    uses: ./.github/workflows/ci.yml

  extended:
    needs: packages
    uses: ./.github/workflows/ci.yml
    with:
      groups: '["extended"]'
      timeout-minutes: 150

  # Each run takes 600 seeds that no earlier run has used.
  comparison:
    needs: packages
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # The previous release runs from the history.
          fetch-depth: 0
          persist-credentials: false
      - run: npm run simulate -- --compare previous --with stories --seed $((20000000 + 600 * GITHUB_RUN_NUMBER)) --runs 600
      - run: npm run simulate -- --compare previous --with stories --seed $((40000001 + 2000 * GITHUB_RUN_NUMBER)) --step 2 --runs 1000 --max-failures 32

  # Only the jobs below can write, and they run no code of npm dependencies.
  image:
    needs: [packages, ci, extended, comparison]
    runs-on: ubuntu-26.04
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: release
      # The emulator must be statically linked to run inside the image. On Ubuntu 24.04, this package's is not.
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq buildah qemu-user-binfmt
      - run: printf %s "$TOKEN" | buildah login --username="$ACCOUNT" --password-stdin "$IMAGE_REGISTRY"
        env:
          ACCOUNT: ${{ vars.REGISTRY_USER || github.actor }}
          TOKEN: ${{ secrets.REGISTRY_TOKEN || github.token }}
      - run: sh scripts/release/push-image.sh release "docker://$IMAGE"
        env:
          IMAGE: ${{ needs.packages.outputs.image }}

  publish:
    # Last, because the notes name the image.
    needs: image
    runs-on: ubuntu-26.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title="${GITHUB_REF_NAME#v}" --notes-file=notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

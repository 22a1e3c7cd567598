name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      groups:
        description: A JSON list of groups of .ci/run. Defaults to those that every change runs.
        type: string
      timeout-minutes:
        type: number

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.group }}
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(inputs.groups || '["checks", "unit", "integration", "compatibility", "simulation", "external", "web", "release"]') }}
    runs-on: ubuntu-26.04
    timeout-minutes: ${{ inputs.timeout-minutes || 30 }}
    container:
      # .ci/run installs Debian packages. The release and network tests need chroots and namespaces.
      image: node:26-bookworm
      # With cgroup v2, a container's own cgroup cannot have children with limits.
      options: --privileged --init ${{ matrix.group == 'overload' && '--cgroupns=host' || '' }}
    steps:
      - uses: actions/checkout@v7
        with:
          # These groups take earlier releases from the history.
          fetch-depth: ${{ !contains(fromJSON('["compatibility", "simulation", "extended", "upgrade"]'), matrix.group) && 1 || 0 }}
      - uses: mamba-org/setup-micromamba@v3
        if: contains(fromJSON('["checks", "extended"]'), matrix.group)
        with:
          init-shell: none
      # The build reads the revision from Git, and the checkout belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.group }}

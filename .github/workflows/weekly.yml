name: Weekly

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    uses: ./.github/workflows/ci.yml
    with:
      groups: '["extended", "network", "load-balancer", "upgrade", "real-network", "soak", "scale", "overload", "endurance-month", "endurance-year", "synapse", "real-time", "future"]'
      timeout-minutes: 150

  # Not in the container of ci.yml, because it needs the runner's Docker, kind and kubectl.
  kubernetes:
    runs-on: ubuntu-26.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: .ci/run kubernetes

  # Each run takes 2,000 seeds that no earlier run has used.
  simulation:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { offset: 0, flags: '' }
          - { offset: 500, flags: '' }
          - { offset: 1000, flags: --database }
          - { offset: 1500, flags: --database }
    runs-on: ubuntu-26.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # The previous release runs from the history.
          fetch-depth: 0
      - run: npm run simulate -- --compare previous --seed $((100000 + 2000 * GITHUB_RUN_NUMBER + ${{ matrix.offset }})) --runs 500 ${{ matrix.flags }}

  # Each run takes 1,000 odd seeds, which have at most one fault, that no earlier run has used. See test/simulation/README.md.
  gate:
    runs-on: ubuntu-26.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: npm run simulate -- --compare previous --with stories --seed $((30000001 + 2000 * GITHUB_RUN_NUMBER)) --step 2 --runs 1000 --max-failures 32

  # Each run takes 80 fixed seeds, and 600 that no earlier run has used.
  comparison:
    runs-on: ubuntu-26.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # The previous release runs from the history.
          fetch-depth: 0
          persist-credentials: false
      - run: npm run simulate -- --compare previous --with stories --step 2 --runs 80
      - run: npm run simulate -- --compare previous --with stories --seed $((10000000 + 600 * GITHUB_RUN_NUMBER)) --runs 600

  stories:
    runs-on: ubuntu-26.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: npm run simulate -- --stories .

  node-update:
    runs-on: ubuntu-26.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - run: node scripts/release/check-node-update.js

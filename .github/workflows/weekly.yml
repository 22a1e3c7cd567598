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
      groups: '["network", "load-balancer", "upgrade", "real-network", "soak", "synapse"]'
      timeout-minutes: 150

  node-update:
    runs-on: ubuntu-26.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - run: node scripts/release/check-node-update.js

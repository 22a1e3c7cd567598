name: Long suites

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
      groups: '["network", "load-balancer", "real-network", "soak", "synapse"]'
      timeout-minutes: 150

name: Nightly

on:
  schedule:
    - cron: '23 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    # The tests install Debian's LXD and start real clusters, which requires root.
    container:
      image: node:24-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      # Git and npm expect the checkout to belong to the current user.
      - run: chown --recursive root .
      - run: npm run test:full

  simulate:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: node:24-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Git and npm expect the checkout to belong to the current user.
      - run: chown --recursive root .
      # Each run has its own 200 seeds, and a rerun repeats them.
      - run: npm run simulate -- --brief --allow 25 --seeds "${GITHUB_RUN_NUMBER}0001..${GITHUB_RUN_NUMBER}0200"

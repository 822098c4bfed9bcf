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
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: [unit, system, specs-1, specs-2]
    # Installing Debian's LXD and starting real clusters require root.
    container:
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      # Git and npm expect the checkout to belong to the current user.
      - run: chown --recursive root .
      - run: npm ci
      - run: npm run test:install -- --full
      - run: npm run test:full:${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: browser-traces-${{ matrix.part }}
          path: test-results/
          if-no-files-found: ignore

  simulate:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: node:26-bookworm
    strategy:
      fail-fast: false
      matrix:
        # `allow` is the percentage of runs without a gateway that may fail, `gateway` the number of runs with one that
        # may fail, and `harmful` the number that may be harmful if they are known failures. See "Measured rates" in
        # e2e/simulation/README.md.
        include:
          - { profile: main, allow: 17, gateway: 18, harmful: 5 }
          - { profile: clock, allow: 32, gateway: 22, harmful: 6 }
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Git and npm expect the checkout to belong to the current user.
      - run: chown --recursive root .
      - run: npm ci
      # Each run has its own 200 seeds, and a rerun repeats them.
      - run: npm run simulate -- --brief --profile ${{ matrix.profile }} --allow ${{ matrix.allow }} --gateway ${{ matrix.gateway }} --harmful ${{ matrix.harmful }} --seeds "${GITHUB_RUN_NUMBER}0001..${GITHUB_RUN_NUMBER}0200"

  bench:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: node:26-bookworm
      options: --init --privileged
    strategy:
      fail-fast: false
      matrix:
        benchmark: [all, month]
    steps:
      # The benchmarks build the previous release from the history.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      # Git and npm expect the checkout to belong to the current user.
      - run: chown --recursive root .
      - run: apt-get update && apt-get install --yes --no-install-recommends chromium iproute2
      - run: npm run build
      - run: node bench/${{ matrix.benchmark }}.ts

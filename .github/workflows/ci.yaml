name: CI

on:
  push:
    # For a tag, the release workflow calls this one.
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # Installing Debian's LXD and starting real clusters require root.
    container:
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Git and npm expect the checkout to belong to the current user.
      - run: chown --recursive root .
      - run: bash .ci/run
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: browser-traces
          path: test-results/
          if-no-files-found: ignore

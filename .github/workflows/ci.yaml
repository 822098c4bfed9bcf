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
    # The tests install Debian's LXD and start real clusters, which requires root.
    container:
      image: node:24-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Git and npm expect the checkout to belong to the current user.
      - run: chown --recursive root .
      - run: bash .ci/run

# Both tiers of tests, and the advisories against our dependencies, which appear without any change here.
name: Scheduled

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

env:
  DEBIAN_FRONTEND: noninteractive

jobs:
  both-tiers:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      # Debian, because scripts/set-up installs Debian's packages.
      image: rust:1.100-bookworm
      # Without privileges, the tests that need network namespaces or disks of their own would be skipped.
      options: --init --shm-size 1g --privileged
    env:
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The workspace belongs to the runner's user, and the container runs as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Debian 12's Node.js is too old for Playwright.
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: rustup component add clippy rustfmt
      - run: apt-get update && apt-get install --yes --no-install-recommends iproute2
      - run: make test-all

  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # It installs the version of cargo-deny that `make lint` uses.
      - run: scripts/set-up lint
      - run: ~/.cache/livedrop/tools/bin/cargo-deny --locked check advisories

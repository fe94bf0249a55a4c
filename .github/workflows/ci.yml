# What every change must pass: `make test` and `make lint`.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  DEBIAN_FRONTEND: noninteractive

jobs:
  first-tier:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      # Debian, because scripts/set-up installs Debian's packages.
      image: rust:1.100-bookworm
      # Tests kill processes, whose children an init process must reap.
      options: --init --shm-size 1g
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
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/livedrop/target
            ~/.cache/livedrop/tools
          key: rust-1.100-${{ hashFiles('Cargo.lock', 'Cargo.toml', '.cargo/config.toml', 'tests/tools/**') }}
          restore-keys: rust-1.100-
      - run: bash .ci/run

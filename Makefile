# make demo   a three-node shop on this machine
# make check  formatting, clippy and the quick tests
# make test   everything that a change must pass
# make help   the rest
SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help
.PHONY: help set-up build profile dist dist-test harness bin demo demo-build screenshots package check format clippy lint test countries proto scenarios jepsen simulation simulation-build simulation-test decoders ledger injected-bugs bench bench-peers

# Absolute, so that the other workspaces (bench, simulation) share what is compiled.
export CARGO_TARGET_DIR ?= $(CURDIR)/target
bin := $(CARGO_TARGET_DIR)/release
dev := $(CARGO_TARGET_DIR)/debug
dist := $(CARGO_TARGET_DIR)/dist
binaries := --locked --package livedrop-node --package livedrop-client --bins
# What `make bin` prints: the folder of the build that was asked for last.
last := $(CARGO_TARGET_DIR)/last
remember = ln -sfn $(1) $(last)

help: ## what there is
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 16

set-up: ## installs what a build needs and the machine lacks (libclang, by apt)
	@scripts/set-up build

build: set-up ## livedropd and livedropctl, in the target folder
	@cargo build --release $(binaries)
	@$(call remember,$(bin))
	@echo "built $(bin)/livedropd and $(bin)/livedropctl"

profile: set-up ## measures a run of purchases, for all later `make dist`; takes LLVM's llvm-profdata
	@CARGO_TARGET_DIR=$(CARGO_TARGET_DIR) scripts/profile $(profiles)

# The newest one, if there is any.
profiles := $(CARGO_TARGET_DIR)/profile
measured = $(lastword $(sort $(wildcard $(profiles)/*.profdata)))
by-profile = $(and $(measured),--config 'target."cfg(all())".rustflags=["-Cprofile-use=$(measured)"]')

dist: set-up ## the same for packages: each program optimised as a whole, which takes some minutes more
	@cargo $(by-profile) build --profile dist $(binaries)
	@echo "built $(dist)/livedropd and $(dist)/livedropctl"

dist-test: dist ## the tests that start real nodes, with the binaries for packages
	@LIVEDROPD=$(dist)/livedropd LIVEDROPCTL=$(dist)/livedropctl cargo nextest run -E 'binary(cluster) or binary(campaign)'

harness: set-up
	@cargo build --release --locked --workspace --bins

bin: ## prints the folder of the binaries, for PATH
	@readlink $(last) || echo $(bin)

demo-build: set-up
	@cargo build $(binaries)
	@$(call remember,$(dev))

demo: demo-build ## three nodes with a seeded shop on 8081, 8082, 8083; DEMO="--empty --dir DIR" passes flags on
	@exec $(dev)/livedropd demo $(DEMO)

screenshots: demo-build ## retakes the README's screenshots from a new demo; installs Chromium if it is missing
	@scripts/set-up browser
	@scripts/screenshots $(dev)/livedropd

package: dist ## a Debian package of the binaries; TO=DIR says where to
	@scripts/set-up package
	@cluster-config/debian/build $(dist) $(or $(TO),$(bin))

check: format clippy ## formatting, clippy and the tests that start no cluster
	@cargo nextest run --locked --profile quick

format:
	@cargo fmt --all --check

clippy: set-up
	@cargo clippy --workspace --all-targets --locked -- --deny warnings

lint: set-up ## the rules for dependencies, scripts, stylesheets, and files for containers
	@scripts/lint

# It lists the missing system packages and, on a terminal, asks before it installs them. Tools are installed while the
# tests compile. A test whose tool is missing is counted as ignored, with the reason. With CI=true that fails the run if the
# tool could have been installed; with REQUIRE_ALL=1 every skipped test does.
test: ## everything that a change must pass
	@scripts/test

countries: ## the tables of countries and address formats, after an update of scripts/countries or tests/tools/addresses
	@scripts/set-up countries
	@node scripts/countries/generate.mjs
	@node scripts/countries/addresses.mjs

proto: ## the Rust code of the peer protocol from proto/proto/*.proto, after a change there
	@cp Cargo.lock proto/generate/Cargo.lock
	@cd proto && cargo run --quiet --manifest-path generate/Cargo.toml

# What every run of the tests below appends its result to. A + marks a commit with further changes.
ledger := $(CARGO_TARGET_DIR)/LEDGER.jsonl
now = --commit $$(git describe --always --exclude '*' --abbrev=10 --dirty=+) --when $$(date -u +%FT%TZ)

scenarios: harness ## the long versions of the cluster tests, with their figures; SCENARIO="--help" lists them
	@exec $(bin)/scenarios --ledger $(ledger) $(SCENARIO)

jepsen: harness ## torments clusters in every way there is, and checks every answer; JEPSEN="--help" says how
	@exec $(bin)/jepsen --folder $(CARGO_TARGET_DIR)/jepsen --ledger $(ledger) $(JEPSEN)

# The simulation has a workspace of its own, with the versions and the profiles of this one: it replaces RocksDB and is
# never released.
simulate = cp Cargo.lock jepsen-tests/simulation/Cargo.lock && mkdir -p $(CARGO_TARGET_DIR) && \
	sed -n '/^\[profile/,$$p' Cargo.toml >$(CARGO_TARGET_DIR)/profile.toml && cd jepsen-tests/simulation && \
	cargo --config $(CARGO_TARGET_DIR)/profile.toml $(or $(1),run) --profile $(simulation-profile) --quiet
simulation-profile = release
simulation-build simulation-test: simulation-profile = dev
SEEDS ?= 500

simulation: set-up ## whole clusters in one thread, each from one seed; goes on where it stopped, SEEDS=500 further ones
	@$(call simulate) -- many --seeds $(SEEDS) --jobs $$(nproc) --ledger $(ledger) $(now)

simulation-build: set-up
	@$(call simulate,build)

# The seeds that have found bugs, and new ones each time.
simulation-test: simulation-build
	@$(call simulate) -- regressions
	@$(call simulate) -- many --from $$((RANDOM * 32768 + RANDOM + 1000000)) --seeds 100 --jobs $$(nproc)
	@$(call simulate) -- decoders --cases 10000 --seed $$RANDOM

decoders: set-up ## whatever reads bytes from outside, given bytes that are nearly right; CASES=1000000 for each
	@$(call simulate) -- decoders --cases $(or $(CASES),1000000) --seed $$RANDOM --ledger $(ledger) $(now)

ledger: harness ## prints the results of all runs of scenarios, jepsen, simulation and decoders, as tables
	@$(bin)/ledger $(ledger)

injected-bugs: set-up ## injects bugs into the simulation, and prints which invariant detects each
	@$(call simulate) --features fault-injection -- injected-bugs

# What measures has a workspace of its own, with the drivers of other stores: nothing of it is released.
measure = cd bench && cargo run --profile $(2) --quiet --locked -- $(1) \
	--bin $(CARGO_TARGET_DIR)/$(2) --to $(CARGO_TARGET_DIR)/bench --commit $$(git describe --always --dirty) --when $$(date -u +%FT%TZ)

bench: build ## every workload on a new cluster, in three rounds: a table, JSON and a plot; BENCH="--help" says how
	@$(call measure,workloads,release) $(BENCH)

# What is missing is found before minutes of compiling.
bench-peers: ## purchases beside the same shop on Postgres, Redis and etcd: rate, processor time, latency; PEERS="--help" says how
	@scripts/set-up peers
	@$(MAKE) --no-print-directory dist
	@$(call measure,peers,dist) $(PEERS)

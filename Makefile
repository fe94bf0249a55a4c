# make demo      a three-node shop on this machine
# make check     formatting, clippy and the quick tests
# make test      the first tier of tests
# make lint      the linters; a change must pass both
# make test-all  both tiers of tests; a release must pass them
# make help      the rest
SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help
.PHONY: help linux set-up build profile dist dist-test harness bin demo demo-build screenshots package release container-test archive-test go-live-test recipes-test check format clippy simulation-clippy other-workspaces lint test test-all countries proto scenarios jepsen simulation simulation-build simulation-test decoders random-test ledger injected-bugs bench bench-growth bench-peers instructions

# Absolute, so that the other workspaces (bench, simulation) share what is compiled.
export CARGO_TARGET_DIR ?= $(CURDIR)/target
bin := $(CARGO_TARGET_DIR)/release
dev := $(CARGO_TARGET_DIR)/debug
dist := $(CARGO_TARGET_DIR)/dist
binaries := --locked --package livedrop-node --package livedrop-client --bins
# What `make bin` prints: the folder of the build that was asked for last.
last := $(CARGO_TARGET_DIR)/last
remember = ln -sfn $(1) $(last)
# Tells .ci/run, in any checkout on this machine, where the dependencies are compiled already, and by which script.
compiled := $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/livedrop/compiled
share-dependencies = { mkdir -p "$(compiled)" && ln -sfn "$(dev)" "$(CURDIR)/scripts/rocksdb-cxx" "$(compiled)"; } 2>/dev/null || true

help: ## lists the targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 16

set-up: ## installs missing build dependencies (libclang, with apt)
	@scripts/set-up build

build: set-up ## builds livedropd and livedropctl in the target folder
	@cargo build --release $(binaries)
	@$(call remember,$(bin))
	@echo "built $(bin)/livedropd and $(bin)/livedropctl"

profile: set-up ## records a purchase profile for later `make dist` builds (PGO); needs llvm-profdata
	@CARGO_TARGET_DIR=$(CARGO_TARGET_DIR) scripts/profile $(profiles)

# The newest one, if there is any.
profiles := $(CARGO_TARGET_DIR)/profile
measured = $(lastword $(sort $(wildcard $(profiles)/*.profdata)))
by-profile = $(and $(measured),--config 'target."cfg(all())".rustflags=["-Cprofile-use=$(measured)"]')

dist: set-up ## builds the binaries for packages, with link-time optimisation; takes a few minutes longer
	@cargo $(by-profile) build --profile dist $(binaries)
	@echo "built $(dist)/livedropd and $(dist)/livedropctl"

dist-test: dist ## runs the cluster tests with the binaries for packages
	@LIVEDROPD=$(dist)/livedropd LIVEDROPCTL=$(dist)/livedropctl cargo nextest run -E 'binary(cluster) or binary(campaign)'

harness: set-up
	@cargo build --release --locked --workspace --bins

bin: ## prints the folder of the binaries, for PATH
	@readlink $(last) || echo $(bin)

linux:
	@[ "$$(uname -s)" = Linux ] || { echo "Live Drops runs on Linux. On this system, start the demo with: docker compose up" >&2; exit 3; }

demo-build: linux set-up
	@cargo build $(binaries)
	@$(call remember,$(dev))
	@$(share-dependencies)

demo: demo-build ## runs three nodes with sample data on 8081, 8082, 8083; DEMO="--empty --dir DIR" passes flags
	@exec $(dev)/livedropd demo $(DEMO)

screenshots: demo-build ## retakes the screenshots and the recording in docs/images from a new demo; installs the tools that are missing
	@scripts/set-up screenshots
	@scripts/screenshots $(dev)/livedropd

package: dist ## builds a Debian package; TO=DIR sets the output folder
	@scripts/set-up package
	@cluster-config/debian/build $(dist) $(or $(TO),$(bin))

download := $(or $(TO),$(CARGO_TARGET_DIR)/download)

release: $(if $(BINARIES),,dist) ## builds the archive, Debian package, image and checksums; TO=DIR, BASE=IMAGE, BINARIES=DIR skips compiling
	@scripts/set-up release || scripts/set-up package
	@BASE="$(BASE)" scripts/release "$(or $(BINARIES),$(dist))" "$(download)"

# Both tests build their own release on a base made by debootstrap, unless RELEASE=DIR names one.
tested := $(or $(RELEASE),$(CARGO_TARGET_DIR)/tested-download)
release-to-test = scripts/set-up guest $(if $(RELEASE),,&& base=$$(cluster-config/containers/test-guest system) && \
	$(MAKE) --no-print-directory release TO="$(tested)" BASE="$$base")

container-test: ## runs the image and the Compose file on Docker, in an emulated machine; needs root
	@$(release-to-test)
	@cluster-config/containers/test "$(tested)"

archive-test: ## runs the archive on a system without Rust: the demo, and a shop with 1 GB of memory; needs root
	@$(release-to-test)
	@cluster-config/containers/test-archive "$(tested)"

go-live-test: harness ## follows docs/operators/go-live.md in disposable copies of this machine; needs root
	@scripts/set-up package && scripts/set-up browser && scripts/set-up bucket
	@cluster-config/debian/test-go-live $(bin)

recipes-test: harness ## runs every command of the other guides for operators in the same way; needs root
	@scripts/set-up package && scripts/set-up browser && scripts/set-up bucket
	@cluster-config/debian/test-go-live $(bin) recipes

check: format clippy ## checks formatting and clippy, and runs the tests that need no cluster
	@cargo nextest run --locked --profile quick

format:
	@cargo fmt --all --check
	@rustfmt --edition 2024 --check bench/build.rs {bench,proto/generate,jepsen-tests/simulation}/src/main.rs \
		jepsen-tests/simulation/rocksdb/src/lib.rs

clippy: set-up
	@cargo clippy --workspace --all-targets --locked -- --deny warnings

simulation-clippy: set-up
	@$(call in-simulation,clippy) -- --deny warnings

# Clippy links nothing, so it does without the build script that takes two minutes to compile jemalloc.
without-jemalloc = --config "target.$$(rustc --print host-tuple).jemalloc.rustc-link-lib=[]"

# Clippy for the workspaces that are never released and seldom change. It is part of `make test-all`.
other-workspaces: set-up
	@for folder in bench proto/generate; do \
		(cd $$folder && CARGO_PROFILE_DEV_DEBUG=false cargo clippy $(without-jemalloc) --quiet --locked --all-targets -- --deny warnings); \
	done

lint: set-up ## checks formatting and clippy, and lints dependencies, scripts, stylesheets and container files
	@scripts/lint

# It lists the missing system packages and, on a terminal, asks before it installs them. Tools are installed while the
# tests compile. A test whose tool is missing is counted as ignored, with the reason. With CI=true that fails the run if the
# tool could have been installed; with REQUIRE_ALL=1 every skipped test does.
test: ## runs the first tier of tests, which every change must pass
	@$(share-dependencies)
	@scripts/test

test-all: ## runs every test, also long stories, the largest inputs and those with other software
	@$(share-dependencies)
	@scripts/test all

countries: ## regenerates the country and address format tables, after a change to scripts/countries or tests/tools/addresses
	@scripts/set-up countries
	@node scripts/countries/generate.mjs
	@node scripts/countries/addresses.mjs

proto: ## regenerates the Rust code of the peer protocol from proto/proto/*.proto
	@cd proto && cargo run --quiet --locked --manifest-path generate/Cargo.toml

# What every run of the tests below appends its result to. A + marks a commit with further changes.
ledger := $(CARGO_TARGET_DIR)/LEDGER.jsonl
now = --commit $$(git describe --always --exclude '*' --abbrev=10 --dirty=+) --when $$(date -u +%FT%TZ)

scenarios: harness ## runs the long cluster tests and prints their figures; SCENARIO="--help" lists them
	@exec $(bin)/scenarios --ledger $(ledger) $(SCENARIO)

jepsen: harness ## injects faults into real clusters and checks every response; JEPSEN="--help" lists the options
	@exec $(bin)/jepsen --folder $(CARGO_TARGET_DIR)/jepsen --ledger $(ledger) $(JEPSEN)

# The simulation has a workspace of its own, with the versions and the profiles of this one: it replaces RocksDB and is
# never released.
in-simulation = cp Cargo.lock jepsen-tests/simulation/Cargo.lock && mkdir -p $(CARGO_TARGET_DIR) && \
	sed -n '/^\[profile/,$$p' Cargo.toml >$(CARGO_TARGET_DIR)/profile.toml && cd jepsen-tests/simulation && \
	cargo $(1) --config $(CARGO_TARGET_DIR)/profile.toml --quiet --workspace --bins
simulate := $(dev)/livedrop-simulation
SEEDS ?= 500

simulation: simulation-build ## runs deterministic cluster simulations, continuing after the last seed; SEEDS=500 sets how many
	@$(simulate) many --seeds $(SEEDS) --jobs $$(nproc) --ledger $(ledger) $(now)

simulation-build: set-up
	@$(call in-simulation,build)

# Other seeds each time.
NEW_SEEDS ?= 100
simulation-test: simulation-build
	@$(simulate) many --from $$((RANDOM * 32768 + RANDOM + 1000000)) --seeds $(NEW_SEEDS) --jobs $$(nproc)

# By `cargo test`, which has no time limit.
decoders: set-up ## fuzzes the decoders of external input; CASES=1000000 sets the cases for each
	@DECODER_CASES=$(or $(CASES),1000000) DECODER_LEDGER=$(ledger) \
		cargo test --workspace --locked --quiet --test integration decoders:: -- --nocapture

# SEED alone plays that story. Otherwise the seeds count up from SEED, or from a random one.
random-test: set-up ## plays random stories of sellers and buyers; MINUTES=10, SEED=7 repeats one, KNOWN_FAULTS=all reports those too
	@RANDOM_TEST_SEED=$(or $(SEED),$$((RANDOM * 32768 + RANDOM))) RANDOM_TEST_MINUTES=$(or $(MINUTES),$(if $(SEED),,10)) \
		RANDOM_TEST_KNOWN_FAULTS="$(KNOWN_FAULTS)" \
		cargo test --workspace --locked --quiet --test random random_stories -- --nocapture

ledger: harness ## prints the results of all runs of scenarios, jepsen, simulation and decoders, as tables
	@$(bin)/ledger $(ledger)

injected-bugs: simulation-build ## injects bugs into the simulation, and prints which invariant detects each
	@$(simulate) injected-bugs

# What measures has a workspace of its own, with the drivers of other stores: nothing of it is released.
measure = cd bench && cargo run --profile $(2) --quiet --locked -- $(1) \
	--bin $(CARGO_TARGET_DIR)/$(2) --to $(CARGO_TARGET_DIR)/bench --commit $$(git describe --always --dirty) --when $$(date -u +%FT%TZ)

bench: build ## benchmarks every workload in three rounds and writes a table, JSON and a plot; BENCH="--help" lists the options
	@scripts/set-up bench || true
	@$(call measure,workloads,release) $(BENCH)

bench-growth: build ## times pages, API and livedropctl in a small and a large shop, sorted by growth; GROWTH="--help" lists the options
	@$(call measure,growth,release) $(GROWTH)

instructions: build ## counts the instructions of the most frequent requests; BESIDE=DIR compares with other binaries; needs valgrind
	@scripts/instructions.py $(BESIDE) $(bin) $(INSTRUCTIONS)

# What is missing is found before minutes of compiling. PROFILE=release saves the build with link-time optimisation.
PROFILE = dist
bench-peers: ## compares purchases with the same shop on Valkey or Redis, Postgres and etcd, or pages with pretix (PEERS=--pretix); PEERS="--help" lists the options
	@scripts/set-up $(if $(filter --pretix,$(PEERS)),pretix,peers)
	@$(MAKE) --no-print-directory $(PROFILE:release=build)
	@$(call measure,peers,$(PROFILE)) $(PEERS)

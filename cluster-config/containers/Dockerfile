# syntax=docker/dockerfile:1
# One image for nodes and operators. Build it from the root of the repository:
#
#   docker build --file cluster-config/containers/Dockerfile --build-arg LIVEDROP_COMMIT="$(git rev-parse HEAD)" --tag livedrop .

FROM rust:1.95-bookworm AS build
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install --yes --no-install-recommends libclang-dev \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /source
COPY . .
# For --version, since .git is not copied.
ARG LIVEDROP_COMMIT
# The caches outlive the build, so that RocksDB is compiled only once.
RUN --mount=type=cache,target=/usr/local/cargo/registry \
    --mount=type=cache,target=/target \
    CARGO_TARGET_DIR=/target cargo build --profile dist --locked --bin livedropd --bin livedropctl \
    && install --strip -D --target-directory=/binaries /target/dist/livedropd /target/dist/livedropctl

FROM debian:bookworm-slim
# CA certificates, for requests to payment gateways and webhooks; curl, for the health check; restic, for backups.
# Always the newest versions.
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install --yes --no-install-recommends ca-certificates curl restic \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --system --uid 10001 --user-group --home-dir /var/lib/livedrop livedrop \
    && install --directory --owner=livedrop --group=livedrop --mode=0700 /var/lib/livedrop /certificates
COPY --from=build /binaries/ /usr/local/bin/
COPY cluster-config/backup/livedrop-backup /usr/local/bin/
# Numeric, because Kubernetes cannot verify from a name that it is not root.
USER 10001:10001
ENV LIVEDROP_CONFIG=/etc/livedrop/livedrop.toml \
    LIVEDROP_NODE__DATA_DIR=/var/lib/livedrop \
    LIVEDROP_LOG__FORMAT=json
VOLUME /var/lib/livedrop
# For clients, and for other nodes.
EXPOSE 8080 9090
# Healthy means ready for requests, so that `docker compose up --wait` returns when there is a majority. A supervisor that
# restarts unhealthy containers should check /livez instead, since a restart does not bring the majority back.
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s --retries=3 CMD ["curl", "--fail", "--silent", "--show-error", "--max-time", "2", "http://127.0.0.1:8080/readyz"]
ENTRYPOINT ["livedropd"]

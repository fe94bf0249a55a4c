# One image for nodes and operators, and the target `demo`. The context is the repository, and the programs are compiled:
#
#   docker build --file cluster-config/containers/Dockerfile --tag livedrop:0.9.0 .
#
# For the target `prebuilt`, as in `make release`, the context is a folder with livedropd, livedropctl and livedrop-backup.

# A Debian system with Rust, and one whose C library is no older than that of the system that built the programs.
ARG BUILDER=docker.io/library/rust:1.100-bookworm
ARG BASE=docker.io/library/debian:bookworm-slim

FROM ${BUILDER} AS build
WORKDIR /source
COPY scripts/set-up scripts/
RUN scripts/set-up build
COPY . .
# One of Cargo's profiles. `dev` compiles in half the time, and is fast enough for the demo.
ARG PROFILE=release
# How many compilers run at once. By default as many as the memory allows: one in 4 GB, and two in 8 GB.
ARG JOBS
# Any value adds the program `jepsen`, for the last step of the tour.
ARG WITH_JEPSEN
RUN jobs=${JOBS:-$(scripts/build-jobs)} \
    && cargo build --locked --jobs "$jobs" --profile "$PROFILE" --bins \
        --package livedrop-node --package livedrop-client ${WITH_JEPSEN:+--package=livedrop-jepsen} \
    && install -D --strip --target-directory /programs target/*/livedropd target/*/livedropctl \
    && if [ -n "$WITH_JEPSEN" ]; then install --strip target/*/jepsen /programs/; fi \
    && install cluster-config/backup/livedrop-backup /programs/ \
    && rm -rf target

FROM ${BASE} AS system
# CA certificates, for requests to payment gateways and webhooks; curl, for the health check; restic, for backups.
# Always the newest versions.
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install --yes --no-install-recommends ca-certificates curl restic \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin /var/cache/apt/archives/*.deb \
    && groupadd --gid 10001 livedrop \
    && useradd --uid 10001 --gid 10001 --home-dir /var/lib/livedrop --shell /usr/sbin/nologin livedrop \
    && install --directory --owner=livedrop --group=livedrop --mode=0700 /var/lib/livedrop /certificates

FROM system AS demo
# socat, for the script below; jq, for the tour.
# hadolint ignore=DL3008
RUN apt-get update && apt-get install --yes --no-install-recommends jq socat && rm -rf /var/lib/apt/lists/*
COPY --from=build /programs/ /usr/local/bin/
COPY cluster-config/containers/run-demo /usr/local/bin/
USER 10001:10001
WORKDIR /var/lib/livedrop
ENTRYPOINT ["run-demo"]

FROM system AS runtime
# Numeric, because Kubernetes cannot verify from a name that it is not root.
USER 10001:10001
ENV PATH=/usr/local/bin:/usr/bin:/bin \
    LIVEDROP_CONFIG=/etc/livedrop/livedrop.toml \
    LIVEDROP_NODE__DATA_DIR=/var/lib/livedrop \
    LIVEDROP_LOG__FORMAT=json
VOLUME /var/lib/livedrop
# For clients, and for other nodes.
EXPOSE 8080 9090
# Healthy means ready for requests, so that `docker compose up --wait` returns when there is a majority. A supervisor that
# restarts unhealthy containers should check /livez instead, since a restart does not bring the majority back.
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s --retries=3 \
    CMD ["/bin/sh", "-c", "listen=${LIVEDROP_HTTP__LISTEN:-:8080}; exec curl --fail --silent --show-error --max-time 2 http://127.0.0.1:${listen##*:}/readyz"]
ENTRYPOINT ["livedropd"]

FROM runtime AS prebuilt
COPY livedropd livedropctl livedrop-backup /usr/local/bin/
# Fails here, and not at the first start, if the base lacks a library.
RUN livedropd --version && livedropctl --version

FROM runtime AS node
COPY --from=build /programs/ /usr/local/bin/
RUN livedropd --version && livedropctl --version

# Three nodes on one machine, reached at http://localhost:8081, :8082 and :8083. See docs/operators/containers.md.
#
#   docker compose up --detach --wait
#   docker compose exec node-1 livedropctl doctor
name: livedrop

x-node: &node
  image: &image ${LIVEDROP_IMAGE:-livedrop:0.9.0}
  # All nodes take the same operator token, so that `doctor` and `drain` work from any of them.
  entrypoint: [/bin/sh, -ec, 'cp /certificates/operator.token /var/lib/livedrop/; exec livedropd "$$@"', livedropd]
  depends_on:
    certificates:
      condition: service_completed_successfully
  restart: unless-stopped
  # A node transfers its leadership and completes pending requests.
  stop_grace_period: 1m
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  ulimits:
    # Enough for http.max_connections, and below the hard limit that an engine usually has.
    nofile: 65536

x-environment: &environment
  # The image's health check takes the port from here.
  LIVEDROP_HTTP__LISTEN: 0.0.0.0:8081
  LIVEDROPCTL_ENDPOINTS: http://node-1:8081,http://node-2:8081,http://node-3:8081
  LIVEDROPCTL_AUTHORITY: /certificates/authority.pem
  LIVEDROPCTL_CERTIFICATE: /certificates/operator-compose.pem
  LIVEDROPCTL_TOKEN_FILE: /certificates/operator.token

services:
  certificates:
    image: *image
    entrypoint: [/bin/sh, /make-certificates]
    network_mode: none
    volumes:
      - certificates:/certificates
      - ./make-certificates:/make-certificates:ro

  node-1:
    <<: *node
    environment: { <<: *environment, LIVEDROP_NODE__ID: "1" }
    ports: ["127.0.0.1:8081:8081"]
    volumes: [&config ./livedrop.toml:/etc/livedrop/livedrop.toml:ro, &certificates certificates:/certificates:ro, data-1:/var/lib/livedrop]

  node-2:
    <<: *node
    environment: { <<: *environment, LIVEDROP_NODE__ID: "2" }
    ports: ["127.0.0.1:8082:8081"]
    volumes: [*config, *certificates, data-2:/var/lib/livedrop]

  node-3:
    <<: *node
    environment: { <<: *environment, LIVEDROP_NODE__ID: "3" }
    ports: ["127.0.0.1:8083:8081"]
    volumes: [*config, *certificates, data-3:/var/lib/livedrop]

  # Write backup.env first, and then: docker compose --profile backup up --detach
  backup:
    <<: *node
    profiles: [backup]
    entrypoint: [livedrop-backup]
    command: [schedule]
    depends_on:
      node-1:
        condition: service_healthy
    env_file: [{ path: backup.env, required: false }]
    environment: { <<: *environment, BACKUP_DIR: /var/lib/livedrop/work, TMPDIR: /var/lib/livedrop }
    healthcheck: { disable: true }
    volumes: [*certificates, backup:/var/lib/livedrop]

volumes:
  backup:
  certificates:
  data-1:
  data-2:
  data-3:

# Runs Rollcall from the package tarball in this directory. See docs/install.md.
name: rollcall
services:
  rollcall:
    build:
      context: .
      dockerfile: Containerfile
    # The image is built here, never pulled by name.
    image: localhost/rollcall
    pull_policy: build
    restart: unless-stopped
    # Rollcall listens on the host's loopback address, so it needs no login until you change that address.
    # To change it, set ROLLCALL_LISTEN in .env and run `docker compose run --rm rollcall setup`.
    # Docker Desktop needs version 4.34 or later, with host networking enabled in Settings > Resources > Network.
    network_mode: host
    environment:
      ROLLCALL_LISTEN: ${ROLLCALL_LISTEN:-127.0.0.1:8484}
      ROLLCALL_COMMAND: docker compose exec rollcall rollcall
    volumes:
      - data:/data
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    # Repeated from the Containerfile, because images in OCI format do not store a health check.
    healthcheck:
      test: [CMD, rollcall, health]
      start_period: 30s
volumes:
  data:

# Three hosts on one machine, with TLS and logins. See "Docker Compose" in docs/guides/deploy.md.
name: ringsim

x-environment: &environment
  SEED_1: 172.28.0.11
  SEED_2: 172.28.0.12
  SEED_3: 172.28.0.13
  # The certificate authority for ringsim status and ringsim admin.
  RINGSIM_TRUST: /etc/ringsim/secrets/ca.pem

x-host: &host
  image: ringsim
  pull_policy: never
  depends_on:
    secrets: { condition: service_completed_successfully }
  restart: unless-stopped
  # Allows time to drain (at most 90 s) and then leave the cluster.
  stop_grace_period: 3m
  mem_limit: 1g
  cap_drop: [ALL]
  healthcheck:
    # The image has no HTTP client, but its package ca-certificates depends on openssl.
    test:
      - CMD
      - sh
      - -c
      - >-
        printf 'GET /ready HTTP/1.0\r\n\r\n' |
        openssl s_client -quiet -verify_return_error -CAfile /etc/ringsim/secrets/ca.pem -connect 127.0.0.1:7180 |
        grep -x ready
    interval: 5s
    timeout: 5s
    start_period: 5m

services:
  # Copies the secrets to a volume, in which the user of the hosts owns them.
  secrets:
    image: ringsim
    pull_policy: never
    user: root
    network_mode: none
    entrypoint: [sh, -c, "install -m 600 -o 10001 -g 10001 /run/secrets/ringsim/* /etc/ringsim/secrets"]
    volumes:
      - ./secrets/host:/run/secrets/ringsim:ro
      - secrets:/etc/ringsim/secrets

  host1:
    <<: *host
    container_name: host1
    environment:
      <<: *environment
      HOST_NAME: host1
      HOST_ADDRESS: 172.28.0.11
    networks:
      ring: { ipv4_address: 172.28.0.11 }
    ports: ["127.0.0.1:9042:9042"]
    volumes:
      - ./host.conf:/etc/ringsim/host.conf:ro
      - secrets:/etc/ringsim/secrets:ro
      - host1:/var/lib/ringsim

  host2:
    <<: *host
    container_name: host2
    environment:
      <<: *environment
      HOST_NAME: host2
      HOST_ADDRESS: 172.28.0.12
    networks:
      ring: { ipv4_address: 172.28.0.12 }
    volumes:
      - ./host.conf:/etc/ringsim/host.conf:ro
      - secrets:/etc/ringsim/secrets:ro
      - host2:/var/lib/ringsim

  host3:
    <<: *host
    container_name: host3
    environment:
      <<: *environment
      HOST_NAME: host3
      HOST_ADDRESS: 172.28.0.13
    networks:
      ring: { ipv4_address: 172.28.0.13 }
    volumes:
      - ./host.conf:/etc/ringsim/host.conf:ro
      - secrets:/etc/ringsim/secrets:ro
      - host3:/var/lib/ringsim

networks:
  ring:
    name: ringsim
    ipam:
      # Applications get addresses from the upper half, so they never take that of a stopped host.
      config: [{ subnet: 172.28.0.0/24, ip_range: 172.28.0.128/25 }]

volumes:
  secrets:
  host1:
  host2:
  host3:

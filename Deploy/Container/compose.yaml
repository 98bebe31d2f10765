# Three nodes with a volume each, behind Caddy: a whole, highly available cluster on one machine.
#
#     podman-compose -f Deploy/Container/compose.yaml up --detach      (or docker compose)
#     podman logs casecluster-node1 2>&1 | grep setup#                 (or docker logs)
#
# The second line prints the link that creates your account. The desk is at http://localhost:7480.
# https.yaml opens it to the internet, and monitoring.yaml adds Prometheus. If this machine fails, all nodes fail:
# Deploy/Guide/operations/running.md spreads them over machines.
#
# Environment, or a file .env beside this one:
#   CASECLUSTER_IMAGE              the image (localhost/casecluster:latest; built from this clone where it is missing)
#   CASECLUSTER_CADDY_IMAGE        (docker.io/library/caddy:2)
#   CASECLUSTER_DESK_PORT          where this machine's browsers reach the desk (7480)
#   CASECLUSTER_PORT_1 ... _3      where this machine's gRPC clients reach the nodes (7401 ... 7403)
#   CASECLUSTER_NAME               the beginning of the names of containers and volumes, for a second cluster (casecluster)
#
# Debian 12 has podman-compose 1.0.3, which knows neither profiles nor fixed addresses, and ignores the next line.
# Its exec and run mix its own lines into the output and lose the exit code, so the guide calls podman for those.
name: casecluster

x-hardened: &hardened
  # The image is read-only. Programs write only to their volumes.
  read_only: true
  tmpfs:
    - /tmp:size=64m,mode=1777
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  # A node that exits is restarted with all acknowledged data. A node that is damaged (65), removed
  # (77) or misconfigured (78) keeps exiting: read its log and see Deploy/Guide/runbooks.
  restart: always

x-shared-volumes:
  - &secret secret:/etc/casecluster/secret
  - &backups backups:/var/backups/casecluster

x-node: &node
  <<: *hardened
  image: ${CASECLUSTER_IMAGE:-localhost/casecluster:latest}
  pull_policy: never
  # The script makes the secret, and adds --bootstrap at the first start.
  entrypoint: ["start-node"]
  environment:
    CASENODE_PEERS: node1,node2,node3
    CASENODE_CLUSTER_SECRET_FILE: /etc/casecluster/secret/cluster.secret
    CASENODE_OPERATIONS_LISTEN_HOST: 0.0.0.0
    # Only Caddy reaches a node's desk, from an address that the engine chooses.
    CASENODE_CONSOLE_LISTEN_HOST: 0.0.0.0
    CASENODE_CONSOLE_PLAINTEXT: "true"
    CASENODE_TRUSTED_PROXIES: 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 fc00::/7
  # A stopping node transfers leadership and lets open calls finish, for at most 10 s.
  stop_grace_period: 30s
  healthcheck:
    test: casenode health
    interval: 10s
    timeout: 5s
    retries: 3
    start_period: 60s
  # A node has a few dozen threads, regardless of load.
  pids_limit: 512
  # Enough for a small cluster. Caches grow up to it.
  mem_limit: 2g

services:
  node1:
    <<: *node
    hostname: node1
    container_name: ${CASECLUSTER_NAME:-casecluster}-node1
    # One build makes the image of all three.
    build:
      context: ../..
      dockerfile: Deploy/Container/Containerfile
    volumes: ["data-1:/var/lib/casenode", *secret, *backups]
    ports: ["127.0.0.1:${CASECLUSTER_PORT_1:-7401}:7400"]

  node2:
    <<: *node
    hostname: node2
    container_name: ${CASECLUSTER_NAME:-casecluster}-node2
    volumes: ["data-2:/var/lib/casenode", *secret, *backups]
    ports: ["127.0.0.1:${CASECLUSTER_PORT_2:-7402}:7400"]

  node3:
    <<: *node
    hostname: node3
    container_name: ${CASECLUSTER_NAME:-casecluster}-node3
    volumes: ["data-3:/var/lib/casenode", *secret, *backups]
    ports: ["127.0.0.1:${CASECLUSTER_PORT_3:-7403}:7400"]

  caddy:
    <<: *hardened
    image: ${CASECLUSTER_CADDY_IMAGE:-docker.io/library/caddy:2}
    container_name: ${CASECLUSTER_NAME:-casecluster}-caddy
    cap_add:
      - NET_BIND_SERVICE
    environment:
      XDG_CONFIG_HOME: /tmp
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro,z", "certificates:/data"]
    ports: ["127.0.0.1:${CASECLUSTER_DESK_PORT:-7480}:7480"]

# The volumes have names of their own, so that every version of Compose finds the same data.
volumes:
  data-1: {name: "${CASECLUSTER_NAME:-casecluster}_data-1"}
  data-2: {name: "${CASECLUSTER_NAME:-casecluster}_data-2"}
  data-3: {name: "${CASECLUSTER_NAME:-casecluster}_data-3"}
  secret: {name: "${CASECLUSTER_NAME:-casecluster}_secret"}
  certificates: {name: "${CASECLUSTER_NAME:-casecluster}_certificates"}
  # A backup target that all nodes see. It is on the same machine, so copy it elsewhere or use S3.
  backups: {name: "${CASECLUSTER_NAME:-casecluster}_backups"}

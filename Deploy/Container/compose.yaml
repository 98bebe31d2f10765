# Three nodes with TLS and a volume each: a whole, highly available cluster on one machine.
#
#     podman-compose -f Deploy/Container/compose.yaml up --detach          (or docker compose)
#     podman-compose -f Deploy/Container/compose.yaml exec node1 casectl cluster status
#
# To create your account, open https://127.0.0.1:7481/setup#…, with the end of the link in node1's log.
# The profile `monitoring` adds Prometheus, and `five` two more nodes. If this machine fails, all nodes fail:
# Deploy/Guide/operations/running.md spreads them over machines.
#
# Environment, or a file .env beside this one:
#   CASECLUSTER_IMAGE              the image (localhost/casecluster:latest; built from this clone where it is missing)
#   CASECLUSTER_PORT_1 ... _3      where this machine's clients reach the nodes (7401 ... 7403)
#   CASECLUSTER_DESK_1 ... _3      where this machine's browsers reach their desks (7481 ... 7483)
#   CASECLUSTER_NETWORK            the first three numbers of the subnet, if the default is in use (10.89.74)
#   CASECLUSTER_HOSTS              further names for the nodes' certificates, separated by commas
#   CASECLUSTER_PROMETHEUS_IMAGE, CASECLUSTER_PROMETHEUS_PORT (9090)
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

# Fixed addresses. An engine drops the DNS name of a stopped container, and in some engines (podman
# before 4.7) a lookup of a missing name delays all other lookups.
x-hosts: &hosts
  - node1:${CASECLUSTER_NETWORK:-10.89.74}.11
  - node2:${CASECLUSTER_NETWORK:-10.89.74}.12
  - node3:${CASECLUSTER_NETWORK:-10.89.74}.13
  - node4:${CASECLUSTER_NETWORK:-10.89.74}.14
  - node5:${CASECLUSTER_NETWORK:-10.89.74}.15

x-shared-volumes:
  - &secret secret:/etc/casecluster/secret
  - &backups backups:/var/backups/casecluster

x-node: &node
  <<: *hardened
  image: ${CASECLUSTER_IMAGE:-localhost/casecluster:latest}
  build:
    context: ../..
    dockerfile: Deploy/Container/Containerfile
  extra_hosts: *hosts
  # The script makes the secret, and adds --bootstrap at the first start.
  entrypoint: ["start-node"]
  environment:
    CASENODE_PEERS: node1,node2,node3
    CASENODE_CLUSTER_SECRET_FILE: /etc/casecluster/secret/cluster.secret
    CASENODE_CERTIFICATE_HOSTS: ${CASECLUSTER_HOSTS:-localhost}
    CASENODE_CONSOLE_LISTEN_HOST: 0.0.0.0
    CASENODE_OPERATIONS_LISTEN_HOST: 0.0.0.0
  # A node that exits is restarted with all acknowledged data. A node that is damaged (65), removed
  # (77) or misconfigured (78) keeps exiting: read its log and see Deploy/Guide/runbooks.
  restart: unless-stopped
  # A stopping node transfers leadership and lets open calls finish, for at most 10 s.
  stop_grace_period: 30s
  healthcheck:
    test: ["CMD", "casenode", "health"]
    interval: 10s
    timeout: 5s
    retries: 3
    start_period: 60s
  # A node has a few dozen threads, regardless of load.
  pids_limit: 512
  deploy:
    resources:
      # Suggested limits for a small cluster. Caches and the retained log grow up to them.
      limits:
        cpus: "2"
        memory: 2g
      reservations:
        memory: 256m

services:
  node1:
    <<: *node
    hostname: node1
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.11
    volumes: ["data-1:/var/lib/casenode", *secret, *backups]
    ports: ["127.0.0.1:${CASECLUSTER_PORT_1:-7401}:7400", "127.0.0.1:${CASECLUSTER_DESK_1:-7481}:7480"]

  node2:
    <<: *node
    hostname: node2
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.12
    volumes: ["data-2:/var/lib/casenode", *secret, *backups]
    ports: ["127.0.0.1:${CASECLUSTER_PORT_2:-7402}:7400", "127.0.0.1:${CASECLUSTER_DESK_2:-7482}:7480"]

  node3:
    <<: *node
    hostname: node3
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.13
    volumes: ["data-3:/var/lib/casenode", *secret, *backups]
    ports: ["127.0.0.1:${CASECLUSTER_PORT_3:-7403}:7400", "127.0.0.1:${CASECLUSTER_DESK_3:-7483}:7480"]

  node4:
    <<: *node
    profiles: [five]
    hostname: node4
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.14
    volumes: ["data-4:/var/lib/casenode", *secret, *backups]

  node5:
    <<: *node
    profiles: [five]
    hostname: node5
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.15
    volumes: ["data-5:/var/lib/casenode", *secret, *backups]

  prometheus:
    <<: *hardened
    image: ${CASECLUSTER_PROMETHEUS_IMAGE:-docker.io/prom/prometheus:v3.5.0}
    profiles: [monitoring]
    restart: unless-stopped
    extra_hosts: *hosts
    command: ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"]
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.20
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../Monitoring/alerts.yml:/etc/prometheus/alerts.yml:ro
      - metrics:/prometheus
    ports: ["127.0.0.1:${CASECLUSTER_PROMETHEUS_PORT:-9090}:9090"]

networks:
  default:
    ipam:
      config:
        - subnet: ${CASECLUSTER_NETWORK:-10.89.74}.0/24

volumes:
  data-1:
  data-2:
  data-3:
  data-4:
  data-5:
  secret:
  metrics:
  # A backup target that all nodes see. It is on the same machine, so copy it elsewhere or use S3.
  backups:

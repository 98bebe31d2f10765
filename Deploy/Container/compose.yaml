# Three nodes with TLS and a volume each: a whole, highly available cluster on one machine.
#
#     podman-compose -f Deploy/Container/compose.yaml up --detach          (or docker compose)
#     podman-compose -f Deploy/Container/compose.yaml --profile tools run --rm casectl cluster status
#
# To create your account, open https://127.0.0.1:7481/setup#…, with the end of the link in node1's log.
#
# The first start makes an authority, a certificate for each node and the first admin's token
# (`init`). Nodes reach each other, and casectl reaches them, over the network of this file; on this
# machine they are at 127.0.0.1:7401 to 7403. If this machine fails, all three nodes fail. To avoid
# that, move each node's block to its own machine, with addresses that the others can reach.
#
# Environment, or a file .env beside this one:
#   CASECLUSTER_IMAGE            the image (localhost/casecluster:latest; built from this clone where it is missing)
#   CASECLUSTER_PORT_1 ... _4    where this machine's clients reach the nodes (7401 ... 7404)
#   CASECLUSTER_DESK_1 ... _3    where this machine's browsers reach their desks (7481 ... 7483)
#   CASECLUSTER_NETWORK          the first three numbers of the subnet, if the default is in use (10.89.74)
#   CASECLUSTER_HOSTS            further names for the nodes' certificates, separated by commas
#   CASECLUSTER_ID, CASECLUSTER_JOIN   for node4 alone: see Deploy/Guide/runbooks/lost-node.md
name: casecluster

x-hardened: &hardened
  image: ${CASECLUSTER_IMAGE:-localhost/casecluster:latest}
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

x-node: &node
  <<: *hardened
  build:
    context: ../..
    dockerfile: Deploy/Container/Containerfile
  extra_hosts: *hosts
  # The script waits for `init`, and gives casectl the new admin token after a restore.
  entrypoint: ["start-node"]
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

x-node-environment: &node-environment
  CASENODE_LISTEN_PORT: "7400"
  CASENODE_CONSOLE_LISTEN_HOST: 0.0.0.0
  CASENODE_CONSOLE_LISTEN_PORT: "7480"
  CASENODE_PEER_LISTEN_HOST: 0.0.0.0
  CASENODE_PEER_LISTEN_PORT: "7410"
  CASENODE_CERTIFICATE: /etc/casecluster/tls/node.pem
  CASENODE_KEY: /etc/casecluster/tls/node.key
  CASENODE_PEER_CERTIFICATE: /etc/casecluster/tls/node.pem
  CASENODE_PEER_KEY: /etc/casecluster/tls/node.key
  CASENODE_PEER_ROOTS: /etc/casecluster/tls/ca.pem

x-founder-environment: &founder-environment
  <<: *node-environment
  CASENODE_INITIAL_MEMBERS: 1=node1:7410,2=node2:7410,3=node3:7410
  CASENODE_ADMIN_TOKEN_FILE: /etc/casecluster/tls/admin.token

services:
  node1:
    <<: *node
    hostname: node1
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.11
    environment:
      <<: *founder-environment
      CASENODE_NODE_ID: "1"
      CASENODE_ADVERTISE: node1:7400
    volumes:
      - data-1:/var/lib/casenode
      - tls-1:/etc/casecluster/tls:ro
      - backups:/var/backups/casecluster
      - keys:/etc/casecluster/keys:ro
      - client:/etc/casecluster/client
    ports:
      - "127.0.0.1:${CASECLUSTER_PORT_1:-7401}:7400"
      - "127.0.0.1:${CASECLUSTER_DESK_1:-7481}:7480"

  node2:
    <<: *node
    hostname: node2
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.12
    environment:
      <<: *founder-environment
      CASENODE_NODE_ID: "2"
      CASENODE_ADVERTISE: node2:7400
    volumes:
      - data-2:/var/lib/casenode
      - tls-2:/etc/casecluster/tls:ro
      - backups:/var/backups/casecluster
      - keys:/etc/casecluster/keys:ro
      - client:/etc/casecluster/client
    ports:
      - "127.0.0.1:${CASECLUSTER_PORT_2:-7402}:7400"
      - "127.0.0.1:${CASECLUSTER_DESK_2:-7482}:7480"

  node3:
    <<: *node
    hostname: node3
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.13
    environment:
      <<: *founder-environment
      CASENODE_NODE_ID: "3"
      CASENODE_ADVERTISE: node3:7400
    volumes:
      - data-3:/var/lib/casenode
      - tls-3:/etc/casecluster/tls:ro
      - backups:/var/backups/casecluster
      - keys:/etc/casecluster/keys:ro
      - client:/etc/casecluster/client
    ports:
      - "127.0.0.1:${CASECLUSTER_PORT_3:-7403}:7400"
      - "127.0.0.1:${CASECLUSTER_DESK_3:-7483}:7480"

  # Replaces a lost node. For the next replacement, copy this block and change the id to 5
  # throughout.
  node4:
    <<: *node
    profiles:
      - replacement
    hostname: node4
    networks:
      default:
        ipv4_address: ${CASECLUSTER_NETWORK:-10.89.74}.14
    environment:
      <<: *node-environment
      CASENODE_NODE_ID: "4"
      CASENODE_ADVERTISE: node4:7400
      CASENODE_CLUSTER_ID: ${CASECLUSTER_ID:-}
      CASENODE_JOIN: ${CASECLUSTER_JOIN:-}
    volumes:
      - data-4:/var/lib/casenode
      - tls-4:/etc/casecluster/tls:ro
      - backups:/var/backups/casecluster
      - keys:/etc/casecluster/keys:ro
      - client:/etc/casecluster/client
    ports:
      - "127.0.0.1:${CASECLUSTER_PORT_4:-7404}:7400"

  # Creates the certificates and the first token on the first start. The nodes wait for them.
  init:
    <<: *hardened
    entrypoint: ["make-certificates"]
    command: ["1", "2", "3"]
    network_mode: none
    environment:
      CASECLUSTER_HOSTS: ${CASECLUSTER_HOSTS:-}
    volumes:
      - authority:/etc/casecluster/authority
      - client:/etc/casecluster/client
      - tls-1:/etc/casecluster/nodes/1
      - tls-2:/etc/casecluster/nodes/2
      - tls-3:/etc/casecluster/nodes/3
      - tls-4:/etc/casecluster/nodes/4
    healthcheck:
      disable: true

  # --profile tools run --rm casectl COMMAND...
  casectl:
    <<: *hardened
    profiles:
      - tools
    entrypoint: ["casectl"]
    # The container is removed after each command. Files that casectl writes, such as a backup's key,
    # therefore go to a volume, and /tmp takes none.
    working_dir: /etc/casecluster/keys
    tmpfs:
      - /tmp:ro,size=1m
    extra_hosts: *hosts
    environment:
      CASECTL_SERVER: node1:7400,node2:7400,node3:7400
      CASECTL_CA: /etc/casecluster/client/ca.pem
      CASECTL_TOKEN_FILE: /etc/casecluster/client/admin.token
    volumes:
      - client:/etc/casecluster/client:ro
      - keys:/etc/casecluster/keys
    healthcheck:
      disable: true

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
  tls-1:
  tls-2:
  tls-3:
  tls-4:
  # A backup target that all nodes see. It is on the same machine, so copy it elsewhere or use S3.
  backups:
  # The backup's key. Keep a copy on another machine: see Deploy/Guide/operations/backup.md.
  keys:
  authority:
  client:

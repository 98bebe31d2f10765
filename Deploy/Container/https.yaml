# Opens the desk of compose.yaml to the internet, under a name that leads to this machine. Caddy gets and renews the certificate.
# It needs root, for ports 80 and 443:
#
#     echo CASECLUSTER_DOMAIN=help.example.com >>Deploy/Container/.env
#     podman-compose -f Deploy/Container/compose.yaml -f Deploy/Container/https.yaml up --detach --force-recreate
#
# For a trial, take help.localhost: Caddy's own authority signs that name.
x-node: &node
  environment:
    CASENODE_PUBLIC_URL: https://${CASECLUSTER_DOMAIN:?set CASECLUSTER_DOMAIN to the public name, such as help.example.com}

services:
  node1: *node
  node2: *node
  node3: *node
  caddy:
    environment:
      CASECLUSTER_DOMAIN: ${CASECLUSTER_DOMAIN}
    ports: ["80:80", "443:443"]

# The options of this machine's node: see "man casenode".
# After a change, run "systemctl restart casenode". The data is in /var/lib/casenode.

listen-port: 7400

# The node is reachable only from this machine. A proxy such as Caddy opens the desk to your
# team: see /usr/share/doc/casecluster/Deploy/Guide/install.md. For casectl and gRPC clients on
# other machines, enable these two lines, with this machine's host name.
#listen-host: "0.0.0.0"
#advertise: "help.example.com:7400"

# For a cluster, every node has these two lines.
#peers: case1,case2,case3
#cluster-secret-file: cluster.secret

# The desk without a proxy, with a certificate that browsers trust. The user casenode must be able to read both files.
#console-listen-host: "0.0.0.0"
#certificate: /etc/casecluster/node.pem
#key: /etc/casecluster/node.key

# Metrics and probes for other machines, on port 7490, without authentication.
#operations-listen-host: "0.0.0.0"

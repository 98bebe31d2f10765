# The options of this machine's node: see "man casenode".
# After a change, run "systemctl restart casenode". The data is in /var/lib/casenode.

listen-port: 7400

# The node is reachable only from this machine. To open it to colleagues, enable
# these three lines, with this machine's host name.
#listen-host: "0.0.0.0"
#console-listen-host: "0.0.0.0"
#advertise: "help.example.com:7400"

# For a cluster, every node has these two lines: see /usr/share/doc/casecluster/Deploy/Guide/install.md.
#peers: case1,case2,case3
#cluster-secret-file: cluster.secret

# A certificate that browsers trust. The user casenode must be able to read both files.
#certificate: /etc/casecluster/node.pem
#key: /etc/casecluster/node.key

# Metrics and probes for other machines, on port 7490, without authentication.
#operations-listen-host: "0.0.0.0"

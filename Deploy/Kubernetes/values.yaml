image:
  # A release publishes its image as ghcr.io/OWNER/REPOSITORY. Or build Deploy/Container/Containerfile, and push it to your registry.
  repository: localhost/casecluster
  # Empty means the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Before you lower this number, run `casectl node decommission` for the pods that go.
replicas: 3
# `helm install` founds a cluster, and `helm upgrade` never does. Tools that render every change as an installation, such as
# Argo CD, need `false` here once the cluster runs.
bootstrap: true
# A Secret with the key `cluster.secret`. If it is empty, the chart makes one.
existingSecret: ""
clusterDomain: cluster.local

storage:
  # Deploy/Guide/operations/kubernetes.md says how to raise it later.
  size: 20Gi
  className: ""
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 2Gi}

# `required` puts each node on a machine of its own. `preferred` is for trials with fewer machines.
antiAffinity: required
nodeSelector: {}
tolerations: []

serviceAccount:
  # For a role with temporary S3 credentials, such as eks.amazonaws.com/role-arn.
  annotations: {}
podAnnotations:
  prometheus.io/scrape: "true"
  prometheus.io/port: "7490"

# Further options of casenode, such as ["--shards=64"].
extraArgs: []
# These three also apply to the restore job.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# The desk, the chat, the form and the help center.
ingress:
  enabled: false
  className: ""
  host: help.example.com
  tlsSecret: ""
  # The controller's addresses or networks, which are believed about a visitor's address and about HTTPS.
  trustedProxies: []
  # The nodes speak HTTPS, take files of 25 MiB, and keep event streams open. Other controllers need their own words for that.
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
    nginx.ingress.kubernetes.io/proxy-body-size: 40m
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"

# Only nodes reach the ports of replication and admission.
networkPolicy:
  enabled: true
  # The sources that reach the desk and the API, and the metrics, as the `from` of a NetworkPolicy. An empty list admits all.
  clients: []
  metrics: [{namespaceSelector: {}}]

restore:
  # A Secret with the key `rescue.json`. While it is set, no node runs, and a job restores the backup into the first node's volume.
  rescueSecret: ""
  # Further options of `casenode restore`, such as ["--at=2026-03-01T09:30:00Z"].
  args: []

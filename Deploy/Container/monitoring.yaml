# Adds Prometheus with the alerts to compose.yaml, at http://localhost:9090:
#
#     podman-compose -f Deploy/Container/compose.yaml -f Deploy/Container/monitoring.yaml up --detach prometheus
#
# Environment: CASECLUSTER_PROMETHEUS_IMAGE, CASECLUSTER_PROMETHEUS_PORT (9090)
services:
  prometheus:
    image: ${CASECLUSTER_PROMETHEUS_IMAGE:-docker.io/prom/prometheus:v3.5.0}
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: always
    command: ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro,z
      - ../Monitoring/alerts.yml:/etc/prometheus/alerts.yml:ro,z
      - metrics:/prometheus
    ports: ["127.0.0.1:${CASECLUSTER_PROMETHEUS_PORT:-9090}:9090"]

volumes:
  metrics: {name: "${CASECLUSTER_NAME:-casecluster}_metrics"}

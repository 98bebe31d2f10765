{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  podSelector:
    matchLabels: {{- include "casecluster.selector" . | nindent 6 }}
  # Nodes connect to mail servers, S3 and webhooks anywhere, so egress stays open.
  policyTypes: [Ingress]
  ingress:
    # Replication and admission are for nodes alone. casectl in a pod also calls the other nodes.
    - from:
        - podSelector:
            matchLabels: {{- include "casecluster.selector" . | nindent 14 }}
      ports: [{port: replication}, {port: admission}, {port: api}]
    - from: {{ toJson .Values.networkPolicy.clients }}
      ports: [{port: api}, {port: https}]
    - from: {{ toJson .Values.networkPolicy.metrics }}
      ports: [{port: metrics}]
{{- end }}

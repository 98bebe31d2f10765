# Gives each pod its name. Nodes must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes
  labels: {{- include "casecluster.selector" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "casecluster.selector" . | nindent 4 }}
  ports:
    - {name: api, port: 7400}
    - {name: replication, port: 7410}
    - {name: admission, port: 7420}
    - {name: metrics, port: 7490}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "casecluster.selector" . | nindent 4 }}
spec:
  selector: {{- include "casecluster.selector" . | nindent 4 }}
  ports:
    - {name: api, port: 7400}
    - {name: https, port: 7480, appProtocol: https}

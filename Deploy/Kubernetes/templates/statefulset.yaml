apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "casecluster.selector" . | nindent 4 }}
spec:
  replicas: {{ if .Values.restore.rescueSecret }}0{{ else }}{{ .Values.replicas }}{{ end }}
  serviceName: {{ .Release.Name }}-nodes
  # No node is ready before a second one runs. Updates still go one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "casecluster.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "casecluster.selector" . | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "casecluster.pod" . | nindent 6 }}
        - name: secret
          secret: {secretName: {{ .Values.existingSecret | default .Release.Name }}, defaultMode: 0440}
      terminationGracePeriodSeconds: 45
      affinity:
        podAntiAffinity:
          {{- $nodes := dict "matchLabels" (include "casecluster.selector" . | fromYaml) | toJson }}
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {{ $nodes }}}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
            - weight: 100
              podAffinityTerm: {topologyKey: {{ . }}, labelSelector: {{ $nodes }}}
            {{- end }}
      containers:
        - name: casenode
          {{- include "casecluster.container" . | nindent 10 }}
          {{- $service := printf "%s.%s.svc" .Release.Name .Release.Namespace }}
          args:
            - --peers={{ include "casecluster.peers" . }}
            - --cluster-secret-file=/etc/casecluster/secret/cluster.secret
            - --certificate-hosts={{ .Release.Name }},{{ .Release.Name }}.{{ .Release.Namespace }},{{ $service }},{{ $service }}.{{ .Values.clusterDomain }}
            - --console-listen-host=0.0.0.0
            - --operations-listen-host=0.0.0.0
            {{- if .Values.ingress.enabled }}
            - --public-url=https://{{ .Values.ingress.host }}
            {{- with .Values.ingress.trustedProxies }}
            - {{ printf "--trusted-proxies=%s" (join " " .) | quote }}
            {{- end }}
            {{- end }}
            {{- if and .Release.IsInstall .Values.bootstrap (not .Values.restore.rescueSecret) }}
            - --bootstrap
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          ports:
            - {name: api, containerPort: 7400}
            - {name: replication, containerPort: 7410}
            - {name: admission, containerPort: 7420}
            - {name: https, containerPort: 7480}
            - {name: metrics, containerPort: 7490}
          # A node that recovers its data or waits for its cluster is alive, and not ready.
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            # The pod leaves its service's endpoints before the node stops.
            preStop:
              exec: {command: [sleep, "5"]}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec: {{- include "casecluster.claim" . | nindent 8 }}

{{- if .Values.restore.rescueSecret }}
{{- $claim := printf "data-%s-0" .Release.Name }}
{{- if not (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim) }}
# The StatefulSet's first pod takes this claim over.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  labels: {{- include "casecluster.selector" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec: {{- include "casecluster.claim" . | nindent 2 }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-restore-{{ .Release.Revision }}
spec:
  backoffLimit: 0
  template:
    spec:
      {{- include "casecluster.pod" . | nindent 6 }}
        - name: secret
          secret: {secretName: {{ .Values.restore.rescueSecret }}, defaultMode: 0440}
        - name: data
          persistentVolumeClaim: {claimName: {{ $claim }}}
      restartPolicy: Never
      containers:
        - name: restore
          {{- include "casecluster.container" . | nindent 10 }}
          args:
            - restore
            - --rescue-file=/etc/casecluster/secret/rescue.json
            {{- range .Values.restore.args }}
            - {{ . | quote }}
            {{- end }}
{{- end }}

apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Release.Name }}
  annotations: {{ toJson .Values.serviceAccount.annotations }}
{{- if not .Values.existingSecret }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
data:
  {{- $present := lookup "v1" "Secret" .Release.Namespace .Release.Name }}
  cluster.secret: {{ dig "data" "cluster.secret" (randBytes 32 | b64enc) $present | quote }}
{{- end }}

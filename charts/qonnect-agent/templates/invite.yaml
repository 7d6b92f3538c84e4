{{- with .Values.invite }}
apiVersion: v1
kind: Secret
metadata:
  name: qonnect-agent-invite
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "qonnect-agent.labels" $ | nindent 4 }}
data:
  token: {{ trim . | b64enc | quote }}
{{- end }}

{{- if (.Values.networkPolicy).enabled }}
# Agent and watchdog accept no connections but those for their metrics, and the probes of other agents.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: qonnect-agent
  namespace: {{ .Release.Namespace }}
  labels: {{- include "qonnect-agent.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: metrics}]
      {{- with .Values.networkPolicy.metricsFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- if ne (include "qonnect-agent.driver" .) "values" }}
    - ports: [{port: 7946}]
    {{- end }}
{{- end }}

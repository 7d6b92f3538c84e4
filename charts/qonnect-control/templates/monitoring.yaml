{{- if ((.Values.metrics).podMonitor).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}-control
  namespace: {{ .Release.Namespace }}
  labels: {{- merge (include "qonnect-control.labels" . | fromYaml) (.Values.metrics.labels | default dict) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  podMetricsEndpoints:
    - port: metrics
{{- end }}
{{- if ((.Values.metrics).rules).enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}-alerts
  namespace: {{ .Release.Namespace }}
  labels: {{- merge (include "qonnect-control.labels" . | fromYaml) (.Values.metrics.labels | default dict) | toYaml | nindent 4 }}
spec: {{- .Files.Get "files/alerts.yaml" | fromYaml | toYaml | nindent 2 }}
{{- end }}
{{- if ((.Values.metrics).dashboard).enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "qonnect-control.metadata" (dict "root" . "component" "dashboard") | nindent 2 }}
    grafana_dashboard: "1"
data:
  qonnect.json: {{ .Files.Get "files/dashboard.json" | quote }}
{{- end }}

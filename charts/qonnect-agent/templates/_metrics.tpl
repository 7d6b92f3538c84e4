{{/*
The values of metrics, with defaults: `helm upgrade --reuse-values` from an earlier version brings none.
A PodMonitor needs metrics at the pod's address.
*/}}
{{- define "qonnect-agent.metrics" -}}
{{- $metrics := .Values.metrics | default dict }}
{{- $monitored := ($metrics.podMonitor).enabled | default false }}
enabled: {{ or $monitored $metrics.enabled | default false }}
host: {{ ternary "0.0.0.0" ($metrics.host | default "127.0.0.1") $monitored | quote }}
port: {{ $metrics.port | default 9464 }}
{{- end }}

{{- define "qonnect-agent.telemetryEnv" -}}
{{- $metrics := include "qonnect-agent.metrics" . | fromYaml }}
{{- if $metrics.enabled }}
- {name: QONNECT_METRICS_ADDRESS, value: "{{ $metrics.host }}:{{ $metrics.port }}"}
{{- end }}
{{- with (.Values.traces).endpoint }}
- {name: OTEL_EXPORTER_OTLP_ENDPOINT, value: {{ . | quote }}}
{{- end }}
{{- end }}

{{/* The port of a container, and a liveness probe, if the kubelet can reach them. */}}
{{- define "qonnect-agent.metricsPort" -}}
{{- $metrics := include "qonnect-agent.metrics" . | fromYaml }}
{{- if and $metrics.enabled (ne $metrics.host "127.0.0.1") }}
ports:
  - {name: metrics, containerPort: {{ $metrics.port }}}
livenessProbe:
  httpGet: {path: /livez, port: metrics}
  initialDelaySeconds: 60
  timeoutSeconds: 10
  failureThreshold: 6
{{- end }}
{{- end }}

{{- $makesKeys := and (.Values.sealing).enabled (not .Values.sealing.undo) (not .Values.sealing.keySecret) }}
{{- range $name, $runs := dict "lead" true "streams" true "signals" (.Values.signals).sources "gateway" (.Values.gateway).login "keys" $makesKeys }}
{{- $component := dict "root" $ "component" $name }}
{{- if and $runs (include "qonnect-control.account" $component) }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "qonnect-control.metadata" $component | nindent 2 }}
  {{- with get (($.Values.serviceAccounts).annotations | default dict) $name }}
  annotations: {{ toJson . }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
{{- end }}

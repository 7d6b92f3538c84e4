{{- range list "lead" "streams" ((.Values.gateway).login | empty | ternary "" "gateway") | compact }}
---
# a node drain evicts one replica at a time
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "qonnect-control.metadata" (dict "root" $ "component" .) | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: {{ . }}, app.kubernetes.io/instance: {{ $.Release.Name | quote }}}
{{- end }}

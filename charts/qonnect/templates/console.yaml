{{- if and (.Values.console).enabled (eq (.Values.control.gateway).login "kubernetes") }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "qonnect.metadata" (dict "root" . "component" "console") | nindent 2 }}
automountServiceAccountToken: false
{{- range list "editor" "operator" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $.Release.Name }}-console-{{ . }}
  labels: {{- include "qonnect.labels" (dict "root" $ "component" "console") | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $.Release.Name }}-{{ . }}}
subjects:
  - {kind: ServiceAccount, name: qonnect-console, namespace: {{ $.Release.Namespace | quote }}}
{{- end }}
{{- end }}

{{- /* What `./qonnect rbac --custom-resources PLURAL.GROUP` adds. */}}
{{- if and .Values.rbac.create .Values.rbac.customResources }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: qonnect-agent-custom-resources
  labels: {{- include "qonnect-agent.labels" . | nindent 4 }}
rules:
  {{- range .Values.rbac.customResources }}
  {{- $parts := splitn "." 2 . }}
  - apiGroups: [{{ $parts._1 | quote }}]
    resources: [{{ $parts._0 | quote }}]
    verbs: [get, create, patch, delete, list, watch]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: qonnect-agent-custom-resources
  labels: {{- include "qonnect-agent.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: qonnect-agent-custom-resources}
subjects:
  - {kind: ServiceAccount, name: qonnect-agent, namespace: qonnect-system}
{{- end }}

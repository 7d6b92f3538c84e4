{{- $values := include "qonnect-control.gateway" . | fromYaml }}
{{- $reviews := eq ($values.login | default "") "kubernetes" }}
{{- if or $reviews (.Values.hub).enabled }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "qonnect-control.metadata" (dict "root" . "component" "gateway") | nindent 2 }}
automountServiceAccountToken: false
{{- if and $reviews (dig "createRoles" true $values.kubernetes) }}
---
# For its login, the gateway may create TokenReviews and SubjectAccessReviews.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ .Release.Namespace }}-{{ .Release.Name }}-gateway
  labels: {{- include "qonnect-control.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
subjects:
  - {kind: ServiceAccount, name: {{ .Release.Name }}-gateway, namespace: {{ .Release.Namespace | quote }}}
{{- /* Not aggregated into view and edit: rights in this cluster must not silently become rights in all members. */}}
{{- range $role, $verbs := dict "viewer" (dict "applications" "[list]") "editor" (dict "applications" "[list, update]") "operator" (dict "clusters" "[update]") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $.Release.Name }}-{{ $role }}
  labels: {{- include "qonnect-control.labels" $ | nindent 4 }}
rules:
  {{- range $resource, $list := $verbs }}
  - {apiGroups: [qonnect.io], resources: [{{ $resource }}], verbs: {{ $list }}}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

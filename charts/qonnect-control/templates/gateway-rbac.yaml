{{- $values := include "qonnect-control.gateway" . | fromYaml }}
{{- $reviews := eq ($values.login | default "") "kubernetes" }}
{{- if and $reviews (dig "createRoles" true $values.kubernetes) }}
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
{{- /* The viewer has no rule on applications, since in a hub that would show the values of Secrets. The editor, who can
read them through a pod anyway, has one for writing a hub's resources. Gateways of earlier releases ask only for the rules
on applications and clusters. */}}
{{- $viewer := dict "gatewayaccess" "[view]" }}
{{- $editor := dict "gatewayaccess" "[view, change]" "applications" "[list, update]" }}
{{- $operator := dict "gatewayaccess" "[operate]" "clusters" "[update]" }}
{{- range $role, $verbs := dict "viewer" $viewer "editor" $editor "operator" $operator }}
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

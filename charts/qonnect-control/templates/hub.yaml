{{- if (.Values.hub).enabled }}
{{- $hub := dict "root" . "component" "hub" }}
{{- $global := printf "%s-%s-hub" .Release.Namespace .Release.Name }}
{{- $account := dict "kind" "ServiceAccount" "name" (printf "%s-gateway" .Release.Name) "namespace" .Release.Namespace }}
{{- .Files.Get "files/application-crd.yaml" }}
---
{{ .Files.Get "files/tenant-crd.yaml" }}
{{- if .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy" }}
---
{{ .Files.Get "files/orphan-policy.yaml" }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $global }}
  labels: {{- include "qonnect-control.labels" . | nindent 4 }}
rules:
  - {apiGroups: [qonnect.io], resources: [applications, tenants], verbs: [list, watch, patch]}
  - {apiGroups: [qonnect.io], resources: [applications/status, tenants/status], verbs: [patch]}
  - {apiGroups: [""], resources: [events], verbs: [create]}
  # to tell the deletion of a resource from that of its namespace or its definition
  - {apiGroups: [""], resources: [namespaces], verbs: [get]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], resourceNames: [applications.qonnect.io, tenants.qonnect.io], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $global }}
  labels: {{- include "qonnect-control.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $global }}}
subjects: [{{ toJson $account }}]
---
# For RoleBindings of teams. Not aggregated into edit: rights in this cluster must not silently become rights in all members.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .Release.Name }}-team
  labels: {{- include "qonnect-control.labels" . | nindent 4 }}
rules:
  - {apiGroups: [qonnect.io], resources: [applications], verbs: [get, list, watch, create, update, patch, delete]}
  - {apiGroups: [qonnect.io], resources: [gatewayaccess], verbs: [view, change]}
  - {apiGroups: [""], resources: [events], verbs: [get, list, watch]}
---
# For a ClusterRoleBinding of the platform team, or of the tool that applies its folder. Teams get no right to tenants.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .Release.Name }}-tenant-admin
  labels: {{- include "qonnect-control.labels" . | nindent 4 }}
rules:
  - {apiGroups: [qonnect.io], resources: [tenants], verbs: [get, list, watch, create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "qonnect-control.metadata" $hub | nindent 2 }}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [qonnect-hub], verbs: [get, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "qonnect-control.metadata" $hub | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .Release.Name }}-hub}
subjects: [{{ toJson $account }}]
{{- end }}

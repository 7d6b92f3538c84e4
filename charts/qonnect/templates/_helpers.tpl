{{/* Labels of an object. Takes the root and the component. */}}
{{- define "qonnect.labels" -}}
{{ include "qonnect.selector" . }}
app.kubernetes.io/name: {{ .root.Chart.Name }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
{{- end }}

{{- define "qonnect.selector" -}}
app.kubernetes.io/component: {{ .component }}
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- end }}

{{- define "qonnect.metadata" -}}
name: qonnect-{{ .component }}
namespace: {{ .root.Release.Namespace }}
labels: {{- include "qonnect.labels" . | nindent 2 }}
{{- end }}

{{/* Pod settings that comply with the restricted Pod Security Standard. Takes the root. */}}
{{- define "qonnect.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- $context := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- /* OpenShift assigns ids from the range of the namespace, and refuses others. */}}
{{- if not (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
{{- $context = merge $context (dict "runAsUser" 1000 "fsGroup" 1000) }}
{{- end }}
securityContext: {{ .Values.podSecurityContext | default $context | toJson }}
{{- with .Values.control.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* Where and as whom a pod runs. Takes the values of its server. */}}
{{- define "qonnect.placement" -}}
{{- range $field, $value := pick . "nodeSelector" "tolerations" "serviceAccountName" }}
{{- with $value }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{- define "qonnect.container" -}}
securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end }}

{{/* The volume "data" of a StatefulSet. Takes the server's values. */}}
{{- define "qonnect.claim" -}}
volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      {{- with .storageClass }}
      storageClassName: {{ . | quote }}
      {{- end }}
      resources: {requests: {storage: {{ .storage }}}}
{{- end }}

{{/* A Service and a NetworkPolicy for a server. Takes the root, the component, the Service's name, the port, and a port that is open to all. */}}
{{- define "qonnect.access" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ .service }}
  namespace: {{ .root.Release.Namespace }}
  labels: {{- include "qonnect.labels" . | nindent 4 }}
spec:
  selector: {{- include "qonnect.selector" . | nindent 4 }}
  ports:
    - {name: tcp-clients, port: {{ .port }}}
{{- if .root.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "qonnect.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "qonnect.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app.kubernetes.io/instance: {{ .root.Release.Name | quote }}}}
      ports: [{port: {{ .port }}}]
    {{- with .openPort }}
    - ports: [{port: {{ . }}}]
    {{- end }}
{{- end }}
{{- end }}

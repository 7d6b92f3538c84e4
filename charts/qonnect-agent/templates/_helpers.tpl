{{- define "qonnect-agent.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The labels of a pod. Those by which the chart selects pods cannot be replaced. */}}
{{- define "qonnect-agent.podLabels" -}}
{{ merge (include "qonnect-agent.labels" . | fromYaml) (omit (.Values.podLabels | default dict) "app.kubernetes.io/component") | toYaml }}
{{- end }}

{{/* Everything that is missing, at once. What is there and wrong, values.schema.json refuses. */}}
{{- define "qonnect-agent.check" -}}
{{- $missing := list }}
{{- if ne .Release.Namespace "qonnect-system" }}
{{- $missing = append $missing (printf "The namespace is %q; the agent keeps what it must remember in qonnect-system. Add: --namespace qonnect-system --create-namespace" .Release.Namespace) }}
{{- end }}
{{- $invited := include "qonnect-agent.invitedCluster" . }}
{{- if and .Values.invite (not $invited) }}
{{- $missing = append $missing "invite is cut off or changed, or is no invitation of QONNECT. Copy the whole line that `./qonnect join NAME --invite` printed" }}
{{- end }}
{{- if and $invited .Values.cluster (ne $invited .Values.cluster) }}
{{- $missing = append $missing (printf "invite is an invitation for %s, and cluster is %s. Use the invitation in the cluster that it is for" $invited .Values.cluster) }}
{{- end }}
{{- if not (or .Values.invite .Values.cluster) }}
{{- $missing = append $missing "cluster is not set; it must be the name that this cluster joined with. Join it by `./qonnect join NAME`, and add: --set cluster=NAME" }}
{{- end }}
{{- if not (or .Values.invite .Values.kafka.bootstrapServers) }}
{{- $missing = append $missing "kafka.bootstrapServers is not set; it must be where the federation's Kafka is. Add: --set kafka.bootstrapServers=HOST:PORT" }}
{{- end }}
{{- if not .Values.image.repository }}
{{- $missing = append $missing "image.repository is not set; there is no public image. Build and push it (docs/tasks/install.md), and add: --set image.repository=REGISTRY/qonnect-agent" }}
{{- end }}
{{- if and .Values.heartbeatInterval .Values.watchdog.enabled }}
{{- $missing = append $missing "heartbeatInterval and watchdog.enabled are both set, but a watchdog needs a heartbeat every second. Remove one of them" }}
{{- end }}
{{- if $missing }}
{{- /* As a part of another chart, this chart has its values under its name. */}}
{{- $prefix := ternary (printf "%s." .Chart.Name) "" (contains "/charts/" .Template.BasePath) }}
{{- fail (printf "\n\n- %s\n" (join "\n- " $missing | replace "--set " (print "--set " $prefix))) }}
{{- end }}
{{- end }}

{{/* The cluster that the token of an invitation names; empty without a token, or if the token has another form. */}}
{{- define "qonnect-agent.invitedCluster" -}}
{{- $token := .Values.invite | default "" | trim }}
{{- if and (le (len $token) 8192) (regexMatch `^qonnect-invite\.[a-z0-9-]{1,63}\.[0-9]{1,11}\.[\w-]+\.[\w-]*\.[\w-]{43}$` $token) }}
{{- index (splitList "." $token) 1 }}
{{- end }}
{{- end }}

{{/* What the pods of agent and watchdog share. */}}
{{- define "qonnect-agent.pod" -}}
enableServiceLinks: false
{{- with .Values.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.podSecurityContext }}
securityContext: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- include "qonnect-agent.tolerations" .Values.tolerations }}
{{- end }}

{{/* Those of the values, and a short stay on a node that is lost, where the values say nothing of it. */}}
{{- define "qonnect-agent.tolerations" -}}
{{- $given := list }}
{{- range . }}{{ $given = append $given (.key | default "") }}{{ end }}
tolerations:
  {{- range list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable" }}
  {{- if not (has . $given) }}
  # a lost node is left after 10 s instead of the usual 5 minutes, in which the whole cluster would count as lost
  - {key: {{ . }}, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
  {{- end }}
  {{- end }}
  {{- with . }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The image of the Jobs that copy volumes. The values that `helm upgrade --reuse-values` keeps may lack the key. */}}
{{- define "qonnect-agent.moverImage" -}}
{{- $image := (.Values.mover | default dict).image | default dict -}}
{{- $beside := regexReplaceAll "[^/]+$" .Values.image.repository "qonnect-mover" -}}
{{ $image.repository | default $beside }}:{{ $image.tag | default .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* What their containers share. */}}
{{- define "qonnect-agent.container" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
readinessProbe:
  exec: {command: [test, -f, /tmp/ready]}
  periodSeconds: 5
{{- include "qonnect-agent.metricsPort" . }}
{{- end }}

{{- /* The connectivity driver. `helm upgrade --reuse-values` may bring values that have no connectivity. */}}
{{- define "qonnect-agent.driver" -}}
{{ (.Values.connectivity).driver | default "values" }}
{{- end }}

{{- define "qonnect-control.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The labels of a pod. Those by which the chart selects pods cannot be replaced. */}}
{{- define "qonnect-control.podLabels" -}}
{{ merge (include "qonnect-control.labels" . | fromYaml) (omit (.Values.podLabels | default dict) "app.kubernetes.io/component") | toYaml }}
{{- end }}

{{/* Reports all missing values at once. values.schema.json rejects wrong ones. */}}
{{- define "qonnect-control.check" -}}
{{- $missing := list }}
{{- if not .Values.kafka.bootstrapServers }}
{{- $missing = append $missing "kafka.bootstrapServers is not set; it must be where Kafka is, which this chart does not bring. Add: --set kafka.bootstrapServers=HOST:PORT" }}
{{- end }}
{{- if not .Values.etcd.endpoints }}
{{- $missing = append $missing "etcd.endpoints is not set; it must be where etcd is, which this chart does not bring. Add: --set etcd.endpoints=http://HOST:PORT" }}
{{- end }}
{{- if not .Values.image.repository }}
{{- $missing = append $missing "image.repository is not set; there is no public image. Build and push it (docs/tasks/install.md), and add: --set image.repository=REGISTRY/qonnect-control" }}
{{- end }}
{{- if and (.Values.sealing).refuseClear (not (or .Values.sealing.enabled .Values.sealing.undo)) }}
{{- $missing = append $missing "sealing.refuseClear is set, but nothing is sealed, so every Secret would be refused. Add: --set sealing.enabled=true" }}
{{- end }}
{{- if $missing }}
{{- /* As a part of another chart, this chart has its values under its name. */}}
{{- $prefix := ternary (printf "%s." .Chart.Name) "" (contains "/charts/" .Template.BasePath) }}
{{- fail (printf "\n\n- %s\n" (join "\n- " $missing | replace "--set " (print "--set " $prefix))) }}
{{- end }}
{{- end }}

{{/* The name of a component's service account; empty = it uses the default one. Takes the root and the component. */}}
{{- define "qonnect-control.account" -}}
{{- $values := .root.Values }}
{{- $needed := dict "keys" true "gateway" (or ($values.hub).enabled (eq (($values.gateway).login | default "") "kubernetes")) }}
{{- if or (get $needed .component) ($values.serviceAccounts).create (get (($values.serviceAccounts).annotations | default dict) .component) }}
{{- .root.Release.Name }}-{{ .component }}
{{- end }}
{{- end }}

{{/* Pod settings shared by all processes. Takes the root and the component. */}}
{{- define "qonnect-control.pod" -}}
{{- $selector := dict "app.kubernetes.io/component" .component "app.kubernetes.io/instance" .root.Release.Name }}
{{- /* Kubernetes refills a removed name from the deprecated field serviceAccount, although that account is deleted. */}}
serviceAccountName: {{ include "qonnect-control.account" . | default "default" }}
{{- with .root.Values }}
# only a gateway and the Job that makes keys talk to Kubernetes, with a token that they mount themselves
automountServiceAccountToken: false
enableServiceLinks: false
{{- with .imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .podSecurityContext }}
{{- /* OpenShift assigns the group from the range of the namespace, and refuses the default of this chart. */}}
{{- $assigned := and ($.root.Capabilities.APIVersions.Has "security.openshift.io/v1") (eq (int .fsGroup) 10001) }}
securityContext: {{- ternary (omit . "fsGroup") . $assigned | toYaml | nindent 2 }}
{{- end }}
{{- with .priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with .nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- include "qonnect-control.tolerations" .tolerations }}
{{- end }}
# Replicas are spread over nodes and zones. A replica waits for room on its node rather than sharing another.
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: DoNotSchedule
    # nodes that take no pods, such as one that is drained, do not count
    nodeTaintsPolicy: Honor
    matchLabelKeys: [pod-template-hash]
    labelSelector: {matchLabels: {{ toJson $selector }}}
  {{- /* Only a preference: as a requirement it would exclude nodes without a zone label. */}}
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
    nodeTaintsPolicy: Honor
    matchLabelKeys: [pod-template-hash]
    labelSelector: {matchLabels: {{ toJson $selector }}}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: topology.kubernetes.io/zone
          labelSelector: {matchLabels: {{ toJson $selector }}}
{{- end }}

{{/* Tolerations from the values, and short ones for lost nodes unless the values set them. */}}
{{- define "qonnect-control.tolerations" -}}
{{- $given := list }}
{{- range . }}{{ $given = append $given (.key | default "") }}{{ end }}
tolerations:
  {{- range list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable" }}
  {{- if not (has . $given) }}
  # a lost node is left after 10 s instead of the usual 5 minutes
  - {key: {{ . }}, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
  {{- end }}
  {{- end }}
  {{- with . }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* Container settings shared by all processes. */}}
{{- define "qonnect-control.container" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
readinessProbe:
  exec: {command: [test, -f, /tmp/ready]}
  periodSeconds: 5
{{- include "qonnect-control.metricsPort" . }}
{{- end }}

{{- define "qonnect-control.env" -}}
- name: QONNECT_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
- {name: QONNECT_BOOTSTRAP_SERVERS, value: {{ .Values.kafka.bootstrapServers | quote }}}
{{- if .Values.kafka.secret }}
- {name: QONNECT_KAFKA_CONFIG, value: /etc/qonnect/kafka/client.properties}
{{- end }}
- {name: QONNECT_PROFILE, value: {{ .Values.profile | quote }}}
{{- with .Values.partitions }}
- {name: QONNECT_PARTITIONS, value: {{ . | quote }}}
{{- end }}
- {name: QONNECT_READY_FILE, value: /tmp/ready}
{{- include "qonnect-control.telemetryEnv" . }}
{{- end }}

{{- define "qonnect-control.mounts" -}}
- {name: tmp, mountPath: /tmp}
{{- if .Values.kafka.secret }}
- {name: kafka, mountPath: /etc/qonnect/kafka, readOnly: true}
{{- end }}
{{- end }}

{{- define "qonnect-control.volumes" -}}
- name: tmp
  emptyDir: {}
{{- with .Values.kafka.secret }}
- name: kafka
  secret: {secretName: {{ . | quote }}}
{{- end }}
{{- end }}

{{/* Metadata for each object. Takes the root and the component. */}}
{{- define "qonnect-control.metadata" -}}
name: {{ .root.Release.Name }}-{{ .component }}
namespace: {{ .root.Release.Namespace }}
labels:
  {{- include "qonnect-control.labels" .root | nindent 2 }}
  app.kubernetes.io/component: {{ .component }}
{{- end }}

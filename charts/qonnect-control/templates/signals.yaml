{{- if (.Values.signals).sources }}
{{- $signals := dict "root" . "component" "signals" }}
{{- $file := dict "sources" .Values.signals.sources | toJson }}
{{- if and .Values.kafka.secret (not .Values.signals.kafkaSecret) }}
{{- fail "\n\n- signals.kafkaSecret is not set; sources must not write to Kafka as leads and Streams do. Name a Secret like kafka.secret, for a user with the rights of `qonnect acls feed`.\n" }}
{{- end }}
{{- /* The shared templates see the credentials of signals in the place of the others. */}}
{{- $own := dict "Values" (deepCopy .Values) }}
{{- $_ := set $own.Values.kafka "secret" .Values.signals.kafkaSecret }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "qonnect-control.metadata" $signals | nindent 2 }}
data:
  sources.yaml: {{ $file | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "qonnect-control.metadata" $signals | nindent 2 }}
spec:
  # a second replica would double the requests to services with limits, and values outlast a restart
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/component: signals, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  template:
    metadata:
      labels:
        {{- include "qonnect-control.podLabels" . | nindent 8 }}
        app.kubernetes.io/component: signals
      # the checksum restarts the pod when the sources change
      annotations: {{- merge (dict "qonnect.io/sources-checksum" (sha256sum $file)) (.Values.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "qonnect-control.pod" $signals | nindent 6 }}
      containers:
        - name: signals
          command: [qonnect-signals]
          {{- include "qonnect-control.container" . | nindent 10 }}
          {{- with .Values.signals.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          env:
            {{- include "qonnect-control.env" $own | nindent 12 }}
            - {name: QONNECT_SIGNALS_FILE, value: /etc/qonnect/signals/sources.yaml}
            {{- with .Values.signals.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            {{- include "qonnect-control.mounts" $own | nindent 12 }}
            - {name: sources, mountPath: /etc/qonnect/signals, readOnly: true}
      volumes:
        {{- include "qonnect-control.volumes" $own | nindent 8 }}
        # one folder, so that sources name their keys and files by relative paths, as they do outside a cluster
        - name: sources
          projected:
            sources:
              - configMap: {name: {{ .Release.Name }}-signals}
              {{- range .Values.signals.secrets }}
              - secret: {name: {{ . | quote }}}
              {{- end }}
              {{- range .Values.signals.configMaps }}
              - configMap: {name: {{ . | quote }}}
              {{- end }}
{{- end }}

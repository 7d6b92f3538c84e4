{{- include "qonnect-agent.check" . }}
{{- $kafkaSecret := ternary .Values.kafka.secret "" (empty .Values.invite) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: qonnect-agent
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "qonnect-agent.labels" . | nindent 4 }}
    app.kubernetes.io/component: agent
spec:
  replicas: 1
  # a new agent takes over from the old one once it knows everything, so that the cluster is heard all the time
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {app.kubernetes.io/component: agent, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  template:
    metadata:
      labels:
        {{- include "qonnect-agent.podLabels" . | nindent 8 }}
        app.kubernetes.io/component: agent
      {{- $annotations := .Values.podAnnotations | default dict }}
      {{- with .Values.invite }}
      {{- /* A new invitation restarts the agent, which then uses it. */}}
      {{- $annotations = merge (dict "qonnect.io/invite-checksum" (trim . | sha256sum)) $annotations }}
      {{- end }}
      {{- with $annotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: qonnect-agent
      {{- include "qonnect-agent.pod" . | nindent 6 }}
      # the last heartbeat, after which the leads wait for the next agent, is tried for 20 s
      terminationGracePeriodSeconds: 45
      containers:
        - name: agent
          command: [qonnect-agent]
          {{- include "qonnect-agent.container" . | nindent 10 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          env:
            {{- if .Values.invite }}
            - {name: QONNECT_INVITE, valueFrom: {secretKeyRef: {name: qonnect-agent-invite, key: token}}}
            {{- else }}
            - {name: QONNECT_CLUSTER, value: {{ .Values.cluster | quote }}}
            - {name: QONNECT_BOOTSTRAP_SERVERS, value: {{ .Values.kafka.bootstrapServers | quote }}}
            {{- if $kafkaSecret }}
            - {name: QONNECT_KAFKA_CONFIG, value: /etc/qonnect/kafka/client.properties}
            {{- end }}
            {{- end }}
            {{- if or (not .Values.invite) (ne .Values.profile "default") }}
            - {name: QONNECT_PROFILE, value: {{ .Values.profile | quote }}}
            {{- end }}
            {{- if or (not .Values.invite) (ne .Values.systemId "qonnect") }}
            - {name: QONNECT_SYSTEM_ID, value: {{ .Values.systemId | quote }}}
            {{- end }}
            - {name: QONNECT_MOVER_IMAGE, value: {{ include "qonnect-agent.moverImage" . | quote }}}
            - {name: QONNECT_READY_FILE, value: /tmp/ready}
            {{- include "qonnect-agent.telemetryEnv" . | nindent 12 }}
            {{- range $kind, $names := .Values.map }}
            {{- $pairs := list }}
            {{- range $written, $local := $names }}{{ $pairs = append $pairs (printf "%s=%s" $written $local) }}{{ end }}
            {{- with $pairs }}
            - {name: QONNECT_MAP_{{ snakecase $kind | upper }}, value: {{ join "," . | quote }}}
            {{- end }}
            {{- end }}
            {{- with .Values.heartbeatInterval }}
            - {name: QONNECT_HEARTBEAT_INTERVAL, value: {{ . | quote }}}
            {{- end }}
            {{- with .Values.apiPatience }}
            - {name: QONNECT_API_PATIENCE, value: {{ . | quote }}}
            {{- end }}
            {{- with .Values.claimRetention }}
            - {name: QONNECT_CLAIM_RETENTION, value: {{ . | quote }}}
            {{- end }}
            {{- with .Values.latencyTo }}
            - {name: QONNECT_LATENCY_TO, value: {{ . | quote }}}
            {{- end }}
            {{- if ne (include "qonnect-agent.driver" .) "values" }}
            - {name: QONNECT_PROBE_ADDRESS, value: "0.0.0.0:7946"}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if $kafkaSecret }}
            - {name: kafka, mountPath: /etc/qonnect/kafka, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- with $kafkaSecret }}
        - name: kafka
          secret: {secretName: {{ . | quote }}}
        {{- end }}

{{- if and .Values.kafka.enabled .Values.kafka.strimzi }}
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  {{- include "qonnect.metadata" (dict "root" . "component" "broker") | nindent 2 }}
    strimzi.io/cluster: qonnect
spec:
  replicas: 1
  roles: [controller, broker]
  storage: {{ if .Values.kafka.storage }}{type: persistent-claim, size: {{ .Values.kafka.storage }}{{ with .Values.kafka.storageClass }}, class: {{ quote . }}{{ end }}}{{ else }}{type: ephemeral}{{ end }}
  resources: {{- toYaml .Values.kafka.resources | nindent 4 }}
  jvmOptions: {-Xmx: 512m}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  # Strimzi names its Service qonnect-kafka-bootstrap after this.
  name: qonnect
  namespace: {{ .Release.Namespace }}
spec:
  kafka:
    listeners:
      - name: plain
        port: 9092
        type: internal
        tls: false
        {{- if .Values.networkPolicy.enabled }}
        networkPolicyPeers:
          - podSelector: {matchLabels: {app.kubernetes.io/instance: {{ .Release.Name | quote }}}}
        {{- end }}
      {{- if .Values.strimzi.users }}
      - name: users
        port: 9093
        type: {{ .Values.strimzi.listener | default "internal" }}
        tls: true
        authentication: {type: {{ .Values.strimzi.authentication }}}
    # The pods of this release use the plain listener, where every client is ANONYMOUS.
    authorization: {type: simple, superUsers: [ANONYMOUS]}
      {{- end }}
    config:
      auto.create.topics.enable: false
      offsets.topic.replication.factor: 1
      transaction.state.log.replication.factor: 1
      transaction.state.log.min.isr: 1
  {{- if or .Values.strimzi.topics .Values.strimzi.users }}
  entityOperator:
    {{- if .Values.strimzi.users }}
    userOperator: {}
    {{- end }}
    {{- if .Values.strimzi.topics }}
    topicOperator: {}
    # The KafkaTopics outlive this operator. With its finalizer on them, the namespace could never be deleted.
    template:
      topicOperatorContainer:
        env: [{name: STRIMZI_USE_FINALIZERS, value: "false"}]
    {{- end }}
  {{- end }}
{{- end }}

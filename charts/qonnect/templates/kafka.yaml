{{- if and .Values.kafka.enabled (not .Values.kafka.strimzi) }}
{{- $kafka := dict "root" . "component" "kafka" "service" "qonnect-kafka-bootstrap" "port" 9092 }}
{{- $external := .Values.kafka.external | default dict }}
{{- if $external.host }}{{ $_ := set $kafka "openPort" 9095 }}{{ end }}
{{ include "qonnect.access" $kafka }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "qonnect.metadata" $kafka | nindent 2 }}
data:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@127.0.0.1:9093
    controller.listener.names=CONTROLLER
    {{- if $external.host }}
    {{- $host := ternary (printf "[%s]" $external.host) $external.host (contains ":" $external.host) }}
    # FORWARDED is for a command line that cannot reach EXTERNAL, and uses kubectl port-forward
    listeners=CLIENTS://:9092,CONTROLLER://127.0.0.1:9093,BROKER://127.0.0.1:9094,EXTERNAL://:9095,FORWARDED://127.0.0.1:19096
    advertised.listeners=CLIENTS://qonnect-kafka-bootstrap.{{ .Release.Namespace }}.svc:9092,BROKER://127.0.0.1:9094,EXTERNAL://{{ $host }}:{{ $external.port }},FORWARDED://127.0.0.1:19096
    listener.security.protocol.map=CLIENTS:SASL_SSL,CONTROLLER:PLAINTEXT,BROKER:PLAINTEXT,EXTERNAL:SASL_SSL,FORWARDED:SASL_SSL
    ssl.keystore.type=PEM
    ssl.keystore.location=/secrets/keystore.pem
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    # only the two plain listeners on loopback have anonymous clients
    super.users=User:ANONYMOUS;User:qonnect.admin
    # The administrator's password comes from a Secret, so that it works before any user exists. All others use SCRAM.
    sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN
    config.providers=folder
    config.providers.folder.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    {{- range list "clients" "external" "forwarded" }}
    listener.name.{{ . }}.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
    listener.name.{{ . }}.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_qonnect.admin="${folder:/secrets:password}";
    {{- end }}
    # limits the memory that a client can take before it has logged in
    sasl.server.max.receive.size=8192
    num.network.threads=2
    {{- else }}
    # BROKER is for the broker itself and for kubectl port-forward
    listeners=CLIENTS://:9092,CONTROLLER://127.0.0.1:9093,BROKER://127.0.0.1:9094
    advertised.listeners=CLIENTS://qonnect-kafka-bootstrap.{{ .Release.Namespace }}.svc:9092,BROKER://127.0.0.1:9094
    listener.security.protocol.map=CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT,BROKER:PLAINTEXT
    {{- end }}
    inter.broker.listener.name=BROKER
    log.dirs=/data/log
    log.cleaner.dedupe.buffer.size=16777216
    auto.create.topics.enable=false
    offsets.topic.num.partitions=1
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
    group.initial.rebalance.delay.ms=0
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "qonnect.metadata" $kafka | nindent 2 }}
spec:
  serviceName: qonnect-kafka-bootstrap
  selector:
    matchLabels: {{- include "qonnect.selector" $kafka | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "qonnect.labels" $kafka | fromYaml) (.Values.kafka.podLabels | default dict) | toYaml | nindent 8 }}
      {{- if $external.host }}
      annotations: {qonnect.io/checksum: {{ pick $external "host" "port" "checksum" | toJson | sha256sum | quote }}}
      {{- end }}
    spec:
      {{- include "qonnect.pod" . | nindent 6 }}
      {{- include "qonnect.placement" .Values.kafka | indent 6 }}
      containers:
        - name: kafka
          image: {{ .Values.kafka.image | quote }}
          {{- include "qonnect.container" . | nindent 10 }}
          # Java is started directly, because the image's scripts write to its root file system.
          command:
            - sh
            - -ec
            - |
              export CLASSPATH='/opt/kafka/libs/*'
              [ -f /data/log/meta.properties ] || java kafka.tools.StorageTool format --config /config/server.properties \
                --cluster-id "$(head -c 16 /dev/urandom | base64 | tr '+/' 'ab' | cut -c 1-22)"
              exec java -Xmx512m -Dlog4j2.level=INFO kafka.Kafka /config/server.properties
          readinessProbe:
            tcpSocket: {port: 9092}
            periodSeconds: 2
          resources: {{- toYaml .Values.kafka.resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /config, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            {{- if $external.host }}
            - {name: secrets, mountPath: /secrets, readOnly: true}
            {{- end }}
      volumes:
        - {name: config, configMap: {name: qonnect-kafka}}
        - {name: tmp, emptyDir: {}}
        {{- if $external.host }}
        - name: secrets
          projected:
            sources:
              - secret: {name: qonnect-kafka-broker, items: [{key: keystore.pem, path: keystore.pem}]}
              - secret: {name: qonnect-kafka-admin, items: [{key: password, path: password}]}
        {{- end }}
        {{- if not .Values.kafka.storage }}
        - {name: data, emptyDir: {}}
        {{- end }}
  {{- if .Values.kafka.storage }}
  {{- include "qonnect.claim" .Values.kafka | nindent 2 }}
  {{- end }}
{{- end }}

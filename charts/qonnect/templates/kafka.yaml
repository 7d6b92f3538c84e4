{{- if and .Values.kafka.enabled (not .Values.kafka.strimzi) }}
{{- $kafka := dict "root" . "component" "kafka" "service" "qonnect-kafka-bootstrap" "port" 9092 }}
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
    # BROKER is for the broker itself and for kubectl port-forward
    listeners=CLIENTS://:9092,CONTROLLER://127.0.0.1:9093,BROKER://127.0.0.1:9094
    advertised.listeners=CLIENTS://qonnect-kafka-bootstrap.{{ .Release.Namespace }}.svc:9092,BROKER://127.0.0.1:9094
    listener.security.protocol.map=CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT,BROKER:PLAINTEXT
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
      labels: {{- include "qonnect.labels" $kafka | nindent 8 }}
    spec:
      {{- include "qonnect.pod" . | nindent 6 }}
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
      volumes:
        - {name: config, configMap: {name: qonnect-kafka}}
        - {name: tmp, emptyDir: {}}
        {{- if not .Values.kafka.storage }}
        - {name: data, emptyDir: {}}
        {{- end }}
  {{- with .Values.kafka.storage }}
  {{- include "qonnect.claim" . | nindent 2 }}
  {{- end }}
{{- end }}

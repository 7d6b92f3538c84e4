{{- if .Values.etcd.enabled }}
{{- $etcd := dict "root" . "component" "etcd" "service" "qonnect-etcd" "port" 2379 }}
{{ include "qonnect.access" $etcd }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "qonnect.metadata" $etcd | nindent 2 }}
spec:
  serviceName: qonnect-etcd
  selector:
    matchLabels: {{- include "qonnect.selector" $etcd | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "qonnect.labels" $etcd | fromYaml) (.Values.etcd.podLabels | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "qonnect.pod" . | nindent 6 }}
      {{- include "qonnect.placement" .Values.etcd | indent 6 }}
      containers:
        - name: etcd
          image: {{ .Values.etcd.image | quote }}
          {{- include "qonnect.container" . | nindent 10 }}
          command:
            - /usr/local/bin/etcd
            - --data-dir=/data/etcd
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://qonnect-etcd:2379
            - --listen-peer-urls=http://127.0.0.1:2380
            - --initial-advertise-peer-urls=http://127.0.0.1:2380
            - --initial-cluster=default=http://127.0.0.1:2380
            - --auto-compaction-retention=1h
          readinessProbe:
            httpGet: {path: /health, port: 2379}
            periodSeconds: 2
            timeoutSeconds: 5
          resources: {{- toYaml .Values.etcd.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
      {{- if not .Values.etcd.storage }}
      volumes:
        - {name: data, emptyDir: {}}
      {{- end }}
  {{- if .Values.etcd.storage }}
  {{- include "qonnect.claim" .Values.etcd | nindent 2 }}
  {{- end }}
{{- end }}

{{- define "qonnect.joinSpec" -}}
{{- $join := dict "root" . "component" "join" }}
{{- $control := .Values.control -}}
spec:
  # The first attempts fail while Kafka starts.
  backoffLimit: 8
  template:
    metadata:
      labels: {{- merge (include "qonnect.labels" $join | fromYaml) (.Values.control.podLabels | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "qonnect.pod" . | nindent 6 }}
      {{- include "qonnect.placement" .Values.control | indent 6 }}
      restartPolicy: OnFailure
      containers:
        - name: join
          image: "{{ $control.image.repository }}:{{ $control.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ $control.image.pullPolicy }}
          {{- include "qonnect.container" . | nindent 10 }}
          command:
            - qonnect
            - join
            - {{ .Values.agent.cluster | quote }}
            - --if-absent
            - --tier={{ .Values.join.tier }}
            {{- if ne .Values.agent.connectivity.driver "values" }}
            - --connectivity={{ .Values.agent.connectivity.driver }}
            {{- end }}
            {{- with .Values.agent.connectivity.expose }}
            - --expose={{ . }}
            {{- end }}
            {{- with and (eq (.Values.agent.connectivity.expose | default "") "load-balancer") .Values.agent.connectivity.loadBalancer }}
            {{- range $key, $value := .annotations }}
            - {{ printf "--load-balancer-annotation=%s=%s" $key $value | quote }}
            {{- end }}
            {{- with .class }}
            - {{ printf "--load-balancer-class=%s" . | quote }}
            {{- end }}
            {{- with .sourceRanges }}
            - {{ printf "--load-balancer-source-ranges=%s" (join "," .) | quote }}
            {{- end }}
            {{- end }}
          env:
            - {name: QONNECT_BOOTSTRAP_SERVERS, value: {{ $control.kafka.bootstrapServers | quote }}}
            {{- with $control.partitions }}
            - {name: QONNECT_PARTITIONS, value: {{ . | quote }}}
            {{- end }}
            {{- if $control.kafka.secret }}
            - {name: QONNECT_KAFKA_CONFIG, value: /etc/qonnect/kafka/client.properties}
            {{- end }}
          resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 384Mi}}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if $control.kafka.secret }}
            - {name: kafka, mountPath: /etc/qonnect/kafka, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- with $control.kafka.secret }}
        - {name: kafka, secret: {secretName: {{ . | quote }}}}
        {{- end }}
{{- end }}
{{- if and .Values.agent.enabled .Values.join.enabled .Release.IsInstall }}
{{- /*
For Argo CD and `helm template`, every rendering is an installation. The pod of a Job cannot be changed, so a Job with
another image or other values gets another name.
*/}}
{{- $spec := include "qonnect.joinSpec" . }}
{{- $metadata := include "qonnect.metadata" (dict "root" . "component" "join") | fromYaml }}
{{- $_ := set $metadata "name" (printf "%s-%s" (trunc 54 $metadata.name) (sha256sum $spec | trunc 8)) }}
# This is no hook: with --wait, hooks run only after the agent is ready, which needs the registration.
apiVersion: batch/v1
kind: Job
metadata: {{- toYaml $metadata | nindent 2 }}
{{ $spec }}
{{- end }}

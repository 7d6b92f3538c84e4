{{- $streams := dict "root" . "component" "streams" }}
apiVersion: apps/v1
# not a StatefulSet, which would not replace an instance on a lost node until that node is back or deleted
kind: Deployment
metadata:
  {{- include "qonnect-control.metadata" $streams | nindent 2 }}
spec:
  replicas: {{ .Values.streams.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/component: streams, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  template:
    metadata:
      labels:
        {{- include "qonnect-control.podLabels" . | nindent 8 }}
        app.kubernetes.io/component: streams
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "qonnect-control.pod" $streams | nindent 6 }}
      # the two Kafka Streams applications get 10 s each to close
      terminationGracePeriodSeconds: 40
      containers:
        - name: streams
          command: [qonnect-streams]
          {{- include "qonnect-control.container" . | nindent 10 }}
          resources: {{- toYaml .Values.streams.resources | nindent 12 }}
          env:
            {{- include "qonnect-control.env" . | nindent 12 }}
            {{- with include "qonnect-control.keysEnv" . }}{{ nindent 12 . }}{{ end }}
            - {name: QONNECT_STATE_DIR, value: /var/lib/qonnect/state}
            {{- if .Values.cloudEstimates }}
            - {name: QONNECT_CLOUD_ESTIMATES, value: "true"}
            {{- end }}
            {{- if .Values.requireDeclaredLabels }}
            - {name: QONNECT_REQUIRE_DECLARED_LABELS, value: "true"}
            {{- end }}
            {{- if (.Values.sealing).undo }}
            - {name: QONNECT_SEALING, value: undo}
            {{- else if (.Values.sealing).enabled }}
            - {name: QONNECT_SEALING, value: "true"}
            {{- if .Values.sealing.refuseClear }}
            - {name: QONNECT_REFUSE_CLEAR_SECRETS, value: "true"}
            {{- end }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            {{- include "qonnect-control.mounts" . | nindent 12 }}
            {{- with include "qonnect-control.keysMount" . }}{{ nindent 12 . }}{{ end }}
            - {name: state, mountPath: /var/lib/qonnect}
      volumes:
        {{- include "qonnect-control.volumes" . | nindent 8 }}
        {{- with include "qonnect-control.keysVolume" . }}{{ nindent 8 . }}{{ end }}
        # the state is restored from Kafka at every start
        - name: state
          emptyDir: {}

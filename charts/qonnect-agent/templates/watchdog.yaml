{{- if .Values.watchdog.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: qonnect-watchdog
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "qonnect-agent.labels" . | nindent 4 }}
    app.kubernetes.io/component: watchdog
spec:
  # two, on two nodes: one of them does not die with the agent
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/component: watchdog, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  template:
    metadata:
      labels:
        {{- include "qonnect-agent.podLabels" . | nindent 8 }}
        app.kubernetes.io/component: watchdog
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: qonnect-watchdog
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          # nodes that take no pods, such as one that is drained, do not count
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels: {app.kubernetes.io/component: watchdog, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
      {{- include "qonnect-agent.pod" . | nindent 6 }}
      containers:
        - name: watchdog
          command: [qonnect-watchdog]
          {{- include "qonnect-agent.container" . | nindent 10 }}
          resources: {{- toYaml .Values.watchdog.resources | nindent 12 }}
          env:
            {{- if and .Values.invite (eq .Values.profile "default") }}
            # the container starts once the agent has joined, and has written this Secret
            - {name: QONNECT_PROFILE, valueFrom: {secretKeyRef: {name: qonnect-agent-membership, key: profile}}}
            {{- else }}
            - {name: QONNECT_PROFILE, value: {{ .Values.profile | quote }}}
            {{- end }}
            - {name: QONNECT_READY_FILE, value: /tmp/ready}
            {{- include "qonnect-agent.telemetryEnv" . | nindent 12 }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: qonnect-watchdog
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "qonnect-agent.labels" . | nindent 4 }}
    app.kubernetes.io/component: watchdog
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/component: watchdog, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
{{- end }}

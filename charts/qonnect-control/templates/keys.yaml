{{- /*
No template makes the keys. Under `helm template` and Argo CD a template cannot look up what exists, so each rendering would
make new ones. The Job leaves existing keys alone, and its Secret belongs to no release, so it outlives an uninstallation.
*/}}
{{- define "qonnect-control.keysJobSpec" -}}
spec:
  backoffLimit: 6
  # exit code 1 is a refusal, such as for keys that are lost, which another attempt would repeat
  podFailurePolicy:
    rules:
      - action: FailJob
        onExitCodes: {containerName: keys, operator: In, values: [1]}
  template:
    metadata:
      labels:
        {{- include "qonnect-control.podLabels" . | nindent 8 }}
        app.kubernetes.io/component: keys
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- omit (include "qonnect-control.pod" (dict "root" . "component" "keys") | fromYaml) "topologySpreadConstraints" "affinity" | toYaml | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: keys
          command:
            - qonnect
            - keys
            - create
            - --secret={{ include "qonnect-control.keySecret" . }}
            - --service-account=/etc/qonnect/kubernetes
            - --wait-for-kafka=10m
          {{- pick (include "qonnect-control.container" . | fromYaml) "image" "imagePullPolicy" "securityContext" | toYaml | nindent 10 }}
          resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 384Mi}}
          env:
            - {name: QONNECT_BOOTSTRAP_SERVERS, value: {{ .Values.kafka.bootstrapServers | quote }}}
            {{- if .Values.kafka.secret }}
            - {name: QONNECT_KAFKA_CONFIG, value: /etc/qonnect/kafka/client.properties}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            {{- include "qonnect-control.mounts" . | nindent 12 }}
            - {name: kubernetes, mountPath: /etc/qonnect/kubernetes, readOnly: true}
      volumes:
        {{- include "qonnect-control.volumes" . | nindent 8 }}
        - name: kubernetes
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 600}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
              - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
{{- end }}
{{- if and (.Values.sealing).enabled (not .Values.sealing.undo) (not .Values.sealing.keySecret) }}
{{- $metadata := include "qonnect-control.metadata" (dict "root" . "component" "keys") | fromYaml }}
# The Job can neither change nor delete keys. Kubernetes cannot limit the right to create to one name.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- toYaml $metadata | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - {apiGroups: [""], resources: [secrets], verbs: [get], resourceNames: [{{ include "qonnect-control.keySecret" . | quote }}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $metadata.name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $metadata.name }}, namespace: {{ .Release.Namespace | quote }}}
---
{{- /* The pod of a Job cannot be changed, so a Job with another image or other values gets another name. */}}
{{- $spec := include "qonnect-control.keysJobSpec" . }}
{{- $_ := set $metadata "name" (printf "%s-%s" (trunc 54 $metadata.name | trimSuffix "-") (sha256sum $spec | trunc 8)) }}
# This is no hook: the Job needs Kafka, which the same release may bring, and a failed hook would hold up an upgrade.
apiVersion: batch/v1
kind: Job
metadata: {{- toYaml $metadata | nindent 2 }}
{{ $spec }}
{{- end }}

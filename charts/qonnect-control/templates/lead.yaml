{{- include "qonnect-control.check" . }}
{{- $lead := dict "root" . "component" "lead" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "qonnect-control.metadata" $lead | nindent 2 }}
spec:
  replicas: {{ .Values.lead.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/component: lead, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  template:
    metadata:
      labels:
        {{- include "qonnect-control.podLabels" . | nindent 8 }}
        app.kubernetes.io/component: lead
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "qonnect-control.pod" $lead | nindent 6 }}
      containers:
        - name: lead
          command: [qonnect-lead]
          {{- include "qonnect-control.container" . | nindent 10 }}
          resources: {{- toYaml .Values.lead.resources | nindent 12 }}
          env:
            {{- include "qonnect-control.env" . | nindent 12 }}
            {{- with include "qonnect-control.keysEnv" . }}{{ nindent 12 . }}{{ end }}
            - {name: QONNECT_SYSTEM_ID, value: {{ .Values.systemId | quote }}}
            - {name: QONNECT_ETCD_ENDPOINTS, value: {{ .Values.etcd.endpoints | quote }}}
            {{- if .Values.etcd.caSecret }}
            - {name: QONNECT_ETCD_CA, value: /etc/qonnect/etcd-ca/ca.crt}
            {{- end }}
            {{- if .Values.etcd.certSecret }}
            - {name: QONNECT_ETCD_CERT, value: /etc/qonnect/etcd-cert/tls.crt}
            - {name: QONNECT_ETCD_KEY, value: /etc/qonnect/etcd-cert/tls.key}
            {{- end }}
            {{- with .Values.etcd.userSecret }}
            - name: QONNECT_ETCD_USER
              valueFrom: {secretKeyRef: {name: {{ . | quote }}, key: username}}
            - {name: QONNECT_ETCD_PASSWORD_FILE, value: /etc/qonnect/etcd-user/password}
            {{- end }}
            {{- if .Values.lead.routes }}
            - {name: QONNECT_ROUTES_DIR, value: /etc/qonnect/routes}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            {{- include "qonnect-control.mounts" . | nindent 12 }}
            {{- with include "qonnect-control.keysMount" . }}{{ nindent 12 . }}{{ end }}
            {{- if .Values.etcd.caSecret }}
            - {name: etcd-ca, mountPath: /etc/qonnect/etcd-ca, readOnly: true}
            {{- end }}
            {{- if .Values.etcd.certSecret }}
            - {name: etcd-cert, mountPath: /etc/qonnect/etcd-cert, readOnly: true}
            {{- end }}
            {{- if .Values.etcd.userSecret }}
            - {name: etcd-user, mountPath: /etc/qonnect/etcd-user, readOnly: true}
            {{- end }}
            {{- if .Values.lead.routes }}
            - {name: routes, mountPath: /etc/qonnect/routes, readOnly: true}
            {{- end }}
      volumes:
        {{- include "qonnect-control.volumes" . | nindent 8 }}
        {{- with include "qonnect-control.keysVolume" . }}{{ nindent 8 . }}{{ end }}
        {{- with .Values.etcd.caSecret }}
        - name: etcd-ca
          secret: {secretName: {{ . | quote }}}
        {{- end }}
        {{- with .Values.etcd.certSecret }}
        - name: etcd-cert
          secret: {secretName: {{ . | quote }}}
        {{- end }}
        {{- with .Values.etcd.userSecret }}
        - name: etcd-user
          secret: {secretName: {{ . | quote }}}
        {{- end }}
        {{- with .Values.lead.routes }}
        - name: routes
          configMap: {name: {{ . | quote }}}
        {{- end }}

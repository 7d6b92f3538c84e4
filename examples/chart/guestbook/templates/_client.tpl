{{- define "guestbook.client" -}}
image: {{ .Values.image }}
resources: {requests: {cpu: 50m, memory: 32Mi}}
env:
- {name: SCHEMA, value: {{ .Values.schema | quote }}}
- {name: PGHOST, value: db}
- {name: PGUSER, value: postgres}
- {name: PGCONNECT_TIMEOUT, value: "3"}
- {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
{{- end }}

apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  labels: {part: web}
  annotations: {helm.sh/hook: "post-install,pre-upgrade"}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: migrate
        command:
        - sh
        - -c
        - |
          until pg_isready; do sleep 1; done
          psql -X --single-transaction -v ON_ERROR_STOP=1 -c "$0" \
            -c 'CREATE TABLE IF NOT EXISTS migrations (version int, at timestamp DEFAULT now())' \
            -c "INSERT INTO migrations VALUES ($SCHEMA)"
        - {{ .Values.migration | quote }}
        {{- include "guestbook.client" . | nindent 8 }}

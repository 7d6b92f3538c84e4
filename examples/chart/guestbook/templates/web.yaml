apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data:
  notes: |
    #!/bin/sh
    # Answers /cgi-bin/notes/write?NUMBER, /cgi-bin/notes/rows, /cgi-bin/notes/migrations and /cgi-bin/notes/schema.
    case $PATH_INFO in
      /write) sql="INSERT INTO notes VALUES (:'id')" ;;
      /rows) sql='SELECT id FROM notes' ;;
      /migrations) sql='SELECT version FROM migrations ORDER BY at' ;;
      *) sql="SELECT $SCHEMA" ;;
    esac
    status='200 OK'
    result=$(echo "$sql" | psql -XqAt -v ON_ERROR_STOP=1 -v id="$QUERY_STRING" 2>&1) || status='503 Service Unavailable'
    printf 'HTTP/1.0 %s\r\nContent-Type: text/plain\r\nContent-Length: %s\r\n\r\n%s' "$status" "${#result}" "$result"
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{name: http, port: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {part: web}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: web
        command: [busybox, httpd, -f, -p, "8080", -h, /www]
        {{- include "guestbook.client" . | nindent 8 }}
        volumeMounts: [{name: scripts, mountPath: /www/cgi-bin}]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
      volumes: [{name: scripts, configMap: {name: web, defaultMode: 365}}]

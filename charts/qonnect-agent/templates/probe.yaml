{{- if ne (include "qonnect-agent.driver" .) "values" }}
# The agent reports the addresses of this Service, and the agents of other clusters connect to them.
apiVersion: v1
kind: Service
metadata:
  name: qonnect-probe
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "qonnect-agent.labels" . | nindent 4 }}
    qonnect.io/export: probe
spec:
  type: {{ get (dict "nodes" "NodePort" "load-balancer" "LoadBalancer") (.Values.connectivity.expose | default "") | default "ClusterIP" }}
  selector: {app.kubernetes.io/component: agent, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  ports:
    - {name: tcp-probe, port: 7946}
{{- end }}

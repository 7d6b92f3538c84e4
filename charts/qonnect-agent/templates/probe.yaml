{{- if ne (include "qonnect-agent.driver" .) "values" }}
{{- $balancer := ternary (.Values.connectivity.loadBalancer | default dict) dict (eq (.Values.connectivity.expose | default "") "load-balancer") }}
# The agent reports the addresses of this Service, and the agents of other clusters connect to them.
apiVersion: v1
kind: Service
metadata:
  name: qonnect-probe
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "qonnect-agent.labels" . | nindent 4 }}
    qonnect.io/export: probe
  {{- with $balancer.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ get (dict "nodes" "NodePort" "load-balancer" "LoadBalancer") (.Values.connectivity.expose | default "") | default "ClusterIP" }}
  {{- with $balancer.class }}
  loadBalancerClass: {{ . | quote }}
  {{- end }}
  {{- with $balancer.sourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {app.kubernetes.io/component: agent, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
  ports:
    - {name: tcp-probe, port: 7946}
{{- end }}

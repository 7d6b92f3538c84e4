{{- if and .Values.kafka.enabled (.Values.kafka.external).host }}
{{- if .Values.kafka.strimzi }}
{{- fail "kafka.external is not for a broker of Strimzi. Open that one with strimzi.users and strimzi.listener." }}
{{- end }}
{{- if not .Values.control.kafka.secret }}
{{- fail "kafka.external needs a certificate and users. Let `qonnect install` make them (docs/tasks/install.md)." }}
{{- end }}
{{- with .Values.kafka.external }}
{{- if and .sourceRanges (eq .type "NodePort") }}
{{- fail "kafka.external.sourceRanges (--allow-from) holds only for a load balancer. Guard a node port with the firewall of the nodes." }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  {{- include "qonnect.metadata" (dict "root" $ "component" "kafka-external") | nindent 2 }}
  {{- with .annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ .type }}
  {{- with and (eq .type "LoadBalancer") .class }}
  loadBalancerClass: {{ . | quote }}
  {{- end }}
  {{- with .sourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {{- include "qonnect.selector" (dict "root" $ "component" "kafka") | nindent 4 }}
  ports:
    - name: tls-members
      port: 9095
      {{- with .nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- end }}
{{- end }}

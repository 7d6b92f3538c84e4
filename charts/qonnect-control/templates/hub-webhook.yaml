{{- if (.Values.hub).enabled }}
{{- $webhook := dict "root" . "component" "webhook" }}
{{- $name := printf "%s-webhook" .Release.Name }}
{{- $host := printf "%s-gateway.%s.svc" .Release.Name .Release.Namespace }}
{{- $tls := dict }}
{{- if .Values.hub.issuerRef }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "qonnect-control.metadata" $webhook | nindent 2 }}
spec:
  secretName: {{ $name }}
  dnsNames: [{{ $host | quote }}]
  privateKey: {encoding: PKCS8}
  issuerRef: {{ toJson .Values.hub.issuerRef }}
{{- else }}
{{- /* An upgrade keeps the certificate. Without a cluster to look at, as under Argo CD, each rendering makes a new one. */}}
{{- if .Release.IsUpgrade }}
{{- $tls = (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{- end }}
{{- if not (get $tls "ca.crt") }}
{{- $authority := genCA $name 3650 }}
{{- $certificate := genSignedCert $host nil (list $host) 3650 $authority }}
{{- $tls = dict "ca.crt" (b64enc $authority.Cert) "tls.crt" (b64enc $certificate.Cert) "tls.key" (b64enc $certificate.Key) }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "qonnect-control.metadata" $webhook | nindent 2 }}
type: kubernetes.io/tls
data: {{- toYaml $tls | nindent 2 }}
{{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ .Release.Namespace }}-{{ $name }}
  labels: {{- include "qonnect-control.labels" . | nindent 4 }}
  {{- if not $tls }}
  annotations: {cert-manager.io/inject-ca-from: {{ .Release.Namespace }}/{{ $name }}}
  {{- end }}
webhooks:
  - name: applications.qonnect.io
    admissionReviewVersions: [v1]
    sideEffects: None
    # a resource that is stored unchecked gets the same refusal in its status
    failurePolicy: Ignore
    timeoutSeconds: 10
    rules:
      - {apiGroups: [qonnect.io], apiVersions: [v1alpha1], resources: [applications], operations: [CREATE, UPDATE]}
    matchConditions:
      - {name: spec-changes, expression: "oldObject == null || object.metadata.generation != oldObject.metadata.generation"}
    clientConfig:
      service: {namespace: {{ .Release.Namespace | quote }}, name: {{ .Release.Name }}-gateway, path: /validate}
      {{- with $tls }}
      caBundle: {{ get . "ca.crt" }}
      {{- end }}
{{- end }}

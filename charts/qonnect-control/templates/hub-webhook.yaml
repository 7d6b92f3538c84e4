{{- if (.Values.hub).enabled }}
{{- $webhook := dict "root" . "component" "webhook" }}
{{- $name := printf "%s-webhook" .Release.Name }}
{{- $host := printf "%s-gateway.%s.svc" .Release.Name .Release.Namespace }}
{{- $tls := dict }}
{{- $injection := dict }}
{{- $failurePolicy := .Values.hub.failurePolicy | default "Ignore" }}
{{- if and .Values.hub.caBundle (not .Values.hub.existingSecret) }}
{{- fail "hub.caBundle is the authority of hub.existingSecret, which is not set. Set both, or neither." }}
{{- end }}
{{- if .Values.hub.existingSecret }}
{{- if .Values.hub.issuerRef }}
{{- fail "hub.existingSecret and hub.issuerRef both provide the webhook's certificate. Set only one." }}
{{- end }}
{{- if not .Values.hub.caBundle }}
{{- fail "hub.existingSecret needs hub.caBundle, the authority that has signed its certificate. Add --set-file hub.caBundle=ca.crt." }}
{{- end }}
{{- if or (not (contains "-----BEGIN CERTIFICATE-----" .Values.hub.caBundle)) (contains "PRIVATE KEY" .Values.hub.caBundle) }}
{{- fail "hub.caBundle must be certificates in PEM, not encoded in base64 and without a private key. Use --set-file hub.caBundle=ca.crt." }}
{{- end }}
{{- $tls = dict "ca.crt" (b64enc .Values.hub.caBundle) }}
{{- else if .Values.hub.issuerRef }}
{{- $injection = dict "cert-manager.io/inject-ca-from" (printf "%s/%s" .Release.Namespace $name) }}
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
{{- $service := dict "namespace" .Release.Namespace "name" (printf "%s-gateway" .Release.Name) }}
{{- $trust := dict }}
{{- with $tls }}
{{- $trust = dict "caBundle" (get . "ca.crt") }}
{{- end }}
{{- $metadata := dict "name" (printf "%s-%s" .Release.Namespace $name) "labels" (include "qonnect-control.labels" . | fromYaml) }}
{{- with $injection }}
{{- $_ := set $metadata "annotations" . }}
{{- end }}
{{- $validate := merge (dict "service" (merge (dict "path" "/validate") $service)) $trust }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {{- toYaml $metadata | nindent 2 }}
webhooks:
  - name: applications.qonnect.io
    admissionReviewVersions: [v1]
    sideEffects: None
    # a resource that is stored unchecked gets the same refusal in its status
    failurePolicy: {{ $failurePolicy }}
    timeoutSeconds: 10
    rules:
      - {apiGroups: [qonnect.io], apiVersions: [v1alpha1], resources: [applications], operations: [CREATE, UPDATE]}
    matchConditions:
      - {name: spec-changes, expression: "oldObject == null || object.metadata.generation != oldObject.metadata.generation"}
    clientConfig: {{- toYaml $validate | nindent 6 }}
  - name: tenants.qonnect.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: {{ $failurePolicy }}
    timeoutSeconds: 10
    rules:
      - {apiGroups: [qonnect.io], apiVersions: [v1alpha1], resources: [tenants], scope: Cluster, operations: [CREATE, UPDATE, DELETE]}
    matchConditions:
      - {name: spec-changes, expression: "object == null || oldObject == null || object.metadata.generation != oldObject.metadata.generation"}
    clientConfig: {{- toYaml $validate | nindent 6 }}
{{- if include "qonnect-control.hubNamesUsers" . }}
---
{{ .Files.Get "files/author-policy.yaml" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {{- toYaml $metadata | nindent 2 }}
webhooks:
  - name: author.qonnect.io
    admissionReviewVersions: [v1]
    sideEffects: None
    # without an answer, the author of the change is its field manager
    failurePolicy: Ignore
    reinvocationPolicy: IfNeeded
    timeoutSeconds: 5
    rules:
      - {apiGroups: [qonnect.io], apiVersions: [v1alpha1], resources: [applications, tenants], operations: [CREATE, UPDATE]}
    matchConditions:
      - name: spec-or-note-changes
        expression: >-
          oldObject == null || object.?spec != oldObject.?spec
          || object.metadata.?annotations[?'qonnect.io/changed-by'] != oldObject.metadata.?annotations[?'qonnect.io/changed-by']
    clientConfig: {{- merge (dict "service" (merge (dict "path" "/author") $service)) $trust | toYaml | nindent 6 }}
{{- end }}
{{- end }}

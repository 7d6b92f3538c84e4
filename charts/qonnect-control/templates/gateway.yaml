{{- include "qonnect-control.gatewayCheck" . }}
{{- $values := include "qonnect-control.gateway" . | fromYaml }}
{{- if $values.login }}
{{- $gateway := dict "root" . "component" "gateway" }}
{{- $name := printf "%s-gateway" .Release.Name }}
{{- $selector := dict "app.kubernetes.io/component" "gateway" "app.kubernetes.io/instance" .Release.Name }}
{{- $oidc := ternary $values.oidc dict (eq $values.login "oidc") }}
{{- $grants := dict "grants" $oidc.grants | toJson }}
{{- /* The shared templates see the credentials of the gateway in the place of the others. */}}
{{- $own := dict "Values" (deepCopy .Values) }}
{{- $_ := set $own.Values.kafka "secret" ($values.kafkaSecret | default "") }}
{{- $container := include "qonnect-control.container" . | fromYaml }}
{{- $_ := set $container "ports" (prepend ($container.ports | default list) (dict "name" "http" "containerPort" 8480)) }}
{{- if not $container.livenessProbe }}
{{- $_ := set $container "livenessProbe" (dict "tcpSocket" (dict "port" "http") "initialDelaySeconds" 60 "failureThreshold" 6) }}
{{- end }}
{{- if $oidc }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "qonnect-control.metadata" $gateway | nindent 2 }}
data:
  grants.yaml: {{ $grants | quote }}
---
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "qonnect-control.metadata" $gateway | nindent 2 }}
spec:
  replicas: {{ $values.replicas }}
  selector:
    matchLabels: {{ toJson $selector }}
  template:
    metadata:
      labels:
        {{- include "qonnect-control.labels" . | nindent 8 }}
        app.kubernetes.io/component: gateway
      # the checksum restarts the pods when the grants change
      annotations: {{- merge (dict "qonnect.io/grants-checksum" (sha256sum $grants)) (.Values.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "qonnect-control.pod" $gateway | nindent 6 }}
      {{- if not $oidc }}
      serviceAccountName: {{ $name }}
      {{- end }}
      containers:
        - name: gateway
          command: [qonnect-gateway]
          {{- toYaml $container | nindent 10 }}
          # the pod answers until proxies have learned that it ends
          lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
          resources: {{- toYaml $values.resources | nindent 12 }}
          env:
            {{- include "qonnect-control.env" $own | nindent 12 }}
            - {name: QONNECT_GATEWAY_ADDRESS, value: "0.0.0.0:8480"}
            - {name: QONNECT_GATEWAY_LOGIN, value: {{ $values.login }}}
            {{- $settings := dict "URL" $values.url }}
            {{- with $oidc }}
            {{- $settings = merge $settings (dict
                  "GRANTS_FILE" "/etc/qonnect/login/grants.yaml"
                  "COOKIE_KEY_FILE" "/etc/qonnect/login/cookie-key"
                  "OIDC_CLIENT_SECRET_FILE" (ternary "" "/etc/qonnect/login/client-secret" (.publicClient | default false))
                  "OIDC_CA" (ternary "" "/etc/qonnect/login/ca.crt" (empty .caSecret))
                  "OIDC_ISSUER" .issuer
                  "OIDC_CLIENT_ID" .clientId
                  "OIDC_AUDIENCE" .audience
                  "OIDC_SCOPES" (join " " .scopes)
                  "OIDC_USER_CLAIM" .userClaim
                  "OIDC_GROUPS_CLAIM" .groupsClaim) }}
            {{- else }}
            {{- $_ := set $settings "KUBERNETES_AUDIENCE" $values.kubernetes.audience }}
            {{- end }}
            {{- range $variable, $value := $settings }}
            {{- if $value }}
            - {name: QONNECT_GATEWAY_{{ $variable }}, value: {{ $value | quote }}}
            {{- end }}
            {{- end }}
            {{- with $values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            {{- include "qonnect-control.mounts" $own | nindent 12 }}
            - {name: login, mountPath: {{ empty $oidc | ternary "/var/run/secrets/kubernetes.io/serviceaccount" "/etc/qonnect/login" }}, readOnly: true}
      volumes:
        {{- include "qonnect-control.volumes" $own | nindent 8 }}
        - name: login
          projected:
            sources:
              {{- with $oidc }}
              - configMap: {name: {{ $name }}}
              - secret:
                  name: {{ .secret | quote }}
                  items:
                    - {key: cookie-key, path: cookie-key}
                    {{- if not .publicClient }}
                    - {key: client-secret, path: client-secret}
                    {{- end }}
              {{- with .caSecret }}
              - secret: {name: {{ . | quote }}, items: [{key: ca.crt, path: ca.crt}]}
              {{- end }}
              {{- else }}
              - serviceAccountToken: {path: token, expirationSeconds: 3600}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
              {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "qonnect-control.metadata" $gateway | nindent 2 }}
spec:
  selector: {{ toJson $selector }}
  ports:
    - {name: http, port: 8480, targetPort: http}
{{- if $values.ingress.enabled }}
{{- $host := (urlParse $values.url).host | splitList ":" | first }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "qonnect-control.metadata" $gateway | nindent 2 }}
  {{- with $values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  tls:
    - hosts: [{{ $host | quote }}]
      {{- with $values.ingress.tlsSecret }}
      secretName: {{ . | quote }}
      {{- end }}
  rules:
    - host: {{ $host | quote }}
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{ $name }}, port: {name: http}}}}
{{- end }}
{{- if (.Values.networkPolicy).enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "qonnect-control.metadata" $gateway | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{ toJson $selector }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
      {{- with .Values.networkPolicy.gatewayFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}

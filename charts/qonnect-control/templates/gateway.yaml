{{- include "qonnect-control.gatewayCheck" . }}
{{- $values := include "qonnect-control.gateway" . | fromYaml }}
{{- if $values.login }}
{{- $gateway := dict "root" . "component" "gateway" }}
{{- $name := printf "%s-gateway" .Release.Name }}
{{- $selector := dict "app.kubernetes.io/component" "gateway" "app.kubernetes.io/instance" .Release.Name }}
{{- $oidc := ternary $values.oidc dict (eq $values.login "oidc") }}
{{- $hub := (.Values.hub).enabled }}
{{- $grants := dict "grants" $oidc.grants | toJson }}
{{- /* The shared templates see the credentials of the gateway in the place of the others. */}}
{{- $own := dict "Values" (deepCopy .Values) }}
{{- $_ := set $own.Values.kafka "secret" ($values.kafkaSecret | default "") }}
{{- $container := include "qonnect-control.container" . | fromYaml }}
{{- $_ := set $container "ports" (prepend ($container.ports | default list) (dict "name" "http" "containerPort" 8480)) }}
{{- if $hub }}
{{- $_ := set $container "ports" (append $container.ports (dict "name" "webhook" "containerPort" 8443)) }}
{{- end }}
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
        {{- include "qonnect-control.podLabels" . | nindent 8 }}
        app.kubernetes.io/component: gateway
      # the checksum restarts the pods when the grants change
      annotations: {{- merge (dict "qonnect.io/grants-checksum" (sha256sum $grants)) (.Values.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "qonnect-control.pod" $gateway | nindent 6 }}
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
            {{- $settings := dict "URL" $values.url "TRUSTED_PROXIES" (join "," $values.trustedProxies) }}
            {{- with $oidc }}
            {{- $parameters := list }}
            {{- range $key, $value := .parameters }}
            {{- $parameters = append $parameters (printf "%s=%s" (urlquery $key) (urlquery $value)) }}
            {{- end }}
            {{- $settings = merge $settings (dict
                  "GRANTS_FILE" "/etc/qonnect/login/grants.yaml"
                  "COOKIE_KEY_FILE" "/etc/qonnect/login/cookie-key"
                  "OIDC_CLIENT_SECRET_FILE" (ternary "" "/etc/qonnect/login/client-secret" (.publicClient | default false))
                  "OIDC_CA" (ternary "" "/etc/qonnect/login/ca.crt" (empty .caSecret))
                  "OIDC_ISSUER" .issuer
                  "OIDC_CLIENT_ID" .clientId
                  "OIDC_DEVICE_CLIENT_ID" .deviceClientId
                  "OIDC_AUDIENCE" .audience
                  "OIDC_EXTRA_AUDIENCES" (join " " .extraAudiences)
                  "OIDC_EXTRA_ISSUERS" (join " " .extraIssuers)
                  "OIDC_REQUIRE_VERIFIED_EMAIL" .requireVerifiedEmail
                  "OIDC_PARAMETERS" (join "&" $parameters)
                  "OIDC_RENEW_AFTER" .renewAfter
                  "OIDC_MAX_SESSION" .maxSession
                  "OIDC_PROXY" .proxy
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
            {{- if $hub }}
            - {name: QONNECT_HUB_NAME, value: {{ .Values.hub.name | default "main" | quote }}}
            - {name: QONNECT_HUB_LEASE_NAMESPACE, value: {{ .Release.Namespace | quote }}}
            - {name: QONNECT_HUB_WEBHOOK_ADDRESS, value: "0.0.0.0:8443"}
            - {name: QONNECT_HUB_WEBHOOK_TLS, value: /etc/qonnect/webhook}
            {{- if include "qonnect-control.hubNamesUsers" . }}
            - {name: QONNECT_HUB_AUTHOR, value: user}
            {{- end }}
            {{- end }}
            {{- with $values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          volumeMounts:
            {{- include "qonnect-control.mounts" $own | nindent 12 }}
            {{- if $oidc }}
            - {name: login, mountPath: /etc/qonnect/login, readOnly: true}
            {{- end }}
            {{- if or $hub (not $oidc) }}
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
            {{- end }}
            {{- if $hub }}
            - {name: webhook, mountPath: /etc/qonnect/webhook, readOnly: true}
            {{- end }}
      volumes:
        {{- include "qonnect-control.volumes" $own | nindent 8 }}
        {{- with $oidc }}
        - name: login
          projected:
            sources:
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
        {{- end }}
        {{- if or $hub (not $oidc) }}
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 3600}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
        {{- end }}
        {{- if $hub }}
        - {name: webhook, secret: {secretName: {{ .Values.hub.existingSecret | default (printf "%s-webhook" .Release.Name) | quote }}}}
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
    {{- if $hub }}
    - {name: webhook, port: 443, targetPort: webhook}
    {{- end }}
{{- if $values.ingress.enabled }}
{{- $host := (urlParse $values.url).host | splitList ":" | first }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "qonnect-control.metadata" $gateway | nindent 2 }}
  {{- /* A cookie with a long refresh token does not fit into the 4 kB that ingress-nginx allows for the headers of a reply. */}}
  {{- $buffer := ternary (dict "nginx.ingress.kubernetes.io/proxy-buffer-size" "16k") dict (not (empty $oidc)) }}
  {{- with merge dict ($values.ingress.annotations | default dict) $buffer }}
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
    {{- if $hub }}
    # API servers call from addresses that no selector names
    - ports: [{port: webhook}]
    {{- end }}
{{- end }}
{{- end }}

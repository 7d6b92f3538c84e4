{{/* The values of the gateway, with defaults: `helm upgrade --reuse-values` from an earlier version brings none. */}}
{{- define "qonnect-control.gateway" -}}
{{- $resources := dict "requests" (dict "cpu" "100m" "memory" "256Mi") "limits" (dict "memory" "640Mi") }}
{{- $gateway := .Values.gateway | default dict | deepCopy }}
{{- range $key, $default := dict "replicas" 2 "resources" $resources "oidc" dict "kubernetes" dict "ingress" dict }}
{{- if not (hasKey $gateway $key) }}{{ $_ := set $gateway $key $default }}{{ end }}
{{- end }}
{{- toYaml $gateway }}
{{- end }}

{{/* Reports all missing values of the gateway at once. */}}
{{- define "qonnect-control.gatewayCheck" -}}
{{- $gateway := include "qonnect-control.gateway" . | fromYaml }}
{{- $missing := list }}
{{- if and $gateway.ingress.enabled (not $gateway.login) }}
{{- $missing = append $missing "gateway.login is not set; without a login no gateway runs for gateway.ingress. It must be oidc or kubernetes." }}
{{- end }}
{{- if and (.Values.hub).enabled (not $gateway.login) }}
{{- $missing = append $missing "gateway.login is not set; without a login no gateway runs for hub.enabled. It must be oidc or kubernetes." }}
{{- end }}
{{- if and $gateway.login .Values.kafka.secret (not $gateway.kafkaSecret) }}
{{- $missing = append $missing "gateway.kafkaSecret is not set; the gateway must not write to Kafka as leads and Streams do. Name a Secret like kafka.secret, for a user with the rights of `qonnect acls gateway`." }}
{{- end }}
{{- if and $gateway.ingress.enabled (not (hasPrefix "https://" ($gateway.url | default ""))) }}
{{- $missing = append $missing "gateway.url must be https://HOST with gateway.ingress, which takes its host from there." }}
{{- end }}
{{- if eq ($gateway.login | default "") "oidc" }}
{{- if not (or $gateway.url $gateway.ingress.enabled) }}
{{- $missing = append $missing "gateway.url is not set; it must be the address at which browsers reach the gateway, to which the provider sends them back." }}
{{- end }}
{{- range $key, $meaning := dict "issuer" "be the address of the OpenID provider" "clientId" "be the gateway's client ID at the provider" "secret" "name a Secret with the keys cookie-key and client-secret" "grants" "list who may do what" }}
{{- if not (get $gateway.oidc $key) }}
{{- $missing = append $missing (printf "gateway.oidc.%s is not set; it must %s (docs/tasks/single-sign-on.md)." $key $meaning) }}
{{- end }}
{{- end }}
{{- end }}
{{- if $missing }}
{{- fail (printf "\n\n- %s\n" (join "\n- " $missing)) }}
{{- end }}
{{- end }}

{{- /* files/rights.yaml is what `./qonnect rbac` prints, files/rights-DRIVER.yaml what --connectivity adds.
      The namespace is there by now, and in a pod no token is needed. */}}
{{- if .Values.rbac.create }}
{{- range splitList "\n---\n" (print (.Files.Get "files/rights.yaml") (.Files.Get (printf "files/rights-%s.yaml" (include "qonnect-agent.driver" .)))) }}
{{- $object := fromYaml . }}
{{- $wanted := or $.Values.watchdog.enabled (ne $object.metadata.name "qonnect-watchdog") }}
{{- if and $wanted (not (has $object.kind (list "Namespace" "Secret"))) }}
{{- with and (eq $object.kind "ServiceAccount") (get (($.Values.serviceAccounts).annotations | default dict) (trimPrefix "qonnect-" $object.metadata.name)) }}
{{- $_ := set $object.metadata "annotations" . }}
{{- end }}
---
{{ merge $object (dict "metadata" (dict "labels" (include "qonnect-agent.labels" $ | fromYaml))) | toYaml }}
{{- end }}
{{- end }}
{{- end }}

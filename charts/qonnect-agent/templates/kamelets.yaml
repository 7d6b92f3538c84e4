{{- with (.Values.kamelets | default dict).namespace }}
{{- $namespace := . }}
{{- range splitList "\n---\n" ($.Files.Get "files/kamelets.yaml") }}
{{- $kamelet := fromYaml . }}
{{- $_ := set $kamelet.metadata "namespace" $namespace }}
---
{{ toYaml $kamelet }}
{{- end }}
{{- end }}

{{/* The name of the Secret with the federation's keys. Empty: no process needs keys. */}}
{{- define "qonnect-control.keySecret" -}}
{{- with .Values.sealing }}
{{- if or .enabled .undo .keySecret }}{{ .keySecret | default (printf "%s-keys" $.Release.Name) }}{{ end }}
{{- end }}
{{- end }}

{{/* The next three give the keys to a pod. Only leads and Streams may include them. */}}
{{- define "qonnect-control.keysEnv" -}}
{{- if include "qonnect-control.keySecret" . -}}
- {name: QONNECT_KEYS_FILE, value: /etc/qonnect/keys/keys.json}
{{- end }}
{{- end }}

{{- define "qonnect-control.keysMount" -}}
{{- if include "qonnect-control.keySecret" . -}}
- {name: keys, mountPath: /etc/qonnect/keys, readOnly: true}
{{- end }}
{{- end }}

{{- define "qonnect-control.keysVolume" -}}
{{- with include "qonnect-control.keySecret" . -}}
- name: keys
  secret:
    secretName: {{ . | quote }}
    # without the keys, leads must still start and fail over what has no Secrets
    optional: true
    {{- if ($.Values.podSecurityContext).fsGroup }}
    defaultMode: 288 # 0440
    {{- end }}
{{- end }}
{{- end }}

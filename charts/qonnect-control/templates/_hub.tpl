{{/*
Not empty if the hub names the user who has changed a resource. That needs an admission policy, which keeps users from
writing another's name, and so Kubernetes 1.30.
*/}}
{{- define "qonnect-control.hubNamesUsers" -}}
{{- if .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy" }}true{{ end }}
{{- end }}

# The manifest for a krew index: kubectl krew install --manifest qonnect.yaml
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: qonnect
spec:
  version: v@VERSION@
  homepage: @HOMEPAGE@
  shortDescription: Run applications across clusters by their QoS
  description: |
    Publishes applications to a QONNECT federation, shows where their components run, and explains why.
  caveats: |
    On macOS, Java 25 or later must be installed.
  platforms:
    - selector: {matchLabels: {os: linux, arch: amd64}}
      uri: @URL@/qonnect-@VERSION@-linux-amd64.tar.gz
      sha256: @SHA256_AMD64@
      files: [{from: qonnect-@VERSION@/*, to: .}]
      bin: bin/qonnect
    - selector: {matchLabels: {os: linux, arch: arm64}}
      uri: @URL@/qonnect-@VERSION@-linux-arm64.tar.gz
      sha256: @SHA256_ARM64@
      files: [{from: qonnect-@VERSION@/*, to: .}]
      bin: bin/qonnect
    - selector: {matchLabels: {os: darwin}}
      uri: @URL@/qonnect-@VERSION@.tar.gz
      sha256: @SHA256@
      files: [{from: qonnect-@VERSION@/*, to: .}]
      bin: bin/qonnect

# Lets Flux keep the folder shop/ of your repository in the hub. The namespace shop must exist.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: applications, namespace: flux-system}
spec:
  url: https://git.example.org/platform/applications.git
  ref: {branch: main}
  interval: 1m
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: shop, namespace: flux-system}
spec:
  sourceRef: {kind: GitRepository, name: applications}
  path: ./shop
  targetNamespace: shop
  interval: 10m
  retryInterval: 1m
  prune: true
  wait: true     # until the resources are Ready
  timeout: 10m

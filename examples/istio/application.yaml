# Bookinfo in a mesh. Istio's objects are all listed with productpage, and each goes where it takes effect.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata:
  name: bookinfo
spec:
  namespaceLabels: {istio-injection: enabled}
  components:
  - name: productpage
    entry: Stays
    connectivity:
    - target: details
    - target: reviews
    manifestFiles: [manifests/productpage.yaml, manifests/security.yaml, manifests/traffic.yaml]
  - name: details
    manifestFiles: [manifests/details.yaml]
  - name: reviews
    connectivity:
    - target: ratings
    manifestFiles: [manifests/reviews.yaml]
  - name: ratings
    tier: edge
    manifestFiles: [manifests/ratings.yaml]
  qos:
    weights: {energy: 1, cost: 0, performance: 0}

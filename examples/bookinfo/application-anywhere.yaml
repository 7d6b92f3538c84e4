# The same for few clusters: only ratings is bound to a tier, everything else may run wherever it scores best.
apiVersion: qonnect.io/v1alpha1
kind: Application
metadata:
  name: bookinfo
spec:
  components:
  - name: productpage
    connectivity:
    - target: details
    - target: reviews
    manifestFiles: [manifests/productpage.yaml]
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

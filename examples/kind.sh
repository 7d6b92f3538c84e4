#!/bin/sh
# Starts a federation of three kind clusters from a checkout. The prices are invented.
# To remove it: kind delete clusters qonnect-cloud qonnect-fog qonnect-edge
set -eu
cd "$(dirname "$0")/.."
for program in kind kubectl helm java; do
  command -v $program >/dev/null || { echo "$program is missing. This script needs kind, kubectl, Helm and Java 25." >&2; exit 2; }
done

# All clusters of kind share one network, so their nodes reach each other.
range=0
for tier in cloud fog edge; do
  range=$((range + 1))
  kind get clusters | grep -qx qonnect-$tier || kind create cluster --name qonnect-$tier --wait 5m --config - <<END
{apiVersion: kind.x-k8s.io/v1alpha4, kind: Cluster, networking: {podSubnet: 10.24$range.0.0/16}}
END
done
release/images --kind qonnect-cloud --kind qonnect-fog --kind qonnect-edge

# These variables would send the following commands to another federation.
unset QONNECT_BOOTSTRAP_SERVERS QONNECT_GATEWAY QONNECT_CONTEXT
qonnect=target/images/qonnect
$qonnect install cloud --context kind --kube-context kind-qonnect-cloud --registry localhost --node-port --expose nodes --fact price="0.20 EUR/h"
$qonnect join fog --tier fog --kube-context kind-qonnect-fog --expose nodes --fact price="0.10 EUR/h"
$qonnect join edge --tier edge --kube-context kind-qonnect-edge --expose nodes --fact price="0.05 EUR/h"
$qonnect publish -f examples/hello.yaml --wait

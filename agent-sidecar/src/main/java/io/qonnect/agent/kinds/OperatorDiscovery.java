package io.qonnect.agent.kinds;

import io.qonnect.agent.camel.CamelInstallation;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.scaling.Autoscaler;
import io.qonnect.kb.cluster.ServedApi;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the operators that run in the cluster, and the cluster's Kamelets. No request is sent if the cluster does not
 * serve the operators' kinds.
 */
public final class OperatorDiscovery {
    private static final String KEDA_LABELS = "app=keda-operator";

    private final MemberClusterApi api;

    public OperatorDiscovery(MemberClusterApi api) {
        this.api = api;
    }

    /**
     * Returns the served API with the cluster's operators and Kamelets added. Operators and Kamelets are left out if
     * the agent lacks the right to list them.
     */
    public ServedApi complete(ServedApi served) throws ApiFailure {
        try {
            List<String> operators = new ArrayList<>();
            List<String> kamelets = null;
            if (CamelInstallation.isDefinedIn(served)) {
                CamelInstallation camel = CamelInstallation.read(api);
                if (camel.hasRunningOperator()) {
                    operators.add(ServedApi.CAMEL_K);
                    kamelets = camel.kamelets(api);
                }
                if (api.find(FencedWorkloadMarker.WATCHDOG_LEASE)
                        .filter(lease -> lease.at("/metadata/annotations").has(FencedWorkloadMarker.STOPS_OPERATED))
                        .isPresent()) {
                    operators.add(ServedApi.CAMEL_K_WATCHDOG);
                }
            }
            if (served.serves(Autoscaler.KEDA_API, Autoscaler.SCALED_OBJECT)
                    && api.list("apps/v1", "Deployment", "", KEDA_LABELS).stream()
                            .anyMatch(KubeObjects::hasReadyPod)) {
                operators.add(ServedApi.KEDA);
            }
            if (hasStrictMesh(served)) {
                operators.add(ServedApi.STRICT_MESH);
            }
            return new ServedApi(served.version(), served.kinds(), operators, kamelets, null, null);
        } catch (ApiFailure failure) {
            if (!failure.lacksPermission()) {
                throw failure;
            }
            return served;
        }
    }

    private boolean hasStrictMesh(ServedApi served) throws ApiFailure {
        String version = "security.istio.io/v1beta1";
        String kind = "PeerAuthentication";
        return served.serves(version, kind)
                && api.list(version, kind, "istio-system", "").stream()
                        .anyMatch(policy ->
                                policy.at("/spec/selector/matchLabels").isEmpty()
                                        && policy.at("/spec/mtls/mode").asText().equals("STRICT"));
    }
}

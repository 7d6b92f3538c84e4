package io.qonnect.client.doctor;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.PublishWarnings;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.AllowedCallers;
import io.qonnect.planner.connectivity.CallGraph;
import java.util.List;
import java.util.stream.Stream;

/** Names the calls between tenants that are linked only because the caller had them before consent was needed. */
final class KeptLinkChecks {
    private KeptLinkChecks() {}

    static List<Finding> of(FederationView view) {
        return view.wishes().values().stream()
                .flatMap(wish -> keptCalls(view, wish).map(call -> finding(wish.application(), call)))
                .toList();
    }

    private static Stream<CrossAppServiceRef> keptCalls(FederationView view, Wish caller) {
        String namespace = caller.application().namespace();
        return caller.wanted().stream()
                .flatMap(spec -> spec.callsWithoutConsent(namespace).stream())
                .filter(call -> hasTenant(view, namespace)
                        || hasTenant(view, call.application().namespace()))
                .filter(call -> !isDecidedByOwner(view, call));
    }

    private static boolean hasTenant(FederationView view, String namespace) {
        return TenantLimitPredictor.tenant(view, namespace).isPresent();
    }

    private static boolean isDecidedByOwner(FederationView view, CrossAppServiceRef call) {
        return PublishWarnings.currentSpec(call.application(), view.wishes())
                .flatMap(spec -> new CallGraph(spec).service(call.service()))
                .filter(AllowedCallers::isAnnotated)
                .isPresent();
    }

    private static Finding finding(AppKey caller, CrossAppServiceRef call) {
        return Finding.warning(
                Finding.Area.connections,
                DisplayFormatter.app(caller) + " keeps its link to " + call.host()
                        + ", which the Service's owner has not allowed.",
                "Let the owner of " + DisplayFormatter.app(call.application()) + " annotate the Service with "
                        + CrossAppServiceRef.CALLERS + ": an entry " + caller
                        + " allows the link, and a list without it ends the link.",
                null);
    }
}

package io.qonnect.client.analysis.doctor;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.tenant.TenantResolver;
import io.qonnect.planner.connectivity.AllowedCallers;
import io.qonnect.planner.connectivity.CallGraph;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the calls between tenants that are linked only because the caller had them before consent was needed. */
final class KeptLinkChecks {
    private KeptLinkChecks() {}

    /** Returns a finding for each such call of a current version. */
    static List<Finding> of(FederationView view) {
        return view.wishes().values().stream()
                .flatMap(wish -> keptCalls(view, wish).map(call -> finding("", wish.application(), call)))
                .toList();
    }

    /** Returns a finding for each further call that a rollback would bring back. */
    static List<Finding> ofKeptVersions(FederationView view, KeptVersions kept) {
        List<Finding> findings = new ArrayList<>();
        if (TenantResolver.allDeclared(view.tenants()).findAny().isEmpty()) {
            return findings;
        }
        view.wishes().forEach((key, current) -> {
            Set<String> named = keptCalls(view, current)
                    .map(CrossAppServiceRef::host)
                    .collect(Collectors.toCollection(HashSet::new));
            kept.of(key).stream()
                    .sorted(Comparator.comparingLong(Wish::generation).reversed())
                    .forEach(version -> keptCalls(view, version)
                            .filter(call -> named.add(call.host()))
                            .forEach(call -> findings.add(
                                    finding("For a rollback to version " + version.generation() + ", ", key, call))));
        });
        return findings;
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
        return CurrentSpec.of(call.application(), view.wishes())
                .flatMap(spec -> new CallGraph(spec).service(call.service()))
                .filter(AllowedCallers::isAnnotated)
                .isPresent();
    }

    private static Finding finding(String opening, AppKey caller, CrossAppServiceRef call) {
        return Finding.warning(
                        Finding.Area.connections,
                        opening + DisplayFormatter.app(caller) + " keeps its link to " + call.host()
                                + ", which the Service's owner has not allowed.",
                        "Let the owner of " + DisplayFormatter.app(call.application()) + " annotate the Service with "
                                + CrossAppServiceRef.CALLERS + ": an entry " + caller
                                + " allows the link, and a list without it ends the link.",
                        RunbookEntry.LINK_KEPT)
                .withSubjects(Subject.of(caller), Subject.of(call.application()));
    }
}

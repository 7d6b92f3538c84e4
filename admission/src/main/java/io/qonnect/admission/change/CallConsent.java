package io.qonnect.admission.change;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which calls of a new version are linked only if the Service's owner allows the caller. These are the calls
 * between two namespaces of which at least one has a tenant, except those that the application already had without consent.
 *
 * <p>No call is refused here. The result does not depend on the called application, so it tells the publisher nothing
 * about a neighbour, and the two applications can be published in any order.
 */
final class CallConsent {
    private final ChangeRequest request;
    private final NamespaceState namespace;
    private final KeptVersions kept;

    CallConsent(ChangeRequest request, NamespaceState namespace, KeptVersions kept) {
        this.request = request;
        this.namespace = namespace;
        this.kept = kept;
    }

    /**
     * Returns a version with its {@link ApplicationSpec#callsNeedingConsent}. A deletion or a release is returned as it is.
     *
     * @param hasTenant tests the name of a namespace
     * @param givers the applications from which the version takes objects
     */
    Wish mark(Wish asked, Predicate<String> hasTenant, List<Wish> givers) {
        ApplicationSpec spec = asked.spec();
        if (spec == null || request.kind() != ChangeRequest.Kind.Publish) {
            return asked;
        }
        String own = request.key().namespace();
        Set<String> hosts = new TreeSet<>();
        spec.callsBeyond(own).stream()
                .filter(call -> isBetweenTenants(call, hasTenant))
                .forEach(call -> hosts.add(call.host()));
        if (!hosts.isEmpty()) {
            removeKept(hosts, currentVersion(asked).stream());
            removeKept(
                    hosts,
                    givers.stream()
                            .flatMap(giver -> currentVersion(giver).stream())
                            .map(giver -> takenPart(giver, spec)));
        }
        if (!hosts.isEmpty()) {
            removeKept(hosts, earlierVersions());
        }
        return asked.withSpec(spec.withCallsNeedingConsent(List.copyOf(hosts)));
    }

    /** Whether a call is one between tenants. For a restored version the backup says so, since the tenants may have changed. */
    private boolean isBetweenTenants(CrossAppServiceRef call, Predicate<String> hasTenant) {
        ChangeHeaders headers = request.headers();
        return headers.restoredTo() != null
                ? headers.needConsent().contains(call.host())
                : hasTenant.test(request.key().namespace())
                        || hasTenant.test(call.application().namespace());
    }

    private Optional<ApplicationSpec> currentVersion(Wish next) {
        return namespace
                .version(next.application().name())
                .flatMap(version -> version.wish().get().wanted());
    }

    /** Returns the components of a giver whose pods pass to the taker. Taking a mere ConfigMap brings no link along. */
    private static ApplicationSpec takenPart(ApplicationSpec giver, ApplicationSpec taker) {
        Set<String> taken = CurrentVersion.objectsOf(taker);
        return giver.withComponents(giver.components().stream()
                .filter(component -> component.manifests().stream()
                        .filter(object ->
                                RemainingSpecBuilder.hasPods(object) || ObjectIds.isCustom(ObjectIds.of(object)))
                        .map(ObjectIds::of)
                        .anyMatch(taken::contains))
                .toList());
    }

    private void removeKept(Set<String> hosts, Stream<ApplicationSpec> versions) {
        versions.flatMap(spec -> spec.callsWithoutConsent(request.key().namespace()).stream())
                .forEach(call -> hosts.remove(call.host()));
    }

    private Stream<ApplicationSpec> earlierVersions() {
        Optional<CurrentVersion> current = namespace.version(request.key().name());
        if (current.isEmpty()) {
            return Stream.empty();
        }
        try {
            return kept.of(request.key()).stream()
                    .filter(version -> version.generation() < current.get().generation())
                    .flatMap(version -> version.wanted().stream());
        } catch (KeptVersions.Unreadable unreadable) {
            // The call stays closed, and the status says so. Publishing the same document again repeats this check.
            return Stream.empty();
        }
    }
}

package io.qonnect.planner.connectivity;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The running copies that have the manifest or the pods of one Service. Each copy is evaluated against the application
 * version of its own generation, since a new version may give the Service or its pods to another component. An old
 * version may have been compacted away before a new lead starts, so for an old copy the objects recorded in the
 * decision take precedence.
 *
 * @param listers copies whose command contains the Service
 * @param holders old copies that keep the Service unchanged until the component that now lists the Service takes it
 *     over
 * @param providers copies that have the Service's pods
 * @param components the components that should have the Service's pods
 */
record ServiceBackends(List<Copy> listers, List<Copy> holders, List<Copy> providers, Set<String> components) {

    static ServiceBackends of(Decision decision, ProvidedService service, LinkPlanningContext context) {
        CallGraph newest = context.calls(decision.generation());
        String id = ObjectIds.of(service.manifest());
        Set<String> workloads = newest.workloads(service);
        Map<List<String>, CopyObjects> recorded = new HashMap<>();
        decision.objects()
                .forEach(objects -> recorded.putIfAbsent(List.of(objects.component(), objects.cluster()), objects));
        List<Copy> listers = new ArrayList<>();
        List<Copy> holders = new ArrayList<>();
        List<Copy> providers = new ArrayList<>();
        for (Copy copy : decision.copies()) {
            if (!copy.state().runs()) {
                continue;
            }
            CallGraph graph = context.calls(copy.generation());
            CopyObjects stored = recorded.get(List.of(copy.component(), copy.cluster()));
            CopyObjects objects = stored == null ? CopyObjects.unknown(copy.component(), copy.cluster()) : stored;
            boolean byRecord = copy.generation() < decision.generation() && stored != null;
            boolean listsByWish = graph.lists(copy.component(), service);
            boolean lists = byRecord ? objects.listed().contains(id) : listsByWish;
            if (lists) {
                listers.add(copy);
            } else if (objects.held().contains(id)) {
                holders.add(copy);
            }
            List<String> passing = byRecord ? objects.all() : objects.held();
            boolean providesByWish = graph.providers(service).contains(copy.component()) && (lists || !listsByWish);
            if (providesByWish || (!passing.isEmpty() && !Collections.disjoint(passing, workloads))) {
                providers.add(copy);
            }
        }
        Set<String> desiredProviders = newest.providers(service);
        return new ServiceBackends(
                listers,
                holders,
                providers,
                desiredProviders.isEmpty()
                        ? providers.stream().map(Copy::component).collect(Collectors.toCollection(TreeSet::new))
                        : desiredProviders);
    }

    List<Copy> providersOf(String component) {
        return providers.stream()
                .filter(copy -> copy.component().equals(component))
                .toList();
    }

    /** Returns the copies that still have pods which the newest application version gives to another component. */
    List<Copy> former() {
        return providers.stream()
                .filter(copy -> !components.contains(copy.component()))
                .toList();
    }

    /** Returns a function that gives, for a cluster, the copies in numbered slots together with those of its own site. */
    Function<String, ServiceBackends> byCluster() {
        Function<String, List<Copy>> listersOf = seenByCluster(listers);
        Function<String, List<Copy>> holdersOf = seenByCluster(holders);
        Function<String, List<Copy>> providersOf = seenByCluster(providers);
        return cluster -> new ServiceBackends(
                listersOf.apply(cluster), holdersOf.apply(cluster), providersOf.apply(cluster), components);
    }

    private static Function<String, List<Copy>> seenByCluster(List<Copy> copies) {
        List<Copy> numbered =
                copies.stream().filter(copy -> !copy.slot().isSite()).toList();
        Map<String, List<Copy>> sites =
                copies.stream().filter(copy -> copy.slot().isSite()).collect(Collectors.groupingBy(Copy::cluster));
        return cluster -> Stream.concat(numbered.stream(), sites.getOrDefault(cluster, List.of()).stream())
                .toList();
    }

    /** Whether calls may have to switch between copies, so that the lead must know the endpoints of each, even of a local one. */
    boolean hasAlternatives() {
        return components.stream().anyMatch(component -> providersOf(component).size() > 1) || isHandedOver();
    }

    /** Whether the pods are moving to another cluster. Of a spread Service, only the slots with a copy in the given cluster count. */
    boolean isMovingIn(String cluster) {
        boolean spread = providers.stream().anyMatch(copy -> !copy.slot().isFirst());
        return isHandedOver()
                || providers.stream()
                        .filter(copy -> components.contains(copy.component())
                                && (!spread || copy.cluster().equals(cluster)))
                        .anyMatch(copy -> providersOf(copy.slot()).size() > 1);
    }

    private boolean isHandedOver() {
        return !former().isEmpty()
                && providers.stream().map(Copy::cluster).distinct().count() > 1;
    }

    List<Copy> providersOf(Slot slot) {
        return providers.stream().filter(copy -> copy.slot().equals(slot)).toList();
    }
}

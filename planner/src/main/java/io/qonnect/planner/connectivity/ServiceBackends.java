package io.qonnect.planner.connectivity;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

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
        List<Copy> listers = new ArrayList<>();
        List<Copy> holders = new ArrayList<>();
        List<Copy> providers = new ArrayList<>();
        for (Copy copy : decision.copies()) {
            if (!copy.state().runs()) {
                continue;
            }
            CallGraph graph = context.calls(copy.generation());
            CopyObjects objects = decision.objectsOf(copy.component(), copy.cluster());
            boolean byRecord = copy.generation() < decision.generation()
                    && decision.objects().contains(objects);
            boolean listsByWish = graph.lists(copy.component(), service);
            boolean lists = byRecord ? objects.listed().contains(id) : listsByWish;
            if (lists) {
                listers.add(copy);
            } else if (objects.held().contains(id)) {
                holders.add(copy);
            }
            List<String> passing = byRecord ? objects.all() : objects.held();
            boolean providesByWish = graph.providers(service).contains(copy.component()) && (lists || !listsByWish);
            if (providesByWish || (!passing.isEmpty() && !Collections.disjoint(passing, newest.workloads(service)))) {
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

    /** Whether the pods are moving to another cluster, so that calls may have to switch. */
    boolean isMoving() {
        return components.stream().anyMatch(component -> providersOf(component).size() > 1)
                || (!former().isEmpty()
                        && providers.stream().map(Copy::cluster).distinct().count() > 1);
    }
}

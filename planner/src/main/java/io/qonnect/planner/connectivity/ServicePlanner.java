package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ExternalDns;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.Route;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.LinkServices;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.driver.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Plans the objects and routes of one Service in one cluster. Every component that has its pods gets calls. */
final class ServicePlanner {
    private final Decision decision;
    private final ProvidedService service;
    private final LinkFacts facts;
    private final ClusterNetwork here;
    private final ConnectivityDriver driver;
    private final ServiceCopies copies;
    private final boolean moving;
    private final Set<String> callers = new TreeSet<>();
    /** The other applications that call from this cluster. */
    private final Set<AppKey> guests = new TreeSet<>();
    /** Where the calls from this cluster go; empty = nobody calls, or no copy is reached. */
    private final List<Answer> answers;

    /**
     * A copy as the callers in this cluster reach it.
     *
     * @param empty whether it is known to have no endpoint on that way
     */
    private record Answer(Copy copy, ServiceLink link, boolean empty) {}

    ServicePlanner(
            Decision decision, ProvidedService service, String cluster, LinkFacts facts, ConnectivityDriver driver) {
        this.decision = decision;
        this.service = service;
        this.facts = facts;
        this.here = facts.network(cluster);
        this.driver = driver;
        this.copies = ServiceCopies.of(decision, service, facts);
        this.moving = copies.isMoving();
        // a Retired caller counts, too: its pods make their last calls while they end
        decision.copies().stream().filter(this::calls).forEach(copy -> callers.add(copy.cluster()));
        for (Guest guest : facts.guests()) {
            if (guest.service().equals(service.name()) && CallGraph.admits(service, guest.application())) {
                callers.add(guest.cluster());
                if (guest.cluster().equals(cluster)) {
                    guests.add(guest.application());
                }
            }
        }
        this.answers = callers.contains(cluster) && !service.isAlias() ? answers() : List.of();
    }

    /** Whether a copy may call the Service. An old copy does if its component has the pods only by a newer wish. */
    private boolean calls(Copy copy) {
        CallGraph graph = facts.calls(copy.generation());
        return graph.calls(copy.component(), service)
                || (copy.state().runs()
                        && graph.providers(service).contains(copy.component())
                        && !copies.providers().contains(copy));
    }

    Set<AppKey> guests() {
        return guests;
    }

    List<Route> routes() {
        return answers.stream()
                .map(answer -> new Route(
                        service.name(),
                        answer.copy().component(),
                        answer.copy().cluster(),
                        answer.link().way().text(),
                        answer.empty(),
                        !guests.isEmpty()))
                .toList();
    }

    /**
     * Returns the objects in the order in which they are applied. Endpoints are written before the Service changes, and
     * a local copy keeps them for as long as a move lasts, so that the Service is never without one.
     */
    List<ObjectNode> objects() {
        boolean called = callers.contains(here.cluster());
        boolean listed = copies.listers().stream().anyMatch(this::isHere);
        if (service.isAlias()) {
            return called && !listed ? List.of(driver.standIn(service, false)) : List.of();
        }
        List<Copy> local = copies.providers().stream().filter(this::isHere).toList();
        boolean answersHere = answers.stream().anyMatch(answer -> isHere(answer.copy()));
        boolean selects = !local.isEmpty()
                && (answers.isEmpty() || answersHere || local.stream().anyMatch(this::keepsItsService));
        List<ObjectNode> objects = new ArrayList<>(local.isEmpty() ? List.of() : offer(local));
        List<ServiceLink> links = answers.stream()
                .map(Answer::link)
                .filter(link -> !selects || (answersHere && (moving || link.way() != Way.LOCAL)))
                .distinct()
                .toList();
        if (!links.isEmpty()) {
            objects.addAll(driver.lead(links));
        }
        boolean besideCopy = listed || copies.holders().stream().anyMatch(this::isHere);
        if (selects && !listed) {
            objects.add(selecting(besideCopy));
        } else if (!selects && called) {
            // also while nothing answers: callers may remember its address
            ObjectNode standIn = driver.standIn(service, besideCopy);
            if (copies.listers().stream().anyMatch(copy -> isHere(copy) && copy.unannounced())) {
                ExternalDns.hide(standIn);
            }
            objects.add(standIn);
        }
        return objects;
    }

    /** Returns the Service for a cluster that has its pods, while the component that lists it runs elsewhere. */
    private ObjectNode selecting(boolean besideCopy) {
        ObjectNode selecting = LinkServices.standIn(service, besideCopy);
        selecting.withObject("/spec").set("selector", service.spec().path("selector"));
        if (service.spec().path("publishNotReadyAddresses").asBoolean()) {
            selecting.withObject("/spec").put("publishNotReadyAddresses", true);
        }
        return selecting;
    }

    /** Exports the local pods. While they move, callers in this cluster need their endpoints, too. */
    private List<ObjectNode> offer(List<Copy> local) {
        Set<Way> ways = callers.stream()
                .flatMap(caller -> ConnectivityDrivers.way(facts.network(caller), here, service).stream())
                .filter(way -> moving || way != Way.LOCAL)
                .collect(Collectors.toCollection(TreeSet::new));
        boolean wanted = local.stream()
                .anyMatch(copy -> copy.state() == CopyState.Serving
                        || AnsweringCopies.of(decision, copies.providersOf(copy.component()))
                                        .indexOf(copy)
                                == 0);
        return ways.isEmpty() ? List.of() : driver.offer(service, here, ways, wanted);
    }

    /** Returns one answer for each component. Pods that change their component answer until the new one has endpoints. */
    private List<Answer> answers() {
        List<Answer> meant = copies.components().stream()
                .flatMap(component -> answer(copies.providersOf(component)).stream())
                .toList();
        boolean served =
                meant.stream().anyMatch(one -> !one.empty() && one.copy().state() == CopyState.Serving);
        return answer(served ? List.of() : copies.former())
                .filter(former -> !former.empty() || meant.isEmpty())
                .map(List::of)
                .orElse(meant);
    }

    /** Returns the first copy that has a ready endpoint, else the first at all; empty = none is reached. */
    private Optional<Answer> answer(List<Copy> alternatives) {
        List<Answer> ranked = reached(AnsweringCopies.of(decision, alternatives));
        List<Answer> reached = ranked.isEmpty() ? reached(AnsweringCopies.lastResort(alternatives)) : ranked;
        return reached.stream()
                .filter(answer -> !answer.empty())
                .findFirst()
                .or(() -> reached.stream().findFirst());
    }

    private List<Answer> reached(List<Copy> ranked) {
        List<Answer> reached = new ArrayList<>();
        for (Copy copy : ranked) {
            ClusterNetwork to = facts.network(copy.cluster());
            ConnectivityDrivers.way(here, to, service).ifPresent(way -> {
                List<Endpoint> endpoints = way.endpoints(facts.endpoints(to.cluster(), service.name()), to);
                boolean reported = !driver.findsEndpoints() && (moving || way != Way.LOCAL);
                reached.add(new Answer(
                        copy, new ServiceLink(service, way, to, endpoints), reported && endpoints.isEmpty()));
            });
        }
        return reached;
    }

    /**
     * Whether a copy needs its own Service although another one answers: the pods of a StatefulSet find each other by
     * it, and a mesh that finds endpoints by itself reads them from it.
     */
    private boolean keepsItsService(Copy local) {
        return (service.isHeadless() && service.comesWith("StatefulSet", set -> true))
                || (driver.findsEndpoints() && local.state() == CopyState.Serving);
    }

    private boolean isHere(Copy copy) {
        return copy.cluster().equals(here.cluster());
    }
}

package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.planner.output.NetworkingOutputRecord;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.cluster.SimCrossClusterLinks;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that one lead replica does not break calls between clusters. A move must not finish before the new routes
 * work. Callers must not lose the only endpoints of a Service.
 *
 * <p>The routes are taken from each {@link LinkReport} that the replica has read. Every component is assumed to call
 * every Service.
 */
public final class ServiceReachabilityRules {
    private final SimEnvironment world;
    private final SimUsers users;
    private final LeadKnowledge knowledge;
    private final LastHealthyCopyRules lastCopyRules;
    private final SiteWaits siteWaits;
    private final Map<AppKey, Map<String, LinkReport>> reports = new HashMap<>();

    ServiceReachabilityRules(
            SimEnvironment world,
            SimUsers users,
            LeadKnowledge knowledge,
            LastHealthyCopyRules lastCopyRules,
            SiteWaits siteWaits) {
        this.world = world;
        this.users = users;
        this.knowledge = knowledge;
        this.lastCopyRules = lastCopyRules;
        this.siteWaits = siteWaits;
    }

    public void onReport(String cluster, @Nullable LinkReport report) {
        if (report != null) {
            reports.computeIfAbsent(report.application(), none -> new TreeMap<>())
                    .put(cluster, report);
        }
    }

    private LinkReport report(AppKey app, String cluster) {
        return reports.getOrDefault(app, Map.of())
                .getOrDefault(cluster, new LinkReport(app, List.of(), Map.of(), null));
    }

    private boolean exports(AppKey app, String cluster, String service) {
        ServiceEndpoints endpoints = report(app, cluster).exports().get(service);
        return endpoints != null && !endpoints.equals(ServiceEndpoints.NONE);
    }

    /**
     * Checks that a decision advances a move only when the calls to and from the moving component are rerouted.
     *
     * @param isReporting tests whether the lead receives a cluster's heartbeats; callers in other clusters are ignored
     */
    public void checkDecision(Decision before, Decision after, Predicate<String> isReporting) {
        AppKey app = Objects.requireNonNull(after.application());
        if (!world.linked || users.isExclusive(app) || before.generation() != after.generation()) {
            return;
        }
        for (Copy old : before.copies()) {
            Copy now = after.copy(old.component(), old.cluster());
            if (now != null && old.state() == CopyState.Serving && now.state() == CopyState.Draining) {
                checkCallers(app, old, after, isReporting);
            } else if (now != null
                    && old.state() == CopyState.Preparing
                    && now.state() == CopyState.Serving
                    && CopyTransitionChecker.isChosen(after, now)
                    && !now.claims()) {
                before.copies().stream()
                        .filter(other -> PlannedMove.isInSlot(other, after, now.slot())
                                && lastCopyRules.works(after, app.component(other.component()), other))
                        .forEach(replaced -> {
                            checkProviders(app, replaced, now, after);
                            checkExports(app, replaced, now, before, after);
                        });
            }
        }
    }

    /**
     * Checks that a {@link Copy} begins to drain only after its callers have stopped routing calls to the copy. Callers
     * that are moving are ignored, as are Services that a newer application version removes.
     */
    private void checkCallers(AppKey app, Copy draining, Decision after, Predicate<String> isReporting) {
        for (Copy caller : after.copies()) {
            if (caller.state() == CopyState.Serving
                    && CopyTransitionChecker.isChosen(after, caller)
                    && makesCalls(caller, after)
                    && !siteWaits.isOver(after, draining, caller)
                    && isReporting.test(caller.cluster())) {
                InvariantViolation.unless(
                        report(app, caller.cluster()).routes().stream()
                                .filter(route -> users.versions.listsThroughout(
                                        app, "Service/" + route.service(), after.generation(), Long.MAX_VALUE))
                                .noneMatch(route -> route.component().equals(draining.component())
                                        && route.cluster().equals(draining.cluster())),
                        Invariant.Calls,
                        "%s lets %s of %s drain in %s, and %s still calls it there",
                        after.stamp().text(),
                        draining.component(),
                        app,
                        draining.cluster(),
                        caller.cluster());
            }
        }
    }

    /**
     * Checks that a moving component can call the same Services from its new cluster as from its old one. Its own
     * Services are ignored, and so are Services that a newer application version removes.
     */
    private void checkProviders(AppKey app, Copy replaced, Copy successor, Decision after) {
        for (ServiceRoute previousRoute : report(app, replaced.cluster()).routes()) {
            String provider = users.versions.lister(app, "Service/" + previousRoute.service(), after.generation());
            boolean blips =
                    knowledge.exportedUntilBlip(after.lead(), app, previousRoute.cluster(), previousRoute.service());
            if (provider != null
                    && users.versions.listsThroughout(
                            app, "Service/" + previousRoute.service(), after.generation(), Long.MAX_VALUE)
                    && !provider.equals(successor.component())
                    && users.component(app.component(provider), after.generation())
                            .filter(ComponentSpec::runsAtAllSites)
                            .isEmpty()
                    && (blips || exports(app, previousRoute.cluster(), previousRoute.service()))) {
                // While the provider blips, no route to it has endpoints.
                InvariantViolation.unless(
                        report(app, successor.cluster()).routes().stream()
                                .anyMatch(has ->
                                        has.service().equals(previousRoute.service()) && (blips || !has.empty())),
                        blips ? Invariant.Blip : knowledge.of(after, replaced).blame(Invariant.Calls),
                        "%s lets %s of %s take over in %s, from where calls to %s fail",
                        after.stamp().text(),
                        successor.component(),
                        app,
                        successor.cluster(),
                        previousRoute.service());
            }
        }
    }

    /** Checks that the Services which callers in other clusters reach in the old copy have endpoints in the new one. */
    private void checkExports(AppKey app, Copy replaced, Copy successor, Decision before, Decision after) {
        for (String service : users.versions.services(app, successor)) {
            boolean blips = knowledge.exportedUntilBlip(after.lead(), app, replaced.cluster(), service);
            boolean isCalled = after.copies().stream()
                    .filter(caller -> isSettledCaller(caller, before, after)
                            && !caller.cluster().equals(replaced.cluster()))
                    .flatMap(caller -> report(app, caller.cluster()).routes().stream())
                    .anyMatch(route -> route.service().equals(service)
                            && route.component().equals(replaced.component())
                            && route.cluster().equals(replaced.cluster()));
            if (isCalled
                    && (blips || exports(app, replaced.cluster(), service))
                    && users.versions.listsThroughout(app, "Service/" + service, after.generation(), Long.MAX_VALUE)
                    && !users.isRegrouped(app)) {
                InvariantViolation.unless(
                        exports(app, successor.cluster(), service),
                        blips ? Invariant.Blip : knowledge.of(after, replaced).blame(Invariant.Calls),
                        "%s lets %s of %s take over in %s, where callers cannot reach %s",
                        after.stamp().text(),
                        successor.component(),
                        app,
                        successor.cluster(),
                        service);
            }
        }
    }

    /** Whether a copy makes calls, and serves in its chosen cluster before and after a decision. */
    private boolean isSettledCaller(Copy copy, Decision before, Decision after) {
        Copy old = before.copy(copy.component(), copy.cluster());
        return old != null
                && old.state() == CopyState.Serving
                && copy.state() == CopyState.Serving
                && CopyTransitionChecker.isChosen(before, copy)
                && CopyTransitionChecker.isChosen(after, copy)
                && knowledge.of(after, copy).heard()
                && makesCalls(copy, after);
    }

    /** Whether a copy has a workload. A component with nothing but a Job makes no calls once the Job is complete. */
    private boolean makesCalls(Copy copy, Decision decision) {
        return !users.versions
                .services(Objects.requireNonNull(decision.application()), copy)
                .isEmpty();
    }

    /**
     * Checks that calls are still routed to a lost cluster while it has the only endpoints of a Service. Its pods may
     * well be running, although its agent is silent. Services that the application no longer lists are exempt.
     */
    public void checkLinks(NetworkingOutputRecord record, Function<AppKey, Optional<Decision>> decisions) {
        byte[] value = record.value();
        if (value == null || !record.recordKey().startsWith(Links.KEY)) {
            return;
        }
        AppKey app = AppKey.parse(record.recordKey().substring(Links.KEY.length()));
        List<Copy> running = decisions.apply(app).stream()
                .flatMap(decision -> decision.copies().stream())
                .filter(copy -> copy.state().runs())
                .toList();
        if (running.stream().noneMatch(copy -> copy.cluster().equals(record.cluster()))) {
            return;
        }
        Decision decision = decisions.apply(app).orElseThrow();
        if (world.spread) {
            checkSlotRoutes(
                    decision, record.cluster(), Json.tryRead(value, Links.class).orElseThrow());
        }
        for (Copy stranded : running.stream()
                .filter(copy -> copy.state() == CopyState.Stranded)
                .toList()) {
            for (String service : users.versions.services(app, stranded)) {
                if (users.versions.lister(app, "Service/" + service, decision.generation()) != null
                        && isOnlyProvider(app, service, stranded, running, record.cluster(), decision)
                        && !isHandedToRetiredCopy(app, service, stranded, decisions)) {
                    world.count("calls kept with a silent cluster");
                    InvariantViolation.unless(
                            SimCrossClusterLinks.addresses(
                                            Json.tryRead(value, Links.class).orElseThrow(), service)
                                    .contains(world.addressOf(stranded.cluster())),
                            Invariant.Calls,
                            "%s loses the only endpoints of %s of %s, which are in %s",
                            record.cluster(),
                            service,
                            app,
                            stranded.cluster());
                }
            }
        }
    }

    /** Checks that a route to a component with several slots has endpoints if one slot has, and a runner-up if two have. */
    private void checkSlotRoutes(Decision decision, String caller, Links links) {
        AppKey app = links.application();
        for (ServiceRoute route : links.routes()) {
            List<Slot> answering = decision.copiesOf(route.component()).stream()
                    .filter(copy -> !copy.slot().isSite()
                            && copy.state() == CopyState.Serving
                            && exports(app, copy.cluster(), route.service()))
                    .map(Copy::slot)
                    .distinct()
                    .toList();
            boolean hasRunnerUp = links.runnersUp().stream()
                    .anyMatch(runnerUp -> runnerUp.service().equals(route.service()));
            InvariantViolation.unless(
                    answering.isEmpty() || (!route.empty() && (answering.size() == 1 || hasRunnerUp)),
                    Invariant.Switch,
                    "%s gets the route %s of %s%s, and %s answer",
                    caller,
                    route,
                    app,
                    hasRunnerUp ? "" : " without a runner-up",
                    answering);
        }
    }

    /**
     * Whether a newer {@link Copy} in the same cluster took the Service over from {@code donor} and was then retired.
     * In that case the Service's pods are being removed, so calls need not be routed there.
     */
    private boolean isHandedToRetiredCopy(
            AppKey app, String service, Copy donor, Function<AppKey, Optional<Decision>> decisions) {
        return decisions.apply(app).stream()
                .flatMap(decision -> decision.copies().stream())
                .anyMatch(recipient -> recipient.cluster().equals(donor.cluster())
                        && recipient.generation() > donor.generation()
                        && !recipient.state().runs()
                        && users.versions.services(app, recipient).contains(service));
    }

    /**
     * Whether the cluster {@code caller} can reach the Service only in the lost cluster of {@code stranded}. If
     * PersistentVolumeClaims are involved, the result is false as soon as a replacement exists, even one without
     * endpoints, because the two have different data.
     */
    private boolean isOnlyProvider(
            AppKey app, String service, Copy stranded, List<Copy> running, String caller, Decision decision) {
        return !stranded.cluster().equals(caller)
                && exports(app, stranded.cluster(), service)
                && running.stream()
                        .filter(copy -> !copy.equals(stranded))
                        .noneMatch(copy -> ((users.versions.services(app, copy).contains(service)
                                                || decision.objectsOf(copy.component(), copy.cluster())
                                                        .held()
                                                        .contains("Service/" + service))
                                        && (stranded.claims()
                                                || copy.claims()
                                                || copy.cluster().equals(caller)))
                                || (exports(app, copy.cluster(), service)
                                        && !copy.cluster().equals(stranded.cluster())));
    }
}

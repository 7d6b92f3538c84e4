package io.qonnect.testbed.simulation.federation;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.testbed.simulation.central.SimLead;
import io.qonnect.testbed.simulation.cluster.SimCrossClusterLinks;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.invariants.MoveGainCalculator;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.model.SimSettings;
import io.qonnect.testbed.simulation.users.ClaimUse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all components run where their applications' final versions want them, and that nothing else runs
 * anywhere.
 */
final class ConvergenceChecker {
    private final SimulatedFederation federation;
    private final SimEnvironment world;
    private final List<String> missing = new ArrayList<>();

    private ConvergenceChecker(SimulatedFederation federation) {
        this.federation = federation;
        this.world = federation.world;
    }

    /** Returns one message for each thing that has not converged yet. */
    static List<String> missing(SimulatedFederation federation) {
        ConvergenceChecker convergenceChecker = new ConvergenceChecker(federation);
        convergenceChecker.connected().forEach(convergenceChecker::profile);
        federation.leads.stream().filter(SimLead::leads).forEach(convergenceChecker::checkAllClustersTrusted);
        federation.users.apps().forEach(convergenceChecker::application);
        return convergenceChecker.missing;
    }

    /** Returns all clusters but a site that stays offline. */
    List<SimMemberCluster> connected() {
        return federation.clusters.all().stream()
                .filter(cluster -> !federation.fleet.isOffline(cluster.name))
                .toList();
    }

    void expect(boolean holds, String facts, Object... values) {
        if (!holds) {
            missing.add(String.format(Locale.ROOT, facts, values));
        }
    }

    /**
     * Checks that the lead is willing to place new copies on every cluster again. After a cluster was lost several
     * times, the lead avoids that cluster for a while. The federation has not converged during that time: components
     * may still move when the time ends, or when a new lead takes over that does not know of the losses.
     */
    private void checkAllClustersTrusted(SimLead lead) {
        connected().forEach(c -> expect(lead.trusts(c.name), "the lead gives nothing new to %s yet", c.name));
    }

    /** Checks that a cluster's {@link ClusterProfile} shows it as ready, with its actual cordon state and metrics. */
    private void profile(SimMemberCluster cluster) {
        ClusterProfile profile = federation.assess.profiles.get(cluster.name);
        if (profile == null) {
            missing.add("there is no profile of " + cluster.name);
            return;
        }
        expect(profile.ready(), "%s is not ready: %s", cluster.name, String.valueOf(profile.notReadyReason()));
        expect(
                profile.cordoned()
                        == federation.operators.registration(cluster.name).closed(),
                "%s is cordoned by its profile, or not, otherwise than by its registration",
                cluster.name);
        if (world.hasReadings) {
            missing.addAll(federation.sources.differences(profile));
        }
        double power = cluster.node.reading(Metric.POWER);
        Double reportedValue = profile.fact(Metric.POWER).value();
        expect(
                reportedValue != null && Math.abs(reportedValue - power) <= 0.021 * power,
                "%s takes %f W; its profile says %s",
                cluster.name,
                power,
                String.valueOf(reportedValue));
    }

    private void application(AppKey app) {
        Wish wish = federation.users.wishes.get(app);
        var decision = federation.decisionLog.reducer().decision(app);
        if (world.linked) {
            List<Copy> copies = decision.map(Decision::copies).orElse(List.of());
            connected().forEach(cluster -> missing.addAll(cluster.links.differences(app, copies)));
        }
        if (federation.fleet.hasOfflineSite() && (wish == null || wish.deleted())) {
            // The deletion ends when the site is back.
            return;
        }
        if (wish == null || wish.spec() == null) {
            expect(decision.isEmpty(), "a decision is left of %s", app);
            federation
                    .clusters
                    .all()
                    .forEach(c -> expect(
                            c.objects.running.keySet().stream()
                                    .noneMatch(k -> k.application().equals(app)),
                            "%s still has something of %s",
                            c.name,
                            app));
            world.clusterNames().forEach(c -> tombstones(app, c));
            data(app, null);
            expect(SpreadConvergenceChecker.storedBaseline(world, app) == null, "a baseline is left of %s", app);
        } else if (decision.isEmpty()) {
            missing.add("nothing is decided for " + app);
        } else {
            if (world.spread) {
                new SpreadConvergenceChecker(federation, this, wish, decision.get()).check();
            } else {
                placed(app, wish, decision.get());
            }
            data(app, decision.get());
        }
    }

    /**
     * Checks that no PersistentVolumeClaim with data is orphaned. For each such claim, the decision must either place
     * the claim's component in that cluster or list the data as kept there.
     *
     * @param decision null = the application is deleted, so no data may be left
     */
    private void data(AppKey app, @Nullable Decision decision) {
        if (world.isRestored()) {
            return;
        }
        Set<String> known = new TreeSet<>();
        if (decision != null) {
            decision.copies().forEach(c -> known.add(c.component() + " in " + c.cluster()));
            decision.kept().forEach(k -> known.add(k.component() + " in " + k.cluster()));
        }
        for (SimMemberCluster cluster : connected()) {
            for (ComponentKey key : cluster.inventory.withData(app).stream().toList()) {
                String place = key.component() + " in " + cluster.name;
                expect(known.contains(place), "nobody knows of the data of %s, %s", app, place);
            }
        }
    }

    private void tombstones(AppKey app, String cluster) {
        world.log.tail(SimKafkaTopics.commands(cluster)).forEach((key, entry) -> {
            if ((SimCrossClusterLinks.isKey(key)
                    ? key.equals(Links.KEY + app)
                    : ComponentKey.parse(key).application().equals(app))) {
                expect(entry.value() == null, "commands.%s still holds %s", cluster, key);
            }
        });
    }

    private void placed(AppKey app, Wish wish, Decision decision) {
        expect(
                decision.generation() == wish.generation(),
                "%s is decided at generation %d, not %d",
                app,
                decision.generation(),
                wish.generation());
        expect(decision.pause() == null, "%s is still paused", app);
        // Do not check pending components that have data: they may rightly wait for the cluster with that data, even if
        // other clusters have room.
        List<PendingComponent> pending = decision.pending().stream()
                .filter(p -> !decision.homes().containsKey(p.component()))
                .filter(p -> !federation.users.claimUse(wish.generation()).holds(p.component()))
                .toList();
        if (world.crowded && !decision.pending().isEmpty()) {
            pending.forEach(p -> pending(app.component(p.component()), wish));
            checkWhilePending(app, wish, decision);
            return;
        }
        expect(pending.isEmpty(), "pending of %s: %s", app, pending);
        List<String> wanted = wish.wanted().orElseThrow().components().stream()
                .map(ComponentSpec::name)
                .filter(c -> !waitsForItsData(app, c, decision))
                .filter(c ->
                        !isDone(app.component(c), wish) || !decision.copiesOf(c).isEmpty())
                .sorted()
                .toList();
        List<String> placed = decision.copies().stream().map(Copy::component).toList();
        expect(placed.equals(wanted), "copies of %s are of %s, not of %s", app, placed, wanted);
        wish.wanted()
                .orElseThrow()
                .components()
                .forEach(c -> expect(
                        federation.decisionLog.checker().jobRules.hasRun(app.component(c.name()), wish.generation()),
                        "the Job of %s of %s has not completed",
                        c.name(),
                        app));
        decision.copies().forEach(copy -> copy(app, wish, decision, copy));
        decision.copies()
                .forEach(copy ->
                        objects(app.component(copy.component()), wish, federation.clusters.get(copy.cluster())));
    }

    private boolean isDone(ComponentKey key, Wish wish) {
        return federation.decisionLog.checker().jobRules.isDone(key, wish.generation());
    }

    /** Whether a claim keeps a component where it is, however good or drained that cluster is. */
    private boolean isKeptByClaim(ComponentKey key, Wish wish) {
        ClaimUse use = federation.users.claimUse(wish.generation());
        return (federation.users.hasData(key) && !use.freed()) || use.holds(key.component());
    }

    /**
     * Checks that the cluster has exactly the Kubernetes objects that the component's spec lists. If one of them is a
     * CronJob, it must not be suspended.
     */
    private void objects(ComponentKey key, Wish wish, SimMemberCluster cluster) {
        Set<String> listed = wish.wanted()
                .flatMap(spec -> spec.component(key.component()))
                .<Set<String>>map(ObjectIds::listedBy)
                .orElse(Set.of());
        Set<String> live = new TreeSet<>(cluster.inventory.objectsOf(key).keySet());
        // Ignore a leftover PersistentVolumeClaim that the spec now assigns to another component. If that component has
        // its claim in another cluster, the old claim stays here so that its data is not lost.
        if (!listed.contains(SimManifests.CLAIM)
                && federation.users.versions.lister(key.application(), SimManifests.CLAIM, wish.generation()) != null) {
            live.remove(SimManifests.CLAIM);
        }
        expect(live.equals(listed), "%s has %s in %s, not %s", key, live, cluster.name, listed);
        expect(
                !listed.contains(SimManifests.CRON_JOB) || cluster.cronJobs.isActive(key.application()),
                "the CronJob of %s is suspended in %s",
                key,
                cluster.name);
    }

    /**
     * Whether a component is pending because the cluster with its data is permanently drained and starts no more
     * components.
     */
    private boolean waitsForItsData(AppKey app, String component, Decision decision) {
        return federation.users.hasData(app.component(component))
                && decision.pending().stream().anyMatch(p -> p.component().equals(component))
                && decision.copies().stream().noneMatch(c -> c.component().equals(component))
                && Objects.equals(
                        federation.operators.drainedCluster(), decision.homes().get(component));
    }

    /**
     * Checks that running components have no better cluster to move to, while other components of the application still
     * wait for room. Skips a component that is in two clusters: it cannot move again while a waiting caller may still
     * use it in the old cluster.
     */
    private void checkWhilePending(AppKey app, Wish wish, Decision decision) {
        List<String> pending =
                decision.pending().stream().map(PendingComponent::component).toList();
        List<String> placed = decision.copies().stream().map(Copy::component).toList();
        decision.copies().stream()
                .filter(c -> c.state() == CopyState.Serving && !pending.contains(c.component()))
                .filter(c -> Collections.frequency(placed, c.component()) == 1)
                .forEach(c -> place(app, wish, decision, c));
    }

    /**
     * Checks that a pending component really fits nowhere: no uncordoned cluster in its tiers has room for the
     * component.
     */
    private void pending(ComponentKey key, Wish wish) {
        world.count("pending for want of room");
        ComponentSpec component =
                wish.wanted().flatMap(spec -> spec.component(key.component())).orElse(null);
        if (component == null) {
            missing.add(key + " is pending, and not wanted any more");
            return;
        }
        for (SimMemberCluster cluster : federation.clusters.all()) {
            ClusterRegistration registration = federation.operators.registration(cluster.name);
            expect(
                    registration.closed()
                            || !component.tiers().contains(registration.tier())
                            || !cluster.takesOneMore(key, component.request()),
                    "%s is pending, and %s has room for it",
                    key,
                    cluster.name);
        }
    }

    private void copy(AppKey app, Wish wish, Decision decision, Copy copy) {
        ComponentKey key = app.component(copy.component());
        expect(copy.state() == CopyState.Serving, "%s in %s is %s", key, copy.cluster(), copy.state());
        expect(
                copy.generation() == wish.generation(),
                "%s in %s is of generation %d, not %d",
                key,
                copy.cluster(),
                copy.generation(),
                wish.generation());
        expect(
                world.crowded
                        || isKeptByClaim(key, wish)
                        || !copy.cluster().equals(federation.operators.drainedCluster()),
                "%s is still in %s, which drains",
                key,
                copy.cluster());
        ClaimUse use = federation.users.claimUse(wish.generation());
        if (use.followsLister(copy.component())) {
            expect(
                    decision.copy(Objects.requireNonNull(use.lister()), copy.cluster()) != null,
                    "%s is in %s, away from the claim that it mounts",
                    key,
                    copy.cluster());
        } else {
            place(app, wish, decision, copy);
        }
        checkLastCommand(key, copy);
        copy.bindings().stream()
                .filter(b -> wish.wanted().orElseThrow().component(b.provider()).isPresent())
                .filter(b -> !waitsForItsData(app, b.provider(), decision))
                .forEach(b -> expect(
                        decision.copies().stream()
                                .anyMatch(c -> c.component().equals(b.provider())
                                        && c.cluster().equals(b.cluster())),
                        "%s is bound to %s in %s, where it is not",
                        key,
                        b.provider(),
                        b.cluster()));
        federation.clusters.all().forEach(c -> member(c, key, copy));
    }

    /** Checks that the newest cluster scores give no reason to move a {@link Copy}. */
    private void place(AppKey app, Wish wish, Decision decision, Copy copy) {
        ComponentKey key = app.component(copy.component());
        ScoreSheet sheet = federation.score.sheets.get(app);
        List<CandidateCluster> candidates = sheet == null || sheet.generation() != wish.generation()
                ? List.of()
                : sheet.component(copy.component()).map(ComponentScores::candidates).orElse(List.of()).stream()
                        .filter(c -> c.cluster().equals(copy.cluster()) || canMoveTo(c.cluster(), key, decision, copy))
                        .toList();
        expect(
                isKeptByClaim(key, wish) || isDone(key, wish) || isGood(copy.cluster(), candidates),
                "%s is in %s, its places are %s",
                key,
                copy.cluster(),
                candidates);
    }

    /**
     * Whether a component could move to a candidate cluster. A move is impossible if the component has already failed
     * there because the cluster is broken. A move is also impossible if the cluster has no room left after counting the
     * pods that already wait there.
     */
    private boolean canMoveTo(String cluster, ComponentKey key, Decision decision, Copy copy) {
        String failure =
                decision.failures().getOrDefault(key.component(), Map.of()).get(cluster);
        boolean justified = failure != null && (world.isBroken(key, cluster) || isCausedByConsumer(key, failure));
        return !justified && (!world.crowded || federation.clusters.get(cluster).takesOneMore(key, copy.request()));
    }

    /**
     * Whether a called component's failed move is explained by a caller (consumer) that the simulation has broken on
     * purpose. For example, an API and its frontend move together, and the frontend fails in the broken cluster. The
     * lead cannot know that the API is not at fault, so it rolls back the API's move too.
     */
    private boolean isCausedByConsumer(ComponentKey provider, String failure) {
        int end = failure.contains(" failed by the move: ") ? failure.indexOf(' ') : -1;
        return end > 0
                && world.clusterNames().stream()
                        .anyMatch(cluster ->
                                world.isBroken(provider.application().component(failure.substring(0, end)), cluster));
    }

    /**
     * Whether the component should stay in its current cluster, because no candidate is better by at least the minimum
     * improvement. The current cluster therefore need not rank first.
     */
    static boolean isGood(String cluster, List<CandidateCluster> candidates) {
        return candidates.stream()
                .filter(c -> c.cluster().equals(cluster))
                .anyMatch(current -> candidates.stream().noneMatch(c -> isBetter(c, current)));
    }

    private static boolean isBetter(CandidateCluster alternative, CandidateCluster current) {
        return alternative.tierRank() == current.tierRank()
                ? alternative.total() > current.total()
                        && MoveGainCalculator.of(alternative, current) >= SimSettings.MIN_IMPROVEMENT
                : alternative.tierRank() < current.tierRank();
    }

    /**
     * Checks that the last command in the topic is the command of the running {@link Copy}, because a new agent would
     * read only that command.
     */
    void checkLastCommand(ComponentKey key, Copy copy) {
        SimKafkaTopics.Entry entry =
                world.log.tail(SimKafkaTopics.commands(copy.cluster())).get(key.toString());
        Command command = entry != null && entry.value() instanceof byte[] value ? world.log.command(value) : null;
        expect(
                command != null
                        && command.action() == Command.Action.Run
                        && command.stamp().equals(copy.stamp()),
                "commands.%s does not end with the command of %s at %s",
                copy.cluster(),
                key,
                copy.stamp());
    }

    private void member(SimMemberCluster cluster, ComponentKey key, Copy copy) {
        if (!cluster.name.equals(copy.cluster())) {
            expect(!cluster.objects.running.containsKey(key), "%s runs in %s, too", key, cluster.name);
        } else if (cluster.serves(key)) {
            Stamp stamp = cluster.objects.healthyPodsStamp(key);
            expect(
                    copy.stamp().equals(stamp),
                    "%s in %s runs by %s, not by %s",
                    key,
                    cluster.name,
                    String.valueOf(stamp),
                    copy.stamp());
        } else {
            missing.add(key + " does not serve in " + cluster.name);
        }
    }
}

package io.qonnect.testbed.simulation.federation;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.invariants.LabelKnowledge;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.users.SpreadVersionFactory;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an application of the scenario {@code spread} is at rest: every slot and site that can be filled serves, and
 * the roll-out has completed or, for a bad version, has stalled in its first wave. A site that stays offline is left out.
 */
final class SpreadConvergenceChecker {
    private final SimulatedFederation federation;
    private final SimEnvironment world;
    private final ConvergenceChecker report;
    private final AppKey app;
    private final Wish wish;
    private final ApplicationSpec spec;
    private final Decision decision;

    SpreadConvergenceChecker(SimulatedFederation federation, ConvergenceChecker report, Wish wish, Decision decision) {
        this.federation = federation;
        this.world = federation.world;
        this.report = report;
        this.app = wish.application();
        this.wish = wish;
        this.spec = wish.wanted().orElseThrow();
        this.decision = decision;
    }

    /** Returns the newest record of an application in the topic {@code baselines}; null = none, or a tombstone. */
    static @Nullable Wish storedBaseline(SimEnvironment world, AppKey app) {
        SimKafkaTopics.Entry entry = world.log.newest(SimKafkaTopics.BASELINES, app.toString());
        return entry == null ? null : (Wish) entry.value();
    }

    void check() {
        if (decision.generation() != wish.generation()) {
            report.expect(
                    false, "%s is decided at generation %d, not %d", app, decision.generation(), wish.generation());
            return;
        }
        report.expect(decision.pause() == null, "%s is still paused", app);
        if (!waitsForACopy()) {
            checkRollout();
        }
        for (ComponentSpec component : spec.components()) {
            List<Copy> copies = copiesOf(component);
            if (component.runsAtAllSites()) {
                checkSites(component, copies);
            } else {
                checkSlots(component, copies);
            }
            if (!waitsForACopy()) {
                checkVersions(
                        component,
                        copies.stream()
                                .filter(copy -> !fitsNowhere(component, copy))
                                .toList());
            }
            copies.forEach(copy -> checkCopy(component, copy));
            report.connected()
                    .forEach(cluster -> report.expect(
                            decision.copy(component.name(), cluster.name) != null
                                    || keepsStrays(component, copies)
                                    || !cluster.objects.running.containsKey(app.component(component.name())),
                            "%s of %s runs in %s, too",
                            component.name(),
                            app,
                            cluster.name));
        }
    }

    /** Whether a copy that a restore has left without a slot stays: it is the only one, or a halted roll-out keeps a slot from serving. */
    private boolean keepsStrays(ComponentSpec component, List<Copy> copies) {
        boolean hasFailedSlot = !component.runsAtAllSites()
                && SpreadVersionFactory.isBad(component.manifests())
                && copies.stream().anyMatch(copy -> copy.generation() == wish.generation());
        return world.isRestored() && (copies.isEmpty() || hasFailedSlot);
    }

    private List<Copy> copiesOf(ComponentSpec component) {
        return decision.copiesOf(component.name()).stream()
                .filter(copy -> !federation.fleet.isOffline(copy.cluster()))
                .toList();
    }

    private boolean isBad() {
        return spec.components().stream().anyMatch(component -> SpreadVersionFactory.isBad(component.manifests()));
    }

    /** Whether a roll-out rightly waits, because it has no copy to try the version on, or a component runs only where it cannot get the version. */
    private boolean waitsForACopy() {
        Rollout rollout = decision.rollout();
        if (rollout == null || rollout.state() != Rollout.State.Progressing) {
            return false;
        }
        List<String> untried = spec.components().stream()
                .filter(component -> rollout.components().contains(component.name())
                        && copiesOf(component).stream().allMatch(copy -> fitsNowhere(component, copy)))
                .map(ComponentSpec::name)
                .toList();
        return untried.containsAll(rollout.components())
                || untried.stream()
                        .flatMap(name -> decision.copiesOf(name).stream())
                        .anyMatch(copy -> copy.state().runs() || hasMissedItsStop(copy));
    }

    /** Whether a copy was stopped at a site that is offline, and is wanted there again. */
    private boolean hasMissedItsStop(Copy copy) {
        return copy.slot().isSite()
                && federation.fleet.isOffline(copy.cluster())
                && !federation.operators.registration(copy.cluster()).closed()
                && !fitsNowhere(spec.component(copy.component()).orElseThrow(), copy);
    }

    /** Whether a copy stays in a cluster that the wish rules out, for want of another. It then keeps its command. */
    private boolean fitsNowhere(ComponentSpec component, Copy copy) {
        return !LabelKnowledge.matches(component, federation.operators.registration(copy.cluster()));
    }

    private void checkRollout() {
        Rollout rollout = decision.rollout();
        report.expect(spec.hasSpread() == (rollout != null), "%s has the roll-out %s", app, String.valueOf(rollout));
        if (rollout == null) {
            return;
        }
        Wish stored = storedBaseline(world, app);
        boolean hasNoWaves = spec.components().stream()
                .filter(component -> component.spread() != null)
                .allMatch(this::skipsWaves);
        Rollout.State expected = !isBad() || hasNoWaves
                ? Rollout.State.Complete
                : mayGoBack(stored, rollout) ? Rollout.State.RolledBack : Rollout.State.Halted;
        report.expect(rollout.state() == expected, "%s is not %s: %s", app, expected, rollout);
        report.expect(
                stored != null && Objects.equals(stored.generation(), rollout.baseline()),
                "the baseline of %s is not stored: %s",
                app,
                rollout);
    }

    /** Whether a component rightly has no waves, because it has never served, as when its only site is offline. */
    private boolean skipsWaves(ComponentSpec component) {
        Rollout rollout = decision.rollout();
        return rollout != null
                && !rollout.components().contains(component.name())
                && decision.copiesOf(component.name()).stream()
                        .noneMatch(copy -> copy.state() == CopyState.Serving || copy.wasAvailable());
    }

    private boolean mayGoBack(@Nullable Wish baseline, Rollout rollout) {
        return baseline != null
                && Objects.requireNonNull(spec.rollout()).onFailure() == RolloutSpec.OnFailure.Rollback
                && rollout.components().stream()
                        .map(app::component)
                        .allMatch(key -> federation.users.hasData(key, baseline.generation())
                                == federation.users.hasData(key, wish.generation()));
    }

    private void checkVersions(ComponentSpec component, List<Copy> copies) {
        long updated = copies.stream()
                .filter(copy -> copy.generation() == wish.generation())
                .count();
        Rollout rollout = decision.rollout();
        boolean reachesAll = !SpreadVersionFactory.isBad(component.manifests()) || skipsWaves(component);
        boolean right = reachesAll
                ? updated == copies.size()
                : updated <= (rollout != null && rollout.state() == Rollout.State.RolledBack ? 0 : 1);
        report.expect(
                right,
                "%d of %d copies of %s of %s have generation %d",
                updated,
                copies.size(),
                component.name(),
                app,
                wish.generation());
    }

    /** Returns the connected clusters in which a copy of a component may start. */
    private List<String> open(ComponentSpec component) {
        return report.connected().stream()
                .map(cluster -> federation.operators.registration(cluster.name))
                .filter(cluster -> !cluster.closed() && LabelKnowledge.matches(component, cluster))
                .map(ClusterRegistration::name)
                .toList();
    }

    private void checkSites(ComponentSpec component, List<Copy> all) {
        // A copy from before the component had sites stays until a site serves.
        boolean served = all.stream().anyMatch(copy -> copy.slot().isSite() && copy.state() == CopyState.Serving);
        List<Copy> copies = all.stream()
                .filter(copy -> served || copy.slot().isSite() || !fitsNowhere(component, copy))
                .toList();
        List<String> sites = copies.stream().map(Copy::cluster).toList();
        // Nothing is stopped while no cluster at all matches, because that is most likely a mistake.
        boolean noneMatches = world.clusterNames().stream()
                .noneMatch(cluster -> LabelKnowledge.matches(component, federation.operators.registration(cluster)));
        report.expect(
                noneMatches || sites.equals(open(component)),
                "%s of %s is at %s, not at %s",
                component.name(),
                app,
                sites,
                open(component));
        for (Copy copy : copies) {
            boolean large =
                    !Objects.requireNonNull(component.spread()).overrides().isEmpty()
                            && federation
                                    .operators
                                    .registration(copy.cluster())
                                    .labels()
                                    .containsValue("large");
            // The overrides come with the version.
            boolean lacksVersion =
                    copy.generation() != wish.generation() && (waitsForACopy() || fitsNowhere(component, copy));
            report.expect(
                    copy.slot().isSite() && (lacksVersion || copy.replicas() == (large ? 3 : 1)),
                    "%s of %s has %d replicas in %s",
                    copy.slot(),
                    app,
                    copy.replicas(),
                    copy.cluster());
        }
    }

    private void checkSlots(ComponentSpec component, List<Copy> copies) {
        Spread spread = Objects.requireNonNullElse(component.spread(), Spread.over(1, null));
        List<String> clusters = copies.stream().map(Copy::cluster).toList();
        List<String> open = open(component);
        // A copy may stay where it must leave, but only while no cluster is left for it.
        long placed = clusters.stream()
                .filter(open::contains)
                .map(cluster -> place(cluster, spread))
                .distinct()
                .count();
        long possible = Math.min(
                spread.clusters(),
                open.stream().map(cluster -> place(cluster, spread)).distinct().count());
        report.expect(
                placed == possible
                        && copies.size() <= spread.clusters()
                        && copies.stream().map(Copy::slot).distinct().count() == copies.size(),
                "%s of %s is in %s, and wants %s among %s",
                component.name(),
                app,
                clusters,
                spread,
                open);
        report.expect(
                copies.size() >= spread.clusters() || decision.pending(component.name()) != null,
                "%s of %s does not say why it has only %d copies",
                component.name(),
                app,
                copies.size());
        if (!isBad() && !waitsForACopy() && placed == copies.size()) {
            copies.forEach(copy -> checkBestCluster(copy, clusters, spread));
        }
    }

    private String place(String cluster, Spread spread) {
        String label = spread.across();
        return label == null
                ? cluster
                : federation.operators.registration(cluster).labels().getOrDefault(label, "");
    }

    /** Checks that the newest sheet gives a slot no reason to move to a cluster that its siblings leave free. */
    private void checkBestCluster(Copy copy, List<String> clusters, Spread spread) {
        List<String> taken = clusters.stream()
                .filter(cluster -> !cluster.equals(copy.cluster()))
                .map(cluster -> place(cluster, spread))
                .toList();
        List<CandidateCluster> candidates = Optional.ofNullable(federation.score.sheets.get(app))
                .filter(sheet -> sheet.generation() == wish.generation())
                .flatMap(sheet -> sheet.component(copy.component()))
                .map(ComponentScores::candidates)
                .orElse(List.of())
                .stream()
                .filter(candidate -> !taken.contains(place(candidate.cluster(), spread))
                        && !federation.fleet.isOffline(candidate.cluster()))
                .toList();
        report.expect(
                ConvergenceChecker.isGood(copy.cluster(), candidates),
                "%s of %s is in %s, its places are %s",
                copy.slot().key(),
                app,
                copy.cluster(),
                candidates.stream()
                        .map(one -> one.cluster() + "=" + one.total() + "/" + one.tierRank())
                        .toList());
    }

    private void checkCopy(ComponentSpec component, Copy copy) {
        ComponentKey key = app.component(copy.component());
        SimMemberCluster cluster = federation.clusters.get(copy.cluster());
        report.checkLastCommand(key, copy);
        // A copy is not replaced before its wave, whatever has broken it.
        boolean awaitsWave = waitsForACopy() && copy.generation() != wish.generation();
        if (fitsNowhere(component, copy)
                || (awaitsWave && cluster.objects.isBroken(key))
                || (copy.generation() == wish.generation() && SpreadVersionFactory.isBad(component.manifests()))) {
            return;
        }
        report.expect(copy.state() == CopyState.Serving, "%s in %s is %s", key, copy.cluster(), copy.state());
        report.expect(
                copy.stamp().equals(cluster.objects.healthyPodsStamp(key)),
                "%s in %s does not run by %s",
                key,
                copy.cluster(),
                copy.stamp());
        String values = copy.cluster() + " "
                + federation.operators.registration(copy.cluster()).labels().get("size");
        report.expect(
                cluster.objects.environment(key, "SITE").map(values::equals).orElse(true),
                "%s lacks the values %s",
                key,
                values);
        copy.bindings()
                .forEach(binding -> report.expect(
                        decision.copy(binding.provider(), binding.cluster()) != null,
                        "%s is bound to %s in %s, where it is not",
                        key,
                        binding.provider(),
                        binding.cluster()));
    }
}

package io.qonnect.client.status.explain;

import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.explain.PlacementExplainer;
import io.qonnect.qos.traffic.TrafficExplainer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Explains where the components of one application run, by a decision and a score sheet. */
final class ComponentExplainer {
    /** The most sites that an explanation names for their problems, and for the data left there. */
    private static final int MAX_SITE_SENTENCES = 5;

    private final Optional<ApplicationSpec> wanted;
    private final Optional<Decision> decision;
    private final Optional<ScoreSheet> sheet;
    private final Optional<TrafficExplainer> traffic;
    private final Supplier<Map<String, ClusterRecords>> clusters;

    /**
     * Creates an explainer.
     *
     * @param clusters is asked only for spread components
     */
    ComponentExplainer(
            Optional<ApplicationSpec> wanted,
            Optional<Decision> decision,
            Optional<ScoreSheet> sheet,
            Optional<TrafficExplainer> traffic,
            Supplier<Map<String, ClusterRecords>> clusters) {
        this.wanted = wanted;
        this.decision = decision;
        this.sheet = sheet;
        this.traffic = traffic;
        this.clusters = clusters;
    }

    /**
     * Explains a component.
     *
     * @param now its present problems
     */
    AppExplanation.ComponentExplanation explain(String name, List<String> now) {
        Optional<ComponentScores> scores = sheet.flatMap(all -> all.component(name));
        ComponentSpec component = wanted.flatMap(spec -> spec.component(name)).orElse(null);
        if (component != null && decision.isPresent()) {
            if (SlotPlace.isAtSites(component, decision.get())) {
                return ofSites(component, decision.get(), now);
            }
            if (SlotPlace.numberedSlots(decision.get(), name).size() > 1) {
                return ofSlots(component, decision.get(), scores, now);
            }
        }
        List<String> why = reasons(Slot.first(name), scores);
        why.addAll(dataLeft(name));
        return new AppExplanation.ComponentExplanation(
                name, firstCluster(name), why, scores.orElse(null), now, List.of(), null);
    }

    private AppExplanation.ComponentExplanation ofSlots(
            ComponentSpec component, Decision last, Optional<ComponentScores> scores, List<String> now) {
        String name = component.name();
        Map<Slot, String> chosen = new TreeMap<>();
        last.choicesOf(name).forEach(choice -> chosen.put(choice.slot(), choice.cluster()));
        Map<String, ClusterRecords> known = clusters.get();
        SlotSiblings siblings = SlotSiblings.of(
                component,
                chosen,
                cluster -> Optional.ofNullable(known.get(cluster))
                        .map(ClusterRecords::profile)
                        .orElse(null));
        // the slots share sentences about rejected clusters and the origins of values, and one mention is enough
        Set<String> said = new HashSet<>();
        List<AppExplanation.SlotExplanation> slots = new ArrayList<>();
        for (Slot slot : SlotPlace.numberedSlots(last, name)) {
            List<String> why = reasons(slot, scores.map(all -> siblings.scoresFor(slot, all)));
            List<String> fresh = why.stream()
                    .filter(sentence -> sentence.equals(why.get(0)) || !said.contains(sentence))
                    .toList();
            said.addAll(why);
            slots.add(new AppExplanation.SlotExplanation(SlotStatus.nameOf(slot), chosen.get(slot), fresh));
        }
        List<String> why = new ArrayList<>(List.of(
                summary(name, slots.size(), SlotPlace.running(last, name).values(), siblings.across())));
        why.addAll(dataLeft(name));
        return new AppExplanation.ComponentExplanation(
                name, firstCluster(name), why, scores.orElse(null), now, slots, null);
    }

    private static String summary(String name, int wanted, Collection<String> placed, @Nullable String across) {
        return name + " has " + placed.size() + " of " + wanted + " clusters"
                + (across == null ? "" : ", across " + across)
                + (placed.isEmpty() ? "" : ": " + String.join(", ", placed)) + ".";
    }

    private AppExplanation.ComponentExplanation ofSites(ComponentSpec component, Decision last, List<String> now) {
        String name = component.name();
        int sites = SlotPlace.sites(last, name).size();
        List<String> why = new ArrayList<>(List.of(SiteExplainer.summary(name, sites)));
        Optional.ofNullable(last.pending(Slot.first(name))).ifPresent(pending -> why.add(pending.message()));
        why.addAll(shortened(dataLeft(name), "with data left"));
        ComponentScores exceptions = SiteExplainer.asScores(
                name,
                sites,
                SiteExplainer.exceptions(component, last, clusters.get().values()));
        return new AppExplanation.ComponentExplanation(
                name, "", why, exceptions, shortened(now, "with a problem"), List.of(), sites);
    }

    private static List<String> shortened(List<String> bySite, String predicate) {
        List<String> first = new ArrayList<>(bySite.subList(0, Math.min(MAX_SITE_SENTENCES, bySite.size())));
        if (first.size() < bySite.size()) {
            first.add(
                    "And " + DisplayFormatter.count(bySite.size() - first.size(), "more site") + " " + predicate + ".");
        }
        return first;
    }

    /** Returns why a slot has its cluster, or waits for one. */
    private List<String> reasons(Slot slot, Optional<ComponentScores> scores) {
        Optional<ClusterChoice> choice = decision.map(last -> last.choice(slot));
        List<String> why = new ArrayList<>(choice.map(ClusterChoice::why).orElse(List.of()));
        if (why.isEmpty() && choice.isPresent()) {
            scores.ifPresent(known ->
                    why.addAll(PlacementExplainer.of(known, choice.get().cluster())));
        }
        decision.flatMap(last -> last.waitingRun(slot.component()))
                .ifPresent(run -> why.add(run.explainWait(slot.component())));
        decision.map(last -> last.trials().get(slot.component())).ifPresent(trial -> why.addAll(trial.steps()));
        if (choice.isPresent()
                && scores.isPresent()
                && !decision.orElseThrow().runs().containsKey(slot.component())) {
            why.addAll(CurrentScoreCalculator.remarks(
                    choice.get(), scores.get(), sheet.orElseThrow().algorithm()));
            traffic.ifPresent(explainer -> why.addAll(explainer.remarks(scores.get(), choice.get())));
        }
        // show the leader's message instead of the score sheet's counts of rejected clusters: the leader knows more,
        // such as which clusters are full now
        decision.map(last -> last.pending(slot))
                .filter(pending -> !pending.awaitsDataMove())
                .ifPresent(pending -> why.add(pending.message()));
        return why;
    }

    private String firstCluster(String name) {
        return decision.map(last -> last.choice(name))
                .map(ClusterChoice::cluster)
                .orElse("");
    }

    private List<String> dataLeft(String name) {
        return decision.stream()
                .flatMap(last -> last.kept().stream().filter(kept -> !last.isOldCopy(kept)))
                .filter(kept -> kept.component().equals(name))
                .map(AppExplanation::describeDataLeft)
                .toList();
    }
}

package io.qonnect.client.analysis.advice;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Asks what would be down if one cluster were lost, and tries what would prevent that: an open cordon, a further tier, or a second cluster. */
record ClusterLossQuestion(String subject) implements AdviceQuestion {
    private static final int MAX_NAME_STEM = 56;
    private static final List<Tier> FALLBACKS = List.of(Tier.cloud, Tier.fog, Tier.edge);

    /**
     * A precaution, tried together with the loss.
     *
     * @param commands what to run for each component that would stay up; empty for a document that a hub owns
     */
    private record Remedy(String change, Map<ComponentKey, List<String>> commands) {}

    @Override
    public Advice.Kind kind() {
        return Advice.Kind.ClusterLoss;
    }

    @Override
    public Answer examine(AdviceInput input, Set<AppKey> concerned, Instant now) {
        DryRunSnapshot whole = input.state();
        DryRunSnapshot state = whole.narrowedTo(concerned);
        WhatIfAnswer lost = WhatIfEvaluator.answer(state, question(), now);
        List<ComponentKey> down = down(lost);
        if (down.isEmpty()) {
            return Answer.NONE;
        }
        WhatIfAnswer answer = lost.only(concerned::contains);
        List<Remedy> remedies =
                List.of(openCordon(state, now), furtherTier(state, down, now), secondCluster(state, down, now));
        return scope -> advice(answer.only(scope.includes()), remedies, scope, now);
    }

    private WhatIfQuestion question() {
        return WhatIfQuestion.ofLostClusters(subject);
    }

    private List<ComponentKey> down(WhatIfAnswer answer) {
        return answer.unplaced().stream()
                .filter(one -> subject.equals(one.from()) && one.remaining().isEmpty())
                .map(one -> one.application().component(one.component()))
                .toList();
    }

    private Remedy openCordon(DryRunSnapshot state, Instant now) {
        List<String> cordoned = UncordonQuestion.clusters(state).stream()
                .filter(name -> !name.equals(subject))
                .toList();
        Map<ComponentKey, List<String>> commands = new HashMap<>();
        if (!cordoned.isEmpty()) {
            tryOut(state, question().withUncordoned(cordoned), now).stream()
                    .flatMap(answer -> answer.moves().stream())
                    .filter(move -> cordoned.contains(move.to()))
                    .forEach(move -> commands.put(
                            move.application().component(move.component()),
                            List.of(SuggestedCommandFormatter.programName() + " uncordon " + move.to())));
        }
        return new Remedy("A cordoned cluster could take over, if an operator opens it again.", commands);
    }

    private static boolean isOwned(DryRunSnapshot state, ComponentKey key) {
        return Objects.requireNonNull(state.situation().wishes().get(key.application()))
                        .owner()
                != null;
    }

    private Remedy furtherTier(DryRunSnapshot state, List<ComponentKey> down, Instant now) {
        Map<ComponentKey, List<Tier>> tiers = new TreeMap<>();
        down.forEach(key -> Optional.ofNullable(state.situation().wishes().get(key.application()))
                .filter(state::mayBePublished)
                .flatMap(Wish::wanted)
                .flatMap(spec -> spec.component(key.component()))
                .filter(component ->
                        !component.tiers().isEmpty() && !component.tiers().containsAll(FALLBACKS))
                .ifPresent(component -> tiers.put(key, component.tiers())));
        Map<ComponentKey, List<String>> commands = new HashMap<>();
        List<PlacementChange> changes = tiers.entrySet().stream()
                .map(one -> appended(one.getKey(), one.getValue(), FALLBACKS))
                .toList();
        if (!changes.isEmpty()) {
            tryOut(state, question().withPlacements(changes), now).stream()
                    .flatMap(answer -> answer.moves().stream())
                    .forEach(move -> {
                        ComponentKey key = move.application().component(move.component());
                        Tier needed = Objects.requireNonNull(
                                        Objects.requireNonNull(state.members().get(move.to()))
                                                .registration())
                                .tier();
                        Optional.ofNullable(tiers.get(key))
                                .filter(own -> !own.contains(needed))
                                .ifPresent(own -> commands.put(
                                        key,
                                        isOwned(state, key)
                                                ? List.of()
                                                : List.of(appended(key, own, List.of(needed))
                                                        .command())));
                    });
        }
        return new Remedy(
                "Add a further `tier`, which is used only while no cluster of an earlier one fits.", commands);
    }

    private static PlacementChange appended(ComponentKey key, List<Tier> own, List<Tier> further) {
        return PlacementChange.ofTiers(
                key.application(),
                List.of(key.component()),
                Stream.concat(own.stream(), further.stream())
                        .distinct()
                        .map(Tier::name)
                        .toList());
    }

    private Remedy secondCluster(DryRunSnapshot state, List<ComponentKey> down, Instant now) {
        String stem = subject.substring(0, Math.min(subject.length(), MAX_NAME_STEM));
        String name = Stream.iterate(2, number -> number + 1)
                .map(number -> stem + "-" + number)
                .filter(free -> !state.situation().clusters().containsKey(free))
                .findFirst()
                .orElseThrow();
        Map<ComponentKey, List<String>> commands = new HashMap<>();
        tryOut(state, question().withAdded(List.of(new WhatIfQuestion.AddedCluster(name, subject))), now)
                .ifPresent(answer -> {
                    down.forEach(key -> commands.put(key, answer.commands()));
                    down(answer).forEach(commands::remove);
                });
        return new Remedy("Let a second cluster like " + subject + " join.", commands);
    }

    /** Returns the answer; empty = the precaution would be refused, as by a tenant's limits, and so is not advised. */
    private static Optional<WhatIfAnswer> tryOut(DryRunSnapshot state, WhatIfQuestion question, Instant now) {
        try {
            return Optional.of(WhatIfEvaluator.answerUnbounded(state, question, now));
        } catch (RequestFailed refused) {
            return Optional.empty();
        }
    }

    private Optional<Advice> advice(WhatIfAnswer answer, List<Remedy> remedies, AdviceScope scope, Instant at) {
        List<ComponentKey> down = down(answer);
        if (down.isEmpty()) {
            return Optional.empty();
        }
        // of equally good remedies the first wins, which is the least effort
        Remedy best = Collections.max(
                remedies,
                Comparator.comparingLong(remedy ->
                        down.stream().filter(remedy.commands()::containsKey).count()));
        List<List<String>> helped = down.stream()
                .flatMap(key -> Stream.ofNullable(best.commands().get(key)))
                .toList();
        List<String> commands = helped.stream().flatMap(List::stream).toList();
        String change = helped.isEmpty()
                ? "Neither a further tier nor a second cluster would help. Plan for the outage, or remove what keeps the components in "
                        + subject + ", such as a cluster name, a tenant's limit or a PVC with data."
                : best.change()
                        + (helped.size() == down.size()
                                ? " Then nothing stays down."
                                : " That helps " + helped.size() + " of the " + down.size() + ".")
                        + (helped.contains(List.<String>of())
                                ? " Change the documents that a hub owns at their source."
                                : "");
        List<AppKey> applications = down.stream().map(ComponentKey::application).toList();
        boolean oneApplication = Set.copyOf(applications).size() == 1;
        return Optional.of(new Advice(
                kind(),
                "Losing " + subject + " takes down " + DisplayFormatter.count(down.size(), "component") + " of "
                        + AdviceWords.applications(applications),
                "No other cluster could take "
                        + AdviceWords.and(down.stream()
                                .map(key -> oneApplication
                                        ? key.component()
                                        : DisplayFormatter.app(key.application()) + "/" + key.component())
                                .toList())
                        + ".",
                scope.shareOf(down.size()),
                down.size(),
                applications,
                subject,
                null,
                change,
                commands,
                question(),
                answer,
                at));
    }
}

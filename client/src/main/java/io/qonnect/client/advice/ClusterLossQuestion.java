package io.qonnect.client.advice;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.dryrun.DryRunSnapshot;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.whatif.PlacementChange;
import io.qonnect.client.whatif.WhatIfAnswer;
import io.qonnect.client.whatif.WhatIfEvaluator;
import io.qonnect.client.whatif.WhatIfQuestion;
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

/** Asks what would be down if one cluster were lost, and tries what would prevent that: a further tier, or a second cluster. */
record ClusterLossQuestion(String subject) implements AdviceQuestion {
    private static final int MAX_NAME_STEM = 56;
    private static final List<Tier> FALLBACKS = List.of(Tier.cloud, Tier.fog, Tier.edge);

    /**
     * A precaution, tried together with the loss.
     *
     * @param commands the command that each component needs; a component without one would still be down
     */
    private record Remedy(String change, Map<ComponentKey, String> commands) {}

    @Override
    public Advice.Kind kind() {
        return Advice.Kind.ClusterLoss;
    }

    @Override
    public Answer examine(DryRunSnapshot whole, Set<AppKey> concerned, Instant now) {
        DryRunSnapshot state = whole.narrowedTo(concerned);
        WhatIfAnswer lost = WhatIfEvaluator.answer(state, question(), now);
        List<ComponentKey> down = down(lost);
        if (down.isEmpty()) {
            return Answer.NONE;
        }
        WhatIfAnswer answer = lost.only(concerned::contains);
        List<Remedy> remedies = List.of(furtherTier(state, down, now), secondCluster(state, down, now));
        return scope -> advice(answer.only(scope.includes()), remedies, scope, now);
    }

    private WhatIfQuestion question() {
        return WhatIfQuestion.ofLostClusters(subject);
    }

    private List<ComponentKey> down(WhatIfAnswer answer) {
        return answer.unplaced().stream()
                .filter(one -> subject.equals(one.from()))
                .map(one -> one.application().component(one.component()))
                .toList();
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
        Map<ComponentKey, String> commands = new HashMap<>();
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
                                        key, appended(key, own, List.of(needed)).command()));
                    });
        }
        return new Remedy("Add a further `tier`, which is used only when no cluster of the first fits.", commands);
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
        Map<ComponentKey, String> commands = new HashMap<>();
        tryOut(state, question().withAdded(List.of(new WhatIfQuestion.AddedCluster(name, subject))), now)
                .ifPresent(answer -> {
                    down.forEach(key -> commands.put(key, answer.commands().get(0)));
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
        // of equally good remedies the first wins, which needs no new cluster
        Remedy best = Collections.max(
                remedies,
                Comparator.comparingLong(remedy ->
                        down.stream().filter(remedy.commands()::containsKey).count()));
        List<String> commands = down.stream()
                .flatMap(key -> Stream.ofNullable(best.commands().get(key)))
                .toList();
        String change = commands.isEmpty()
                ? "Neither a further tier nor a second cluster like it would help. Remove what ties the components to "
                        + subject + ", such as a cluster name or a claim with data."
                : best.change()
                        + (commands.size() == down.size()
                                ? " Then nothing stays down."
                                : " That keeps " + commands.size() + " of them up.");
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

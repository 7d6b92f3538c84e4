package io.qonnect.testbed.bench.whatif;

import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The effects of a change, in a form that allows comparing a what-if answer with the real federation.
 *
 * @param lines one line for each component that moved, could not be placed, or blocked a drain
 * @param use the hourly cost, energy and carbon emissions of all components after the change
 */
record WhatIfOutcome(SortedSet<String> lines, EstimatedConsumption use) {
    private static final double ROUNDING = 1e-6;

    static WhatIfOutcome predicted(WhatIfAnswer answer) {
        SortedSet<String> lines = new TreeSet<>();
        answer.moves().forEach(m -> lines.add(moved(m.application().component(m.component()), m.from(), m.to())));
        answer.unplaced().forEach(u -> lines.add(u.application().component(u.component()) + " finds no place"));
        answer.blocked().forEach(b -> lines.add(b.application().component(b.component()) + " holds up " + b.cluster()));
        return new WhatIfOutcome(lines, answer.after());
    }

    /**
     * Returns the effects that a change really had. They are found by comparing the decisions before the change with
     * the state in which the federation settled afterwards.
     */
    static WhatIfOutcome observed(Map<AppKey, Decision> before, FederationView after, WhatIfQuestion question) {
        SortedSet<String> lines = new TreeSet<>();
        EstimatedConsumption use = EstimatedConsumption.NONE;
        for (Wish wish : after.wishes().values()) {
            Decision old = Objects.requireNonNull(before.get(wish.application()));
            Decision next = after.decisionState().decision(wish.application()).orElseThrow();
            for (ComponentSpec component : wish.wanted().orElseThrow().components()) {
                ComponentKey key = wish.application().component(component.name());
                String from = serving(old, component.name());
                String to = serving(next, component.name());
                if (to != null && !to.equals(from)) {
                    lines.add(moved(key, from, to));
                }
                boolean stuck = next.pending(component.name()) != null && old.pending(component.name()) == null;
                if (to != null && question.drained().contains(to)) {
                    lines.add(key + " holds up " + to);
                } else if (to == null ? from != null : stuck) {
                    lines.add(key + " finds no place");
                }
                use = use.plus(Optional.ofNullable(to == null ? from : to)
                        .map(after.profiles()::get)
                        .map(profile -> new ChargeCalculator(List.of(profile))
                                .perHour(Demand.of(component), profile)
                                .total())
                        .orElse(EstimatedConsumption.NONE));
            }
        }
        return new WhatIfOutcome(lines, use);
    }

    private static String moved(ComponentKey component, @Nullable String from, String to) {
        return component + " moves from " + (from == null ? "nowhere" : from) + " to " + to;
    }

    private static @Nullable String serving(Decision decision, String component) {
        return decision.copiesOf(component).stream()
                .filter(copy -> copy.state() == CopyState.Serving)
                .map(Copy::cluster)
                .findFirst()
                .orElse(null);
    }

    boolean matches(WhatIfOutcome other) {
        EstimatedConsumption difference = use.minus(other.use);
        return lines.equals(other.lines)
                && Stream.concat(
                                difference.money().values().stream(),
                                Stream.of(difference.wattHours(), difference.grams()))
                        .allMatch(amount -> amount == null || Math.abs(amount) < ROUNDING);
    }

    /** Returns the lines that are in these effects but not in {@code other}. */
    List<String> without(WhatIfOutcome other) {
        return lines.stream().filter(line -> !other.lines.contains(line)).toList();
    }
}

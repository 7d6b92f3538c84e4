package io.qonnect.client.analysis.whatif;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.changes.dryrun.SiteChanges;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a change once everything has settled, compared with what happens without the change.
 *
 * @param unplaced components that would have no cluster, or would have to leave their cluster and find no other
 * @param blocked what would be left in a drained cluster
 * @param contested clusters that have too little room for all components that want them; which components get the room
 *     depends on timing
 * @param before what all components use per hour without the change
 * @param after what all components would use per hour with the change
 * @param change the difference, over the components for which both amounts are known
 * @param commands the commands that would make the change in the federation
 * @param basis the data that the answer was aggregated from; null in an answer that was read from JSON
 * @param sites the components with {@code clusters: All} whose sites would change
 */
public record WhatIfAnswer(
        List<Move> moves,
        List<Unplaced> unplaced,
        List<Blocked> blocked,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> contested,
        EstimatedConsumption before,
        EstimatedConsumption after,
        EstimatedConsumption change,
        List<String> remarks,
        List<String> commands,
        @JsonIgnore @Nullable SourceData basis,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Sites> sites) {

    public WhatIfAnswer {
        sites = sites == null ? List.of() : sites;
        contested = contested == null ? List.of() : contested;
    }

    /**
     * A component, or one of its numbered slots, that would run elsewhere.
     *
     * @param from its cluster without the change; null = it has none
     * @param slot the number of the slot, from 1; null = the component has only one
     */
    public record Move(
            AppKey application,
            String component,
            @Nullable String from,
            String to,
            String why,
            @Nullable String slot) {}

    /**
     * A component, or one of its numbered slots, that finds no cluster.
     *
     * @param from its cluster without the change; null = it has none
     * @param slot the number of the slot, from 1; null = the component has only one
     * @param remaining the clusters in which its other slots would run; empty = the component would run nowhere else
     */
    public record Unplaced(
            AppKey application,
            String component,
            @Nullable String from,
            String why,
            @Nullable String slot,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> remaining) {
        public Unplaced {
            remaining = remaining == null ? List.of() : List.copyOf(remaining);
        }
    }

    /** A component that runs at all sites, and whose sites would change. */
    public record Sites(AppKey application, String component, SiteChanges sites) {}

    /** Returns the number of components of which any slot would move. */
    public int countMovingComponents() {
        return (int) moves.stream()
                .map(move -> move.application().component(move.component()))
                .distinct()
                .count();
    }

    public record Blocked(AppKey application, String component, String cluster, String why) {}

    /** The data behind an answer, kept so that the answer can be aggregated again for a subset of the applications. */
    public static final class SourceData {
        private final List<ComponentOutcome> components;
        private final List<String> remarks;

        /**
         * Creates the source data of an answer.
         *
         * @param remarks sentences that do not concern a particular application
         */
        SourceData(List<ComponentOutcome> components, List<String> remarks) {
            this.components = List.copyOf(components);
            this.remarks = List.copyOf(remarks);
        }
    }

    static WhatIfAnswer of(SourceData basis, List<String> commands) {
        List<ComponentOutcome> all = basis.components;
        List<String> remarks = new ArrayList<>(basis.remarks);
        remarks.addAll(ComponentOutcome.remarks(all));
        return new WhatIfAnswer(
                all.stream().flatMap(one -> one.moves().stream()).toList(),
                all.stream().flatMap(one -> one.unplaced().stream()).toList(),
                all.stream().flatMap(one -> one.blocked().stream()).toList(),
                ComponentOutcome.contested(all),
                sum(all, ComponentOutcome::before),
                sum(all, ComponentOutcome::after),
                sum(all, ComponentOutcome::change),
                List.copyOf(remarks),
                List.copyOf(commands),
                basis,
                all.stream().flatMap(one -> Stream.ofNullable(one.sites())).toList());
    }

    private static EstimatedConsumption sum(
            List<ComponentOutcome> all, Function<ComponentOutcome, EstimatedConsumption> part) {
        // rounding removes the floating-point residue when equal amounts cancel out
        return all.stream()
                .map(part)
                .reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus)
                .map(amount -> Math.rint(amount * 1e9) / 1e9 + 0.0);
    }

    /** Returns the answer restricted to the wanted applications, including its sums and sentences. */
    public WhatIfAnswer only(Predicate<AppKey> wanted) {
        SourceData all = Objects.requireNonNull(basis, "an answer that was read from JSON cannot be filtered");
        List<ComponentOutcome> selected = all.components.stream()
                .filter(one -> wanted.test(one.component().application()))
                .toList();
        return of(new SourceData(selected, all.remarks), commands);
    }

    /** Returns the answer with at most {@code max} entries in each list of components. A remark counts each list that is cut, and the sums stay those of all. */
    public WhatIfAnswer shortened(int max) {
        List<String> noted = new ArrayList<>(remarks);
        BiConsumer<List<?>, String> noteCut = (list, verdict) -> {
            if (list.size() > max) {
                noted.add("Of " + list.size() + " components that would " + verdict + ", the first " + max
                        + " are listed.");
            }
        };
        noteCut.accept(unplaced, "find no place");
        noteCut.accept(blocked, "hold up the drain");
        noteCut.accept(moves, "move");
        noteCut.accept(sites, "change sites");
        return new WhatIfAnswer(
                moves.stream().limit(max).toList(),
                unplaced.stream().limit(max).toList(),
                blocked.stream().limit(max).toList(),
                contested,
                before,
                after,
                change,
                List.copyOf(noted),
                commands,
                null,
                sites.stream().limit(max).toList());
    }

    /** Returns the answer with other commands, such as only those for the applications that a reader may see. */
    public WhatIfAnswer withCommands(List<String> others) {
        return new WhatIfAnswer(
                moves, unplaced, blocked, contested, before, after, change, remarks, others, basis, sites);
    }
}

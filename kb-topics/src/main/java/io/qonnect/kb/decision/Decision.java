package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.application.ClusterOverrides;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * A record of the topic {@code decisions}, in which the lead states where all components of one application run. Each
 * record holds the application's complete state, so changes are atomic. A {@link Kind#Barrier} record is the exception:
 * it names no application, and only starts or confirms a lead's term.
 *
 * <p>A former lead may still write records. Use {@link DecisionLogReducer} to determine which records count.
 *
 * @param kind kind of the record. A change or refresh whose content needs {@code spread} gets the kind that says so
 * @param epoch number of the lead's term, which grows with every change of lead
 * @param seq position in the term, without gaps; 0 is the term's first barrier
 * @param term random id of the term
 * @param systemId the id of the installation, taken from the settings and never from etcd
 * @param at wall clock of the lead. Cooldowns count from this time if the decision records no move of a component
 * @param lead name of the lead; for display only
 * @param application null if and only if the record is a barrier
 * @param generation the generation of the newest wish that the decision takes into account
 * @param deleted whether that version is a deletion
 * @param copies the deployments of the components in clusters, ordered by component, then cluster; one that is no
 *     longer listed is forgotten
 * @param pending components that fit no cluster
 * @param trigger what made the lead decide; null for a barrier
 * @param cited the inputs that the decision was based on; null for a barrier
 * @param choices the latest choice of a cluster for each component, with reasons
 * @param kept claims that remain in clusters where their component no longer has a copy, ordered by component, then
 *     cluster
 * @param homes for each component with claims, the cluster where it served last, which is the only cluster with its
 *     data
 * @param failures for each component, the clusters where it failed at this generation, with reasons; the next lead does
 *     not retry these clusters
 * @param failureCauses the cause of each entry of {@code failures}; absent in decisions of releases that recorded only
 *     the sentence
 * @param objects the objects of the copies and of the claims left behind, ordered by component, then cluster
 * @param moves for each {@link Slot#key() slot}, when it last changed its cluster and how long its moves take
 * @param trials the moves that were tried for components that missed their service levels, by component
 * @param pause the order that has paused the application; null = it is not paused
 * @param traffic the valid measurements of the traffic between components
 * @param undeclared the copies that clusters report outside their components' declarations, ordered by component, then cluster
 * @param outages the outages that go on or ended lately, the oldest of each component first; absent in decisions of earlier releases
 * @param rollout how far the wish has reached the spread components; null = the application has none
 * @param data for each component whose data moves with it, its stay and its move
 * @param hooks the hooks outside the sites; null = the application has no ordered hooks
 * @param runs the newest run of each component with a deadline
 */
@Value.Builder
@RecordStyle
public record Decision(
        Kind kind,
        long epoch,
        long seq,
        String term,
        String systemId,
        Instant at,
        String lead,
        @Nullable AppKey application,
        long generation,
        boolean deleted,
        List<Copy> copies,
        List<PendingComponent> pending,
        @Nullable DecisionTrigger trigger,
        @Nullable DecisionInputs cited,
        List<ClusterChoice> choices,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RetainedVolumeClaims> kept,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> homes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Map<String, String>> failures,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Map<String, FailureCause>> failureCauses,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<CopyObjects> objects,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, LastMove> moves,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, TrialMove> trials,
        @Nullable Pause pause,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MeasuredTraffic> traffic,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<UndeclaredCopy> undeclared,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Outage> outages,
        @Nullable Rollout rollout,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, DataStatus> data,
        @Nullable HookRun hooks,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, JobRun> runs) {
    /** Kinds of decision records. */
    public enum Kind {
        /**
         * A record without an application. A new lead writes one first, which makes readers ignore later records of
         * former leads. Further ones confirm that the lead can still write.
         */
        Barrier,
        /** The state of the application has changed. */
        Change,
        /**
         * An unchanged repetition of an application's last decision, so that older records can be deleted from the
         * topic.
         */
        Refresh,
        /**
         * A {@link #Change} that has slots or a roll-out. Leads of releases without {@code spread} would stop all copies
         * of a component but one. They do not know this kind, and therefore refuse to lead.
         */
        SpreadChange,
        /** A {@link #Refresh} of a {@link #SpreadChange}. */
        SpreadRefresh,
        /** A {@link #Change} with overrides or ordered hooks. Leads of releases without them would drop the patches or repeat the hooks, and so must not know this kind. */
        OverrideChange,
        /** A {@link #Refresh} of an {@link #OverrideChange}. */
        OverrideRefresh,
        /**
         * A kind added by a newer QONNECT release. This release cannot apply such a record, so its view of the
         * placements may be incomplete; see {@link DecisionLogReducer#isBehind}.
         */
        @JsonEnumDefaultValue
        UNKNOWN;

        /** Whether a record of this kind changes the state of an application. */
        public boolean isChange() {
            return this == Change || this == SpreadChange || this == OverrideChange;
        }

        /** Whether a record of this kind repeats an application's last decision. */
        public boolean isRefresh() {
            return this == Refresh || this == SpreadRefresh || this == OverrideRefresh;
        }

        /** Whether a record of this kind keeps leads of releases without {@code spread} from leading. */
        public boolean isSpread() {
            return this == SpreadChange || this == SpreadRefresh || hasOverrides();
        }

        /** Whether a record of this kind keeps leads of releases without {@code overrides} from leading. */
        public boolean hasOverrides() {
            return this == OverrideChange || this == OverrideRefresh;
        }

        private Kind forOverrides() {
            return switch (this) {
                case SpreadChange -> OverrideChange;
                case SpreadRefresh -> OverrideRefresh;
                default -> this;
            };
        }

        private Kind forSpread() {
            return switch (this) {
                case Change -> SpreadChange;
                case Refresh -> SpreadRefresh;
                default -> this;
            };
        }
    }

    public Decision {
        copies = copies == null ? List.of() : List.copyOf(copies);
        pending = pending == null ? List.of() : List.copyOf(pending);
        choices = choices == null ? List.of() : List.copyOf(choices);
        traffic = traffic == null ? List.of() : List.copyOf(traffic);
        undeclared = undeclared == null ? List.of() : List.copyOf(undeclared);
        kept = kept == null ? List.of() : List.copyOf(kept);
        objects = objects == null ? List.of() : List.copyOf(objects);
        homes = homes == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(homes));
        moves = moves == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(moves));
        trials = trials == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(trials));
        data = data == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(data));
        runs = runs == null || runs.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(runs));
        outages = outages == null ? List.of() : List.copyOf(outages);
        failures = failures == null ? Map.of() : sorted(failures);
        failureCauses = failureCauses == null ? Map.of() : sorted(failureCauses);
        if (hooks != null
                || rollout != null
                || copies.stream()
                        .anyMatch(copy ->
                                copy.slotId() != null || !copy.clusterValues().isEmpty())
                || choices.stream().anyMatch(choice -> choice.slotId() != null)
                || pending.stream().anyMatch(waiting -> waiting.slotId() != null)) {
            boolean patched = copies.stream()
                    .flatMap(copy -> copy.clusterValues().keySet().stream())
                    .anyMatch(name -> name.startsWith(ClusterOverrides.PREFIX));
            kind = patched || hooks != null ? kind.forSpread().forOverrides() : kind.forSpread();
        }
        if (kind != Kind.UNKNOWN && (kind == Kind.Barrier) != (application == null)) {
            throw new IllegalArgumentException("a decision names an application exactly when it is not a barrier");
        }
    }

    private static <T> Map<String, Map<String, T>> sorted(Map<String, Map<String, T>> failures) {
        Map<String, Map<String, T>> all = new TreeMap<>();
        failures.forEach((component, places) -> all.put(component, Collections.unmodifiableMap(new TreeMap<>(places))));
        return Collections.unmodifiableMap(all);
    }

    /** Returns the marker record that starts a lead's term, or proves that the lead can still write. */
    public static Decision barrier(Stamp stamp, String term, String systemId, Instant at, String lead) {
        return builder(Kind.Barrier, stamp, term, systemId, at, lead).build();
    }

    /** Returns a builder for a record that changes the placement state of an application. */
    public static DecisionBuilder change(Stamp stamp, String term, String systemId, Instant at, String lead) {
        return builder(Kind.Change, stamp, term, systemId, at, lead);
    }

    private static DecisionBuilder builder(
            Kind kind, Stamp stamp, String term, String systemId, Instant at, String lead) {
        return new DecisionBuilder()
                .kind(kind)
                .epoch(stamp.epoch())
                .seq(stamp.seq())
                .term(term)
                .systemId(systemId)
                .at(at)
                .lead(lead)
                .generation(0)
                .deleted(false)
                .copies(List.of())
                .pending(List.of())
                .choices(List.of())
                .kept(List.of())
                .homes(Map.of())
                .failures(Map.of())
                .failureCauses(Map.of())
                .objects(List.of())
                .moves(Map.of())
                .trials(Map.of())
                .traffic(List.of())
                .undeclared(List.of())
                .outages(List.of())
                .data(Map.of())
                .runs(Map.of());
    }

    /**
     * Returns this decision with a new epoch, sequence number, term, time and writer. Appending the result changes no
     * placement, and allows the original record to be deleted from the topic.
     */
    public Decision refreshed(Stamp stamp, String ofTerm, Instant when, String by) {
        return new DecisionBuilder()
                .from(this)
                .kind(Kind.Refresh)
                .epoch(stamp.epoch())
                .seq(stamp.seq())
                .term(ofTerm)
                .at(when)
                .lead(by)
                .build();
    }

    /** Returns the failures with their causes, by component and then by cluster. */
    public Map<String, Map<String, Failure>> failuresWithCauses() {
        Map<String, Map<String, Failure>> all = new TreeMap<>();
        failures.forEach((component, places) -> places.forEach((cluster, message) -> {
            FailureCause recorded =
                    failureCauses.getOrDefault(component, Map.of()).get(cluster);
            FailureCause cause = recorded != null ? recorded : ReleasedFailureReader.causeOf(message);
            all.computeIfAbsent(component, none -> new TreeMap<>()).put(cluster, new Failure(cause, message));
        }));
        return all;
    }

    /** Returns the generation that copies get while waves or hooks hold the newest one back; null = there is none. */
    public @Nullable Long baseline() {
        return rollout != null ? rollout.baseline() : hooks != null ? hooks.baseline() : null;
    }

    /** Whether the application is deleted, and no cluster has a component or volume claim of it left. */
    @JsonIgnore
    public boolean isLast() {
        return deleted && copies.isEmpty() && kept.isEmpty();
    }

    @JsonIgnore
    public Stamp stamp() {
        return new Stamp(epoch, seq);
    }

    /** Returns the deployment of a component in a cluster; null = the component is not deployed there. */
    public @Nullable Copy copy(String component, String cluster) {
        for (Copy copy : copies) {
            if (copy.cluster().equals(cluster) && copy.component().equals(component)) {
                return copy;
            }
        }
        return null;
    }

    /** Returns the objects that a component has in a cluster. */
    public CopyObjects objectsOf(String component, String cluster) {
        return objects.stream()
                .filter(o -> o.component().equals(component) && o.cluster().equals(cluster))
                .findFirst()
                .orElseGet(() -> CopyObjects.unknown(component, cluster));
    }

    /** Returns the deployments of a component, one for each cluster that has it, ordered by cluster. */
    public List<Copy> copiesOf(String component) {
        return copies.stream().filter(c -> c.component().equals(component)).toList();
    }

    /** Returns the copies in one slot, ordered by cluster. */
    public List<Copy> copiesOf(Slot slot) {
        return copies.stream().filter(c -> c.slot().equals(slot)).toList();
    }

    /** Returns the slots of a component that have a copy, a choice or a reason to wait, in order. */
    public List<Slot> slotsOf(String component) {
        return Stream.of(
                        copies.stream().map(Copy::slot),
                        choices.stream().map(ClusterChoice::slot),
                        pending.stream().map(PendingComponent::slot))
                .flatMap(slots -> slots)
                .filter(slot -> slot.component().equals(component))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the clusters chosen for the numbered slots of a component, in the order of the slots. */
    public List<ClusterChoice> choicesOf(String component) {
        return choices.stream().filter(c -> c.component().equals(component)).toList();
    }

    /** Returns the cluster chosen for a slot, with reasons; null = none is chosen, or the slot is a site. */
    public @Nullable ClusterChoice choice(Slot slot) {
        return choices.stream().filter(c -> c.slot().equals(slot)).findFirst().orElse(null);
    }

    /** Returns the choice that a choice of the next decision continues: that of the same cluster, since a slot may get another number, else that of the same slot; null = there is none. */
    public @Nullable ClusterChoice predecessorOf(ClusterChoice next) {
        return choicesOf(next.component()).stream()
                .filter(choice -> choice.cluster().equals(next.cluster()))
                .findFirst()
                .orElse(choice(next.slot()));
    }

    /** Returns the first of {@link #choicesOf}; null = no cluster is chosen. */
    public @Nullable ClusterChoice choice(String component) {
        return choices.stream()
                .filter(c -> c.component().equals(component))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the last move of a component. If no move is recorded, the result has the time of this decision, which is
     * the latest time at which the component can have moved.
     */
    public LastMove lastMove(String component) {
        return lastMove(Slot.first(component));
    }

    /** Returns the last move of a slot, as {@link #lastMove(String)} does for the first one. */
    public LastMove lastMove(Slot slot) {
        return moves.getOrDefault(slot.key(), new LastMove(at, null, false, null));
    }

    /** Returns the newest of the last moves of a component's slots, or what {@link #lastMove(String)} assumes. */
    public LastMove newestMove(String component) {
        return choicesOf(component).stream()
                .map(choice -> moves.get(choice.slot().key()))
                .filter(Objects::nonNull)
                .max(Comparator.comparing(LastMove::at))
                .orElseGet(() -> lastMove(component));
    }

    /** Returns the outage of a component that has not ended; null = it has none. */
    public @Nullable Outage openOutage(String component) {
        return outages.stream()
                .filter(outage -> outage.component().equals(component) && outage.until() == null)
                .findFirst()
                .orElse(null);
    }

    /** Returns why a slot is pending; null = it is not. */
    public @Nullable PendingComponent pending(Slot slot) {
        return pending.stream().filter(p -> p.slot().equals(slot)).findFirst().orElse(null);
    }

    /** Returns why a component is pending, for the first of its slots that is; null = none is. */
    public @Nullable PendingComponent pending(String component) {
        return pending.stream()
                .filter(p -> p.component().equals(component))
                .findFirst()
                .orElse(null);
    }

    /** Returns what the pods that serve a component request, if an autoscaler has changed their number or their Jobs have completed; else null. */
    public @Nullable Resources scaled(String component) {
        if (choicesOf(component).stream().anyMatch(choice -> choice.done() != null)) {
            return Resources.ZERO;
        }
        return copiesOf(component).stream()
                .filter(copy -> copy.state() == CopyState.Serving)
                .findFirst()
                .map(Copy::scaled)
                .orElse(null);
    }

    /** Returns the move with data that a component is in; null = none. */
    public @Nullable Transfer transfer(String component) {
        return data.getOrDefault(component, DataStatus.NONE).transfer();
    }

    /** Whether claims that stay behind belong to a move with data, which fills or deletes them. They are not the only copy. */
    public boolean isOldCopy(RetainedVolumeClaims claims) {
        DataStatus status = data.get(claims.component());
        Copy copy = copy(claims.component(), claims.cluster());
        return status != null
                && !claims.cluster().equals(homes.get(claims.component()))
                && ((copy != null && copy.data() != null)
                        || status.leftovers().stream()
                                .anyMatch(left -> claims.cluster().equals(left.cluster())));
    }

    /** Returns the run of a component, if it waits for its start. */
    public Optional<JobRun> waitingRun(String component) {
        return Optional.ofNullable(runs.get(component)).filter(JobRun::waits);
    }
}

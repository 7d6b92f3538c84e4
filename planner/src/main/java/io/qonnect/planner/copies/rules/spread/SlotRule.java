package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.Entries;
import io.qonnect.planner.copies.facts.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives each component the numbered slots that the newest wish asks for. If there were more slots, or sites, the best
 * clusters stay. Every other copy joins the best slot as an old copy, and so drains as it would after a move.
 * The {@link LeavingSites} do so only in their waves.
 */
public final class SlotRule {
    private final DecisionDraft draft;
    private final ScoreSheet sheet;

    /** For each component that loses slots, the new name of each slot that stays, the best first. */
    private final Map<String, Map<Slot, Slot>> renamed = new HashMap<>();

    private SlotRule(DecisionDraft draft) {
        this.draft = draft;
        this.sheet = Objects.requireNonNull(draft.input.usableSheet());
    }

    public static void apply(DecisionDraft draft) {
        SlotRule rule = new SlotRule(draft);
        List<ComponentSpec> components = draft.input.spec().components();
        components.stream()
                .filter(component -> !component.runsAtAllSites() && Entries.followedBy(component) == null)
                .forEach(rule::giveSlots);
        components.stream()
                .filter(component -> Entries.followedBy(component) != null)
                .forEach(rule::mirrorSlots);
    }

    private void giveSlots(ComponentSpec component) {
        String name = component.name();
        Spread spread = component.spread();
        List<Slot> wanted = IntStream.rangeClosed(1, spread == null ? 1 : spread.clusters())
                .mapToObj(number -> Slot.numbered(name, number))
                .toList();
        LeavingSites sites = new LeavingSites(draft, component);
        List<Slot> used = new ArrayList<>(usedSlots(name));
        Set<Slot> leaving = used.stream()
                .filter(slot -> slot.site() != null && sites.contains(slot.site()))
                .collect(Collectors.toSet());
        if (!draft.input.newGeneration()) {
            // the first decision on this wish has chosen the sites that stay
            leaving.forEach(draft::clearPending);
            used.removeAll(leaving);
        }
        if (!wanted.containsAll(used)) {
            Map<Slot, Slot> names = names(best(name, used, wanted.size()), wanted);
            renamed.put(name, names);
            regroup(name, used, names, leaving);
        }
        draft.slots.set(name, wanted);
    }

    /** Gives an entry a slot beside each slot of its pods. */
    private void mirrorSlots(ComponentSpec entry) {
        String name = entry.name();
        String pods = Objects.requireNonNull(Entries.followedBy(entry));
        List<Slot> wanted =
                draft.slots.of(pods).stream().map(slot -> slot.of(name)).toList();
        List<Slot> used = usedSlots(name);
        if (renamed.containsKey(pods) || !wanted.containsAll(used)) {
            Map<Slot, Slot> names = new LinkedHashMap<>();
            renamed.getOrDefault(pods, Map.of()).forEach((old, next) -> names.put(old.of(name), next.of(name)));
            regroup(name, used, names, Set.of());
        }
        draft.slots.set(name, wanted);
    }

    private List<Slot> usedSlots(String component) {
        return Stream.of(
                        draft.copiesInAllSlots(component).stream().map(CopyDraft::slot),
                        draft.choices().stream().map(ClusterChoice::slot),
                        draft.allPending().stream().map(PendingComponent::slot))
                .flatMap(slots -> slots)
                .filter(slot -> slot.component().equals(component))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the slots to keep, the best first: those that serve, that need not leave, and that score best. */
    private List<Slot> best(String component, List<Slot> used, int count) {
        List<CopyDraft> ranked = used.stream()
                .flatMap(slot -> Stream.ofNullable(draft.targetCopy(slot)))
                .filter(copy -> copy.state().runs())
                .sorted(Comparator.comparing((CopyDraft copy) -> !draft.serves(copy.slot()))
                        .thenComparing(copy -> !draft.hasHeartbeats(copy))
                        .thenComparing(copy ->
                                draft.input.facts().leaving(copy.cluster).isPresent())
                        .thenComparingInt(copy -> sheet.rankOf(component, copy.cluster)))
                .toList();
        return SlotSet.apartFirst(draft, component, ranked, copy -> copy.cluster).stream()
                .limit(count)
                .map(CopyDraft::slot)
                .toList();
    }

    /** Returns the name of each slot that stays. A slot keeps its number if that number is still wanted. */
    private static Map<Slot, Slot> names(List<Slot> kept, List<Slot> wanted) {
        Iterator<Slot> free =
                wanted.stream().filter(slot -> !kept.contains(slot)).iterator();
        Map<Slot, Slot> names = new LinkedHashMap<>();
        kept.forEach(slot -> names.put(slot, wanted.contains(slot) ? slot : free.next()));
        return names;
    }

    private void regroup(String component, List<Slot> used, Map<Slot, Slot> names, Set<Slot> leaving) {
        List<ClusterChoice> choices = new ArrayList<>();
        names.forEach((old, next) -> choiceOf(old).ifPresent(choice -> choices.add(choice.forSlot(next))));
        for (Slot slot : used) {
            draft.removeChoice(slot);
            draft.clearPending(slot);
        }
        choices.forEach(draft::setChoice);
        Slot best = names.values().stream().findFirst().orElse(Slot.first(component));
        draft.copiesInAllSlots(component)
                .forEach(copy -> copy.assignTo(
                        names.getOrDefault(copy.slot(), leaving.contains(copy.slot()) ? copy.slot() : best)));
        draft.addCause(DecisionCause.WishChanged, component + " is to run in fewer clusters");
    }

    private Optional<ClusterChoice> choiceOf(Slot slot) {
        String site = slot.site();
        return site == null
                ? Optional.ofNullable(draft.choice(slot))
                : Optional.of(new ClusterChoice(
                        slot.component(),
                        site,
                        null,
                        0,
                        List.of(slot.component() + " -> " + site + ": it runs there already."),
                        null,
                        false,
                        null));
    }
}

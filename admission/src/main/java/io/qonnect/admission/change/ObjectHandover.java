package io.qonnect.admission.change;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.tenant.ApplicationUsage;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectTransfers;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which objects a change takes from other applications of its namespace, and what remains of those
 * applications. The application that gets an object is the taker, and the one that had it is the giver.
 */
final class ObjectHandover {
    private final Wish taker;
    private final String name;
    private final ChangeHeaders headers;
    private final NamespaceState namespace;
    private final ObjectTransfers earlier;
    private final Set<String> listed = new TreeSet<>();
    private final Map<String, String> taken = new TreeMap<>();
    private final Map<String, Wish> givers = new TreeMap<>();
    /** The current specifications of the applications that hold objects of the taker. Each is parsed once. */
    private final Map<String, ApplicationSpec> giverSpecs = new HashMap<>();

    private final List<Problem> problems = new ArrayList<>();

    /** Plans the hand-over for the version that a request asks for. */
    ObjectHandover(Wish taker, ChangeRequest request, NamespaceState namespace) {
        this.taker = taker;
        this.name = taker.application().name();
        this.headers = request.headers();
        this.namespace = namespace;
        Optional<CurrentVersion> current = namespace.version(name);
        // a deleted application has lost what it once took, but its takers still have what it gave
        this.earlier = current.map(version -> version.deleted()
                        ? new ObjectTransfers(Map.of(), version.transfers().to())
                        : version.transfers())
                .orElse(ObjectTransfers.NONE);
        taker.wanted()
                .ifPresent(
                        spec -> spec.components().forEach(component -> listed.addAll(ObjectIds.listedBy(component))));
        Optional.ofNullable(request.spec()).ifPresent(this::plan);
    }

    private void plan(ApplicationSpec spec) {
        Map<String, Set<String>> byGiver = new TreeMap<>();
        for (ComponentSpec component : spec.components()) {
            for (JsonNode manifest : component.manifests()) {
                String object = ObjectIds.of(manifest);
                namespace
                        .holder(object)
                        .filter(holder -> !holder.key().name().equals(name))
                        .ifPresent(holder -> whyNot(object, component, holder)
                                .ifPresentOrElse(
                                        fix -> refuse(object, holder.key(), fix),
                                        () -> byGiver.computeIfAbsent(
                                                        holder.key().name(), any -> new TreeSet<>())
                                                .add(object)));
            }
        }
        byGiver.forEach((giver, objects) ->
                take(namespace.version(giver).orElseThrow().wish().get(), objects));
        // Intake stores the givers first, so after a crash it may read the taker's record when they have given already
        namespace.versions().stream()
                .filter(version -> version.generation() == taker.generation())
                .forEach(giver -> giver.transfers().to().forEach((object, to) -> {
                    if (to.equals(name)) {
                        taken.put(object, giver.key().name());
                    }
                }));
    }

    /** Returns what the writer must do to get an object; empty = the change may take the object. */
    private Optional<String> whyNot(String object, ComponentSpec component, CurrentVersion holder) {
        ApplicationSpec giver = giverSpecs.computeIfAbsent(
                holder.key().name(), any -> holder.wish().get().wanted().orElseThrow());
        Optional<String> obstacle = SpreadHandoverCheck.whyNotTaken(object, component, giver)
                .or(() -> DataHandoverCheck.whyNotTaken(object, giver));
        if (obstacle.isPresent()
                || isOffered(holder.key().name(), headers.offers().givers())) {
            return obstacle;
        }
        if (headers.restoredTo() != null) {
            return Optional.of("A restore takes no objects: publish the application with adopt");
        }
        String option = headers.owner() == null ? "--take-over" : "the annotation qonnect.io/take-over";
        if (holder.owner() != null && !headers.takeOver()) {
            return Optional.of(
                    holder.owner().equals(headers.owner())
                            ? "Delete the resource " + holder.key().name()
                                    + " or remove the object from it, and the object is handed over without adopt; or rename the object"
                            : "Its resource in " + holder.owner() + " manages it: take it over with adopt and " + option
                                    + ", or rename it");
        }
        if (!component.adopt()) {
            return Optional.of("Write adopt: true to take it over as it runs, or rename it");
        }
        return earlier.to().containsKey(object) && holder.transfers().from().containsKey(object) && !headers.takeOver()
                ? Optional.of(
                        "This application has handed it over, so adopt alone does not take it back: remove it here, or add "
                                + option)
                : Optional.empty();
    }

    private boolean isOffered(String giver, List<String> offered) {
        return offered.contains(giver)
                && headers.owner() != null
                && namespace.version(giver).map(CurrentVersion::owner).equals(Optional.of(headers.owner()));
    }

    private void refuse(String object, AppKey holder, String fix) {
        Problem problem = Problem.atPath(
                ErrorCodes.OBJECT_OWNED,
                "spec.components",
                "has " + ObjectIds.kind(object) + " " + holder.namespace() + "/" + ObjectIds.name(object)
                        + ", which application " + holder + " owns",
                "no object may belong to two applications",
                fix);
        if (!problems.contains(problem)) {
            problems.add(problem);
        }
    }

    private void take(Wish giver, Set<String> objects) {
        AppKey key = giver.application();
        ApplicationSpec before = giver.wanted().orElseThrow();
        Set<String> given = new TreeSet<>(objects);
        before.components().stream()
                .flatMap(component -> component.manifests().stream())
                .filter(manifest -> objects.contains(ObjectIds.of(manifest)))
                .flatMap(manifest -> ObjectIds.claimsOf(manifest).stream())
                .filter(listed::contains)
                .forEach(given::add);
        RemainingSpecBuilder remains = new RemainingSpecBuilder(before, given, taker.application());
        // an owner offers objects only if it replaces or deletes the giver next
        if (!isOffered(key.name(), headers.offers().givers())) {
            remains.stillUsed()
                    .forEach((object, user) -> refuse(
                            object,
                            key,
                            "Its component " + user + " still uses it, so adopt cannot take it alone: take " + user
                                    + " too, or use an object of another name"));
        }
        given.forEach(object -> taken.put(object, key.name()));

        Map<String, String> from = new TreeMap<>(giver.transfersOrNone().from());
        from.keySet().removeAll(given);
        Map<String, String> to = stillHeld(giver.transfersOrNone().to(), key.name());
        to.replaceAll((object, holder) -> listed.contains(object) ? name : holder);
        given.forEach(object -> to.put(object, name));
        // The deletion of an emptied giver orphans, because a lead that knows no transfers would delete the objects.
        Wish next = remains.build()
                .map(rest -> new Application(key, rest).wish(taker.generation()))
                .orElseGet(() -> Wish.builder(key, taker.generation(), ApplicationSpecHasher.DELETED)
                        .deleted(true)
                        .orphan(true)
                        .build());
        String author = taker.author() == null ? name : taker.author() + " via " + name;
        givers.put(
                key.name(),
                next.published(AuthorNameSanitizer.of(author), taker.at())
                        .ownedBy(giver.owner())
                        .withWithinQuota(giver.withinQuota())
                        .withTransfers(new ObjectTransfers(from, to)));
    }

    /**
     * Returns those of the objects that a giver has handed over which another application still lists, each with that
     * application.
     */
    private Map<String, String> stillHeld(Map<String, String> handedOver, String giver) {
        Map<String, String> held = new TreeMap<>();
        handedOver
                .keySet()
                .forEach(object -> namespace
                        .holder(object)
                        .map(holder -> holder.key().name())
                        .filter(holder -> !holder.equals(giver))
                        .ifPresent(holder -> held.put(object, holder)));
        return held;
    }

    /** Returns the transfers of the changed application: the new ones, and the earlier ones that still hold. */
    ObjectTransfers transfers() {
        Map<String, String> from = new TreeMap<>(earlier.from());
        if (!taker.deleted()) {
            from.keySet().retainAll(listed);
        }
        from.putAll(taken);
        Map<String, String> to = stillHeld(earlier.to(), name);
        to.keySet().removeAll(listed);
        return new ObjectTransfers(from, to);
    }

    /** Whether a giver has its new version already, so that the change has passed the checks before. */
    boolean hasBegun() {
        return namespace.versions().stream().anyMatch(version -> version.generation() == taker.generation());
    }

    /** Returns the new versions of the givers. */
    List<Wish> givers() {
        return List.copyOf(givers.values());
    }

    /** Returns a problem for each object that belongs to another application, and cannot be taken. */
    List<Problem> problems() {
        return problems;
    }

    /** Returns how much quota another application needs after the hand-over. */
    ApplicationUsage usageAfter(CurrentVersion other) {
        Wish giver = givers.get(other.key().name());
        if (giver == null) {
            return other.usage().get();
        }
        return isOffered(other.key().name(), headers.offers().leaving())
                ? ApplicationUsage.NONE
                : ApplicationUsage.of(giver);
    }
}

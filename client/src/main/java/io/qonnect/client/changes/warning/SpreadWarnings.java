package io.qonnect.client.changes.warning;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.demand.UncountedPodFinder;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterPlaceholders;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectPassingDetector;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Remarks on the spread components of a version, as far as they follow from documents alone. */
final class SpreadWarnings {
    private final ApplicationSpec spec;
    private final List<Warning> remarks = new ArrayList<>();

    private SpreadWarnings(ApplicationSpec spec) {
        this.spec = spec;
    }

    /** Returns what will work otherwise than its author may expect; empty for an application without spread. */
    static List<Warning> ofDocument(ApplicationSpec spec) {
        SpreadWarnings warnings = new SpreadWarnings(spec);
        if (spec.hasSpread()) {
            spec.components().forEach(warnings::check);
            warnings.checkConstraints();
        }
        return warnings.remarks;
    }

    /** Returns a remark for each component that a new version takes out of clusters, or that gets the version without waves. */
    static List<Warning> ofChange(ApplicationSpec before, ApplicationSpec after) {
        List<Warning> remarks = new ArrayList<>();
        for (ComponentSpec old : before.components()) {
            after.component(old.name())
                    .filter(next -> copies(next) < copies(old))
                    .ifPresent(next -> remarks.add(WarningCode.FEWER_COPIES.of(old.name(), reach(old), reach(next))));
        }
        if (before.rollout() != null && after.rollout() == null && after.hasSpread()) {
            remarks.add(WarningCode.ROLLOUT_REMOVED.of());
        }
        after.components().stream()
                .filter(next -> after.rollout() != null
                        && next.spread() != null
                        && before.component(next.name()).isPresent()
                        && ObjectPassingDetector.passesObjects(before, after, next.name()))
                .forEach(next -> remarks.add(WarningCode.OBJECTS_PASSED.of(next.name())));
        after.components().stream()
                .filter(next -> after.rollout() != null && changesEntryOfSpread(before, after, next))
                .forEach(next -> remarks.add(WarningCode.ENTRY_CHANGED.of(Objects.requireNonNull(
                        Objects.requireNonNull(next.entry()).of()))));
        return remarks;
    }

    private static boolean changesEntryOfSpread(ApplicationSpec before, ApplicationSpec after, ComponentSpec next) {
        return Optional.ofNullable(next.entry())
                        .map(EntrySpec::of)
                        .flatMap(after::component)
                        .map(ComponentSpec::spread)
                        .isPresent()
                && before.component(next.name())
                        .filter(old -> !withoutSecrets(old).equals(withoutSecrets(next)))
                        .isPresent();
    }

    /** Returns the manifests that can be compared without a key. */
    private static List<JsonNode> withoutSecrets(ComponentSpec component) {
        return component.manifests().stream()
                .filter(manifest -> !manifest.path("kind").asText().equals("Secret"))
                .toList();
    }

    private void check(ComponentSpec component) {
        checkEntry(component);
        if (component.spread() == null) {
            ClusterPlaceholders.in(component.manifests().toString()).stream()
                    .findFirst()
                    .ifPresent(name -> remarks.add(WarningCode.PLACEHOLDER_NOT_FILLED.of(
                            component.name(), ClusterPlaceholders.written(name))));
        } else if (copies(component) > 1) {
            checkJobs(component);
            checkSharedObjects(component);
            if (!component.runsAtAllSites()) {
                checkNumber(component);
            }
        }
    }

    /** Warns of an entry in one cluster that leads to copies in several. */
    private void checkEntry(ComponentSpec holder) {
        EntrySpec entry = holder.entry();
        if (copies(holder) > 1 || (entry != null && entry.policy() == EntrySpec.Policy.Follows)) {
            return;
        }
        Set<String> backends = EntryObjectFinder.backends(holder.manifests());
        for (ComponentSpec provider : spec.components()) {
            boolean ownEntry = entry != null && provider.name().equals(entry.of());
            boolean leadsThere = ownEntry
                    || backends.stream()
                            .anyMatch(service ->
                                    ObjectIds.listedBy(provider).contains(ObjectIds.of("v1", "Service", service)));
            if (leadsThere && copies(provider) > 1 && !provider.runsAtAllSites()) {
                remarks.add(WarningCode.SINGLE_ENTRY.of(
                        provider.name(),
                        reach(provider),
                        entry == null ? "the entry has failed over" : "that cluster returns",
                        ownEntry ? "write" : "list it in " + provider.name() + " with"));
            }
        }
    }

    private void checkJobs(ComponentSpec component) {
        List<String> jobs = ObjectIds.listedBy(component).stream()
                .filter(id -> ObjectIds.kind(id).equals("Job"))
                .map(ObjectIds::name)
                .toList();
        if (!jobs.isEmpty() && !component.runsAtAllSites()) {
            remarks.add(WarningCode.JOB_IN_EACH_COPY.of(jobs, component.name()));
        }
    }

    /** Warns of shared objects that pass the waves, because a component without spread brings them along. */
    private void checkSharedObjects(ComponentSpec component) {
        if (spec.rollout() == null) {
            return;
        }
        Set<String> own = configuration(component);
        for (ComponentSpec other : spec.components()) {
            if (other.spread() == null && other.entry() == null) {
                configuration(other).stream()
                        .filter(own::contains)
                        .findFirst()
                        .ifPresent(id -> remarks.add(WarningCode.OBJECT_SKIPS_WAVES.of(
                                component.name(), ObjectIds.kind(id), ObjectIds.name(id), other.name())));
            }
        }
    }

    private static Set<String> configuration(ComponentSpec component) {
        return Stream.concat(ObjectIds.listedBy(component).stream(), component.shared().stream())
                .filter(id -> List.of("ConfigMap", "Secret").contains(ObjectIds.kind(id)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void checkNumber(ComponentSpec component) {
        List<String> operated = UncountedPodFinder.objectsAmong(component.manifests().stream()
                .filter(Predicate.not(EntrySplitter.entryPointObjects(component.manifests())::contains))
                .toList());
        if (!operated.isEmpty()) {
            remarks.add(WarningCode.DATA_IN_EACH_COPY.of(
                    component.name(),
                    ObjectIds.kind(operated.get(0)),
                    ObjectIds.name(operated.get(0)),
                    reach(component)));
        }
    }

    private void checkConstraints() {
        List<String> sites = spec.components().stream()
                .filter(ComponentSpec::runsAtAllSites)
                .map(ComponentSpec::name)
                .toList();
        if (!sites.isEmpty() && !spec.qos().constraints().isEmpty()) {
            remarks.add(WarningCode.CONSTRAINTS_IGNORED.of(sites));
        }
    }

    /** Returns how many copies a component asks for. {@code All} counts as more than any number. */
    private static int copies(ComponentSpec component) {
        Spread spread = component.spread();
        return spread == null ? 1 : spread.isAll() ? Integer.MAX_VALUE : spread.clusters();
    }

    private static String reach(ComponentSpec component) {
        return component.runsAtAllSites()
                ? "all matching clusters"
                : copies(component) == 1 ? "one cluster" : copies(component) + " clusters";
    }
}

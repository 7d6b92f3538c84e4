package io.qonnect.gateway.model;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.Visibility;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.invite.InvitationLog;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyDetails;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The present state of a federation. Not thread safe: {@link FederationModel} guards it. */
public final class CurrentFederationState {
    private static final int MAX_EVENTS = 10_000;

    private final FederationView view = new FederationView();
    private final ApplicationVersionCollector versions = new ApplicationVersionCollector();
    private final InvitationLog invitations = new InvitationLog();

    private final NavigableMap<AppKey, CachedApplicationStatus> applications = new TreeMap<>();

    /** Applications whose cached status may be outdated. */
    private final Set<AppKey> dirty = new HashSet<>();

    /** The clusters that were silent at the last refresh, and whether each was lost. */
    private Map<String, Boolean> silent = Map.of();

    /** When deletions were last resumed, by namespace; the empty name stands for all namespaces. */
    private final Map<String, Instant> deletionsResumedAt = new HashMap<>();

    /**
     * Returns when an operator last ran {@code qonnect resume --deletions} to confirm a mass deletion in a namespace, or empty if no
     * such command has been read.
     */
    public Optional<Instant> deletionsResumedAt(String namespace) {
        return Stream.of("", namespace)
                .map(deletionsResumedAt::get)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder());
    }

    public FederationView view() {
        return view;
    }

    public InvitationLog invitations() {
        return invitations;
    }

    public ApplicationVersionCollector versions() {
        return versions;
    }

    /**
     * Applies a record, and tells the callbacks which application or cluster the console must reload. An agent's report
     * only marks its application for {@link #refresh}, because most reports change nothing that users see.
     */
    void accept(TopicRecord record, Consumer<AppKey> changedApplication, Consumer<String> changedCluster) {
        String key = Objects.requireNonNullElse(record.key(), "");
        List<?> before = visibleState(key);
        Optional<CopyDetails> detailsBefore = reportedDetails(record.topic(), key);
        view.accept(record);
        versions.accept(record);
        switch (record.topic()) {
            case Topics.APPLICATIONS, Topics.DECISIONS ->
                applicationOfKey(key).ifPresent(changedApplication.andThen(dirty::add));
            case Topics.SCORE_SHEETS, Topics.EVENTS -> applicationOfKey(key).ifPresent(changedApplication);
            case Topics.ORDERS -> acceptOrder(record);
            case Topics.INVITATIONS -> invitations.accept(record.value(), Instant.ofEpochMilli(record.timestamp()));
            default -> applicationOfReport(record.topic(), key).ifPresent(dirty::add);
        }
        if (record.topic().equals(Topics.deadLetters(Topics.SPECS))) {
            // the key need not name the application, so every status with a refusal is derived again
            applicationOfKey(key).ifPresent(changedApplication);
            view.refusedNames().stream().filter(applications::containsKey).forEach(dirty::add);
        } else if (record.topic().equals(Topics.EVENTS)) {
            // only an event tells that a refused change was followed by one that changes nothing
            applicationOfKey(key).filter(view.refusedNames()::contains).ifPresent(dirty::add);
        }
        if (!detailsBefore.equals(reportedDetails(record.topic(), key))) {
            applicationOfReport(record.topic(), key).ifPresent(changedApplication);
        }
        boolean eventOfCluster =
                record.topic().equals(Topics.EVENTS) && view.clusters().containsKey(key);
        if (eventOfCluster || !before.equals(visibleState(key))) {
            changedCluster.accept(key);
        }
    }

    private void acceptOrder(TopicRecord record) {
        Optional.ofNullable(record.value())
                .flatMap(value -> Json.tryRead(value, OperatorOrder.class))
                .map(order -> switch (order.kind()) {
                    case ResumeDeletions -> "";
                    case ResumeNamespaceDeletions ->
                        Optional.ofNullable(order.namespace())
                                .filter(DnsLabel::is)
                                .orElse(null);
                    default -> null;
                })
                .ifPresent(namespace -> deletionsResumedAt.put(namespace, Instant.ofEpochMilli(record.timestamp())));
    }

    /** Returns the data that the console shows for a cluster, without the timestamps that change with every report. */
    private List<?> visibleState(String cluster) {
        Optional<ClusterProfile> profile = Optional.ofNullable(view.profiles().get(cluster));
        return List.of(
                Optional.ofNullable(view.clusters().get(cluster)),
                profile.map(ClusterProfile::withoutVolatileFields),
                profile.map(ClusterProfile::capacity),
                profile.stream()
                        .flatMap(known -> known.facts().values().stream())
                        .map(fact -> Arrays.asList(fact.value(), fact.state(), fact.basis(), fact.kind()))
                        .toList());
    }

    /** Returns the objects and pods that were last reported under a record's key. No status shows their changes. */
    private Optional<CopyDetails> reportedDetails(String topic, String key) {
        return Topics.clusterOfReports(topic)
                .flatMap(cluster -> view.report(cluster, key))
                .map(ComponentReport::details);
    }

    private static Optional<AppKey> applicationOfReport(String topic, String key) {
        return Topics.clusterOfReports(topic).isEmpty()
                ? Optional.empty()
                : Stream.of(Report.COMPONENT_KEY, Report.LINKS_KEY)
                        .filter(key::startsWith)
                        .findFirst()
                        .flatMap(prefix -> applicationOfKey(key.substring(prefix.length())));
    }

    /** Returns the application of a key that begins with {@code namespace/name}. */
    private static Optional<AppKey> applicationOfKey(String key) {
        String[] parts = key.split("/", 3);
        return parts.length >= 2 && DnsLabel.is(parts[0]) && DnsLabel.is(parts[1])
                ? Optional.of(new AppKey(parts[0], parts[1]))
                : Optional.empty();
    }

    /**
     * Marks the cached statuses of applications for recomputation. An application's status can change without a record
     * of its own, because the state of its calls also depends on clusters and other applications.
     */
    void markDirty(Collection<AppKey> keys) {
        dirty.addAll(keys);
    }

    /**
     * Recomputes the outdated application statuses, and reports those that have changed.
     *
     * @param changedByNeighbour gets an application whose change shows only to a reader of other namespaces
     */
    void refresh(Consumer<AppKey> changed, Consumer<AppKey> changedByNeighbour) {
        for (AppKey key : dirty) {
            Optional<CachedApplicationStatus> after = Optional.of(new CachedApplicationStatus(view, key))
                    .filter(entry -> entry.complete().status().state() != AppState.Deleted);
            Optional<CachedApplicationStatus> before = Optional.ofNullable(
                    after.isEmpty() ? applications.remove(key) : applications.put(key, after.get()));
            if (!before.map(CachedApplicationStatus::withinNamespace)
                    .equals(after.map(CachedApplicationStatus::withinNamespace))) {
                changed.accept(key);
            } else if (!before.map(CachedApplicationStatus::complete)
                    .equals(after.map(CachedApplicationStatus::complete))) {
                changedByNeighbour.accept(key);
            }
        }
        dirty.clear();
    }

    /** Marks the applications in clusters that have fallen silent, were lost or have returned, and reports these clusters. */
    void followSilences(Consumer<String> changedCluster) {
        Map<String, Boolean> present = new HashMap<>();
        view.silences()
                .all()
                .keySet()
                .forEach(cluster -> present.put(cluster, view.silences().isLost(cluster)));
        Set<String> changed = Stream.concat(present.keySet().stream(), silent.keySet().stream())
                .filter(cluster -> !Objects.equals(present.get(cluster), silent.get(cluster)))
                .collect(Collectors.toSet());
        silent = present;
        if (!changed.isEmpty()) {
            changed.forEach(changedCluster);
            view.decisionState().decisions().forEach((key, decision) -> {
                if (!decision.outages().isEmpty()
                        || decision.copies().stream().anyMatch(copy -> changed.contains(copy.cluster()))) {
                    dirty.add(key);
                }
            });
        }
    }

    void trim(Instant before) {
        view.trim(before, MAX_EVENTS);
    }

    /** Returns the keys of the applications that are not deleted or still have a component copy, in order. */
    public Set<AppKey> applicationKeys() {
        return Collections.unmodifiableSet(applications.keySet());
    }

    /** Returns the cached statuses of the applications that a reader may view, as a reader of their namespace alone sees them. */
    public Stream<AppStatus> statuses(Visibility visibility) {
        return applications.values().stream()
                .map(cached -> cached.withinNamespace().status())
                .filter(status -> visibility.shows(status.application()));
    }

    /** Returns an application as a reader may see it; empty = it does not exist, or the reader may not view it. */
    public Optional<VisibleApplication> application(AppKey key, Visibility visibility) {
        return Optional.ofNullable(applications.get(key))
                .filter(any -> visibility.shows(key))
                .map(cached -> cached.shownTo(view, visibility));
    }
}

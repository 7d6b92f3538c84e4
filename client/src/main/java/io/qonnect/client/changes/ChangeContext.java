package io.qonnect.client.changes;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.input.NewestSpecFinder;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.seal.SealingStatus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/** One request of one user to change a federation. It keeps what it has read, so that its guards and warnings share their reads. Not thread safe. */
public final class ChangeContext {
    private static final ViewTopic[] PLACEMENTS = {
        ViewTopic.Applications, ViewTopic.Clusters, ViewTopic.Profiles, ViewTopic.Decisions, ViewTopic.Reports
    };

    private final ChangeAccess access;
    private final ChangeHeaders headers;
    private final SuggestedCommandFormatter commands;
    private final Map<Set<ViewTopic>, Optional<FederationView>> views = new LinkedHashMap<>();
    private final Map<AppKey, Optional<NewestSpecFinder.NewestSpec>> pending = new HashMap<>();

    /** Creates the context of a request with the conditions in its headers. The author is always the user of the access. */
    public ChangeContext(ChangeAccess access, ChangeHeaders conditions, SuggestedCommandFormatter commands) {
        this.access = access;
        this.headers = conditions.withAuthor(access.author());
        this.commands = commands;
    }

    public ChangeAccess access() {
        return access;
    }

    public ChangeHeaders headers() {
        return headers;
    }

    /** Returns the headers of a change that was derived from a generation, and so must replace no other. A more exact condition of the request stays. */
    public ChangeHeaders headersBasedOn(long generation) {
        boolean hasOwn = headers.expected() != null && !ExpectedGeneration.ANY.equals(headers.expected());
        return hasOwn ? headers : headers.expecting(ExpectedGeneration.of(generation));
    }

    public SuggestedCommandFormatter commands() {
        return commands;
    }

    /** Returns a view with at least these topics; empty = the user may only write. */
    public Optional<FederationView> viewIfAllowed(ViewTopic... topics) {
        return known(topics)
                .or(() -> views.computeIfAbsent(Set.of(topics), any -> access.viewIfAllowed(ViewTopic.anyOf(topics))));
    }

    /** Like {@link #viewIfAllowed}, and fails for a user who may only write. */
    public FederationView view(ViewTopic... topics) {
        return viewIfAllowed(topics).orElseGet(() -> access.view(ViewTopic.anyOf(topics)));
    }

    private Optional<FederationView> known(ViewTopic... topics) {
        return views.entrySet().stream()
                .filter(read -> read.getKey().containsAll(Set.of(topics)))
                .flatMap(read -> read.getValue().stream())
                .findFirst();
    }

    /** Returns what the checks and warnings of a version need, as far as the user may read. */
    public Optional<FederationView> applicationsIfAllowed() {
        return viewIfAllowed(ViewTopic.Applications, ViewTopic.Clusters, ViewTopic.Profiles)
                .or(() -> viewIfAllowed(ViewTopic.Applications));
    }

    public FederationView applications() {
        return applicationsIfAllowed().orElseGet(() -> view(ViewTopic.Applications));
    }

    /** Returns the applications with their decisions and reports, as far as the user may read. */
    public FederationView placements() {
        return viewIfAllowed(PLACEMENTS).or(this::applicationsIfAllowed).orElseGet(FederationView::new);
    }

    /** Returns the decisions and the events, which tell how roll-outs ended, as far as the user may read. */
    public FederationView rollouts() {
        return viewIfAllowed(ViewTopic.Decisions, ViewTopic.Events)
                .or(() -> viewIfAllowed(ViewTopic.Decisions))
                .orElseGet(FederationView::new);
    }

    /** Returns the view for a dry run. Call this before {@link #placements}, which reads no history. */
    public FederationView viewForDryRun() {
        return views.computeIfAbsent(Set.of(PLACEMENTS), any -> Optional.of(access.viewForDryRun()))
                .orElseThrow();
    }

    Optional<SealingStatus> sealing() {
        return known(ViewTopic.Applications).map(FederationView::sealing).orElseGet(access::sealing);
    }

    public ApplicationVersionCollector versions(AppKey key) {
        ApplicationVersionCollector collector = new ApplicationVersionCollector(key);
        access.readKeptVersions(collector);
        return collector;
    }

    List<Wish> keptVersions(AppKey key) {
        return versions(key).wishes(key);
    }

    /** Returns an application and its namespace after the records that still wait for Intake; empty = those are not known. */
    public Optional<NewestSpecFinder.NewestSpec> afterPendingRecords(AppKey key) {
        return pending.computeIfAbsent(
                key,
                any -> viewIfAllowed(ViewTopic.Applications)
                        .flatMap(view -> access.pendingSpecs(view, key)
                                .map(records -> NewestSpecFinder.newest(view, key, records, this::keptVersions))));
    }

    /** Returns the newest version of an application, which may still wait for Intake. Fails if there is none, or it is a deletion. */
    public Wish newest(AppKey key) {
        FederationView view = view(ViewTopic.Applications);
        Wish wish = afterPendingRecords(key)
                .map(NewestSpecFinder.NewestSpec::wish)
                .orElse(view.wishes().get(key));
        if (wish == null || wish.deleted()) {
            throw ApplicationLookup.notFound(view, key);
        }
        return wish;
    }

    /** Returns the lead's newest decision on an application. Fails if there is none, or it is a deletion. */
    public Decision decision(AppKey key) {
        FederationView view = view(ViewTopic.Decisions);
        return view.decisionState()
                .decision(key)
                .filter(decision -> !decision.deleted())
                .orElseThrow(() -> ApplicationLookup.notFound(view, key));
    }

    public RecordPosition write(String topic, ToLongFunction<UserChangeWriter> record) {
        return new RecordPosition(topic, access.write(record));
    }

    /** Returns the newest version of an application as its user wrote it, without what its tenant has added. */
    public ApplicationSpec written(AppKey key) {
        return StoredSpecReader.written(applications(), newest(key));
    }

    /** Returns the change that replaces the newest version of an application with an edit of that version. */
    public ApplicationChange replaceNewest(AppKey key, ApplicationSpec edited, Map<Objective, Double> weights) {
        return ChangeRefusal.require(ApplicationChange.republishing(
                key, edited, weights, headersBasedOn(newest(key).generation())));
    }
}

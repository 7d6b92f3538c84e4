package io.qonnect.gateway.api;

import io.qonnect.client.analysis.doctor.Diagnosis;
import io.qonnect.client.analysis.doctor.Headline;
import io.qonnect.client.analysis.incident.Incident;
import io.qonnect.client.analysis.incident.IncidentFinder;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.model.HistoryModel;
import io.qonnect.gateway.model.VisibleApplication;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that read across applications and clusters. */
final class FederationQueryHandlers {
    private static final Duration DAY = Duration.ofDays(1);
    private static final int MAX_LISTED = 20;

    /** The states that a component leaves only if somebody intervenes or the clusters change. */
    private static final Set<AppState> NEEDS_ATTENTION =
            Set.of(AppState.Pending, AppState.Partial, AppState.NotAvailable, AppState.Stalled);

    private final GatewayModels models;
    private final SavingsQueryHandlers savings;

    /**
     * The data of the console's overview page.
     *
     * @param headline the state in one sentence
     * @param serving the number of components that serve or have finished their work
     * @param needAttention the number of components that are Pending, Partial, NotAvailable or Stalled, and of applications that
     *     are Disconnected
     * @param moves the newest groups of moves
     * @param moving the first few components whose new copy starts now
     * @param savings the savings of the last 24 hours, with the rate of the last month
     */
    record Overview(
            Headline headline,
            int applications,
            int components,
            int serving,
            int needAttention,
            List<FindingGrouper.FindingGroup> findings,
            List<ClusterMapBuilder.MappedCluster> clusters,
            List<MoveTimelineBuilder.MoveGroup> moves,
            List<RunningMove> moving,
            Savings.Line savings,
            List<Incident> incidents) {}

    /**
     * A move in progress: a component's old copy is still in one cluster while its new copy starts in another cluster.
     */
    record RunningMove(AppKey application, String component, String from, String to) {}

    /**
     * Something whose name contains the text of a search.
     *
     * @param kind {@code application}, {@code component} or {@code cluster}
     * @param application null for a cluster
     */
    record SearchHit(String kind, String name, @Nullable AppKey application) {}

    FederationQueryHandlers(GatewayModels models, SavingsQueryHandlers savings) {
        this.models = models;
        this.savings = savings;
    }

    ApiReply overview(ApiRequest request) {
        Instant since = request.since(DAY);
        Savings.Line saved = savings.recent(request.now().minus(DAY), request).total();
        return ApiReply.json(models.present().read(state -> {
            List<VisibleApplication> shown =
                    ApplicationQueryHandlers.visibleApplications(state, request).toList();
            List<ClusterStatus> clusters = ClusterQueryHandlers.all(state, request.rights());
            Diagnosis diagnosis = FindingGrouper.diagnose(models, state, shown, request);
            return new Overview(
                    Headline.of(
                            diagnosis,
                            shown.stream().map(VisibleApplication::status).toList(),
                            shown.stream()
                                    .flatMap(one -> one.components().stream())
                                    .toList(),
                            clusters),
                    shown.size(),
                    shown.stream().mapToInt(one -> one.status().components()).sum(),
                    shown.stream().mapToInt(one -> one.status().serving()).sum(),
                    shown.stream()
                            .mapToInt(FederationQueryHandlers::countNeedingAttention)
                            .sum(),
                    FindingGrouper.of(diagnosis, FindingGrouper.FIRST_FEW),
                    ClusterMapBuilder.of(clusters, shown),
                    MoveTimelineBuilder.groups(moves(state, request, since)).stream()
                            .limit(MAX_LISTED)
                            .toList(),
                    shown.stream()
                            .flatMap(one -> one.components().stream())
                            .flatMap(FederationQueryHandlers::runningMove)
                            .limit(MAX_LISTED)
                            .toList(),
                    saved,
                    incidents(state, request).stream().limit(MAX_LISTED).toList());
        }));
    }

    private static int countNeedingAttention(VisibleApplication application) {
        long components = application.components().stream()
                .filter(component -> NEEDS_ATTENTION.contains(component.state()))
                .count();
        return application.status().state() == AppState.Disconnected ? 1 : (int) components;
    }

    /** Returns the moves of a component, of which each numbered slot can have one. */
    private static Stream<RunningMove> runningMove(ComponentStatus component) {
        if (component.copies().size() < 2 || component.hasSites()) {
            return Stream.empty();
        }
        return component.copies().stream()
                .filter(to -> to.state() == CopyState.Preparing)
                .flatMap(to -> component.copies().stream()
                        .filter(from -> Objects.equals(from.slot(), to.slot())
                                && (from.state() == CopyState.Serving || from.state() == CopyState.Stranded))
                        .limit(1)
                        .map(from -> new RunningMove(
                                component.application(), component.component(), from.cluster(), to.cluster())));
    }

    private Stream<MoveTimelineBuilder.Move> moves(CurrentFederationState state, ApiRequest request, Instant since) {
        return state.applicationKeys().stream()
                .filter(key -> request.includes(key) && request.matchesFilter("application", key.toString()))
                .flatMap(key -> MoveTimelineBuilder.of(state.view(), models.past(), key).stream())
                .filter(move -> move.from() != null && move.at().isAfter(since));
    }

    ApiReply moves(ApiRequest request) {
        Instant since = request.since(HistoryModel.KEPT);
        return ApiReply.json(models.present()
                .read(state -> ResultPage.of(
                        request,
                        moves(state, request, since)
                                .filter(move -> request.matchesFilter("cluster", move.from())
                                        || request.matchesFilter("cluster", move.to()))
                                .filter(move -> matchesWords(
                                        request,
                                        move.application(),
                                        move.component(),
                                        move.from(),
                                        move.to(),
                                        move.cause(),
                                        move.why())),
                        move -> ResultPage.newestFirst(move.at(), move.application() + "/" + move.component()))));
    }

    ApiReply incidents(ApiRequest request) {
        List<Incident> incidents = models.present().read(state -> incidents(state, request));
        return ApiReply.json(new ResultPage<>(incidents, incidents.size(), null));
    }

    private static List<Incident> incidents(CurrentFederationState state, ApiRequest request) {
        return IncidentFinder.find(state.view(), request::includes, request.now()).stream()
                .map(Incident::cut)
                .toList();
    }

    ApiReply findings(ApiRequest request) {
        List<FindingGrouper.FindingGroup> groups = models.present()
                .read(state -> FindingGrouper.of(
                        FindingGrouper.diagnose(
                                models,
                                state,
                                ApplicationQueryHandlers.visibleApplications(state, request)
                                        .toList(),
                                request),
                        Integer.MAX_VALUE));
        return ApiReply.json(new ResultPage<>(groups, groups.size(), null));
    }

    ApiReply events(ApiRequest request) {
        Instant since = request.since(HistoryModel.KEPT);
        Predicate<Event.Severity> severity = request.oneOf("severity", Event.Severity.class);
        Stream<Event> events = models
                .present()
                .read(state -> List.copyOf(state.view().events()))
                .stream()
                .filter(event -> event.at().isAfter(since)
                        && severity.test(event.severity())
                        && request.matchesFilter("application", event.application())
                        && request.matchesFilter("cluster", event.cluster())
                        && isVisible(request, event)
                        && matchesWords(
                                request,
                                event.reason(),
                                event.application(),
                                event.component(),
                                event.cluster(),
                                event.message()));
        return ApiReply.json(ResultPage.of(
                request,
                events,
                event -> ResultPage.newestFirst(
                        event.at(), event.reason() + event.application() + event.component() + event.message())));
    }

    private static boolean isVisible(ApiRequest request, Event event) {
        String application = event.application();
        return request.rights().showsEvent(event)
                && request.matchesFilter(
                        "namespace", application == null ? null : application.split("/", 2)[0]);
    }

    ApiReply search(ApiRequest request) {
        List<SearchHit> hits = models.present().read(state -> {
            List<VisibleApplication> shown =
                    ApplicationQueryHandlers.visibleApplications(state, request).toList();
            Stream<SearchHit> applications = shown.stream()
                    .map(one -> one.status().application())
                    .filter(key -> request.matchesSearch(key.toString()))
                    .map(key -> new SearchHit("application", key.name(), key));
            Stream<SearchHit> clusters = state.view().clusters().keySet().stream()
                    .filter(request::matchesSearch)
                    .map(name -> new SearchHit("cluster", name, null));
            Stream<SearchHit> components = shown.stream()
                    .flatMap(one -> one.components().stream())
                    .filter(component -> request.matchesSearch(component.component()))
                    .map(component -> new SearchHit("component", component.component(), component.application()));
            return Stream.of(applications, clusters, components)
                    .flatMap(Function.identity())
                    .toList();
        });
        return ApiReply.json(new ResultPage<>(hits.stream().limit(MAX_LISTED).toList(), hits.size(), null));
    }

    /** Whether each word of the parameter {@code q} occurs in one of the texts, in any case. */
    private static boolean matchesWords(ApiRequest request, @Nullable Object... texts) {
        return request.text("q")
                .map(words -> {
                    String all = Stream.of(texts)
                            .filter(Objects::nonNull)
                            .map(String::valueOf)
                            .collect(Collectors.joining(" "))
                            .toLowerCase(Locale.ROOT);
                    return Stream.of(words.toLowerCase(Locale.ROOT).split("\\s+", -1))
                            .allMatch(all::contains);
                })
                .orElse(true);
    }
}

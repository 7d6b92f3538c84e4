package io.qonnect.gateway.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.whatif.CurrentClusterRanking;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.changes.operation.ResumeApplication;
import io.qonnect.client.select.LabelSelector;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.calls.ServiceCallLister;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.versions.ApplicationVersionMetadata;
import io.qonnect.client.store.versions.SecretValueMasker;
import io.qonnect.client.store.versions.SpecDiffGenerator;
import io.qonnect.client.store.versions.VersionHistory;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.model.VisibleApplication;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.status.HealthStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that read applications and their components. */
final class ApplicationQueryHandlers {
    @SuppressWarnings("EnumOrdinal") // the causes are declared in the order of their harm
    private static final ListSorter<AppStatus> SORTER = new ListSorter<AppStatus>(
                    one -> one.application().toString())
            .column("health", one -> ListSorter.numberKey(one.health().cause().ordinal()))
            .column("components", one -> ListSorter.numberKey(one.components()))
            .column(
                    "decidedAt",
                    one -> one.decidedAt() == null
                            ? null
                            : ListSorter.numberKey((double) one.decidedAt().toEpochMilli()));

    private final GatewayModels models;

    /**
     * An application in a list.
     *
     * @param author who published the current version; null = not specified
     */
    record ApplicationSummary(
            @JsonUnwrapped AppStatus status, @Nullable String author) {}

    /**
     * An application with all that its page shows.
     *
     * @param author who published the current version; null = not specified
     * @param publishedAt null = not known
     * @param owner the Kubernetes cluster whose Application resource manages the application; null = no resource
     *     manages it
     */
    record ApplicationDetail(
            AppStatus status,
            @Nullable String author,
            @Nullable Instant publishedAt,
            @Nullable String owner,
            boolean resumable,
            List<ComponentStatus> components,
            List<ComponentCall> calls,
            List<MoveTimelineBuilder.Lane> timeline) {}

    /**
     * The calls of a component to a Service.
     *
     * @param to the component that answers, or else the name that is called
     * @param toCluster null = no copy answers, or the user may not view the Service
     * @param detail the route that the calls take, or the obstacle that blocks them
     * @param fromClusters the sites whose calls fare alike, of which {@code fromCluster} is the first; empty = one copy calls
     */
    record ComponentCall(
            String from,
            String to,
            String service,
            String fromCluster,
            @Nullable String toCluster,
            CallState state,
            String detail,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> fromClusters) {}

    /**
     * Whether Service calls arrive. {@code Obstructed} means that the route to the called component's cluster is
     * blocked, but no call is known to fail, for example because the old cluster still answers during a move.
     */
    enum CallState {
        Working,
        Obstructed,
        Failing
    }

    /** A unified diff of two versions, in which the values of Secrets are masked; empty = they are the same. */
    record VersionDiff(long from, long to, String diff) {}

    /** A namespace with the number of its applications. */
    record NamespaceSummary(String namespace, long applications) {}

    ApplicationQueryHandlers(GatewayModels models) {
        this.models = models;
    }

    /** Returns the applications that the user may view and that pass the filter by namespace. */
    static Stream<VisibleApplication> visibleApplications(CurrentFederationState state, ApiRequest request) {
        return state.applicationKeys().stream()
                .filter(request::includes)
                .flatMap(key -> state.application(key, request.rights()).stream());
    }

    /** Lists the namespaces in which the user may view an application. */
    ApiReply namespaces(ApiRequest request) {
        Map<String, Long> counts = models.present()
                .read(state -> state.applicationKeys().stream()
                        .filter(request::includes)
                        .collect(Collectors.groupingBy(AppKey::namespace, Collectors.counting())));
        Stream<NamespaceSummary> found =
                counts.entrySet().stream().map(count -> new NamespaceSummary(count.getKey(), count.getValue()));
        return ApiReply.json(ResultPage.of(request, found, NamespaceSummary::namespace));
    }

    ApiReply list(ApiRequest request) {
        Predicate<HealthStatus> health = request.oneOf("health", HealthStatus.class);
        LabelSelector selector = request.labelSelector();
        Predicate<AppState> wanted = request.oneOf("state", AppState.class);
        return ApiReply.json(models.present().read(state -> {
            Stream<AppStatus> found = visibleApplications(state, request)
                    .filter(one -> request.text("cluster").isEmpty()
                            || one.components().stream().anyMatch(component -> isIn(request, component)))
                    .map(VisibleApplication::status)
                    .filter(one -> health.test(one.health().status()) && selector.matches(one.labels()))
                    .filter(one -> wanted.test(one.state())
                            && request.matchesSearch(one.application().toString()));
            return SORTER.page(request, found)
                    .map(one -> new ApplicationSummary(
                            one,
                            wish(state, one.application()).map(Wish::author).orElse(null)));
        }));
    }

    ApiReply components(ApiRequest request) {
        Predicate<AppState> wanted = request.oneOf("state", AppState.class);
        Function<ComponentStatus, String> key = one -> one.application() + "/" + one.component();
        Stream<ComponentStatus> found =
                models
                        .present()
                        .read(state -> visibleApplications(state, request).toList())
                        .stream()
                        .flatMap(one -> one.components().stream())
                        .filter(one -> wanted.test(one.state())
                                && (request.text("cluster").isEmpty() || isIn(request, one))
                                && request.matchesSearch(key.apply(one)));
        return ApiReply.json(ResultPage.of(request, found.map(one -> one.abridged(request.text("cluster"))), key));
    }

    private static boolean isIn(ApiRequest request, ComponentStatus component) {
        return component.copies().stream().anyMatch(copy -> request.matchesFilter("cluster", copy.cluster()));
    }

    ApiReply get(ApiRequest request) {
        AppKey key = request.application();
        ApplicationDetail detail = models.present().read(state -> {
            VisibleApplication entry = existing(state, request);
            Optional<Wish> wish = wish(state, key);
            List<MoveTimelineBuilder.Move> moves = MoveTimelineBuilder.of(state.view(), models.past(), key);
            return new ApplicationDetail(
                    entry.status(),
                    wish.map(Wish::author).orElse(null),
                    wish.map(Wish::at).orElse(null),
                    wish.map(Wish::owner).orElse(null),
                    state.view()
                            .decisionState()
                            .decision(key)
                            .filter(ResumeApplication::isPossible)
                            .isPresent(),
                    entry.components(),
                    wish.flatMap(Wish::wanted)
                            .map(spec -> calls(ServiceCallLister.of(state.view(), key, request.rights()), spec))
                            .orElse(List.of()),
                    entry.components().stream()
                            .flatMap(component -> MoveTimelineBuilder.lanes(component, moves).stream())
                            .toList());
        });
        return ApiReply.json(detail).withEtag(detail.status().generation());
    }

    private static List<ComponentCall> calls(List<ServiceCallLister.Call> calls, ApplicationSpec spec) {
        CallGraph graph = new CallGraph(spec);
        return calls.stream()
                .map(call -> new ComponentCall(
                        call.caller(),
                        graph.service(call.service())
                                .flatMap(service ->
                                        graph.providers(service).stream().findFirst())
                                .orElse(call.service()),
                        call.service(),
                        call.from(),
                        call.to(),
                        call.fails() || call.unanswered()
                                ? CallState.Failing
                                : call.obstacle() == null ? CallState.Working : CallState.Obstructed,
                        call.unanswered()
                                ? "The called component is down."
                                : call.obstacle() == null
                                        ? Objects.requireNonNullElse(call.way(), "")
                                        : "The calls " + call.obstacle() + ".",
                        call.sites()))
                .toList();
    }

    ApiReply explanation(ApiRequest request) {
        AppKey key = request.application();
        return ApiReply.json(models.present().read(state -> {
            existing(state, request);
            return AppExplanation.at(request.now(), state.view(), key, Optional.empty());
        }));
    }

    ApiReply ranking(ApiRequest request) {
        AppKey key = request.application();
        String component = request.name("component");
        DryRunSnapshot federation = models.present().read(state -> {
            if (wish(state, key)
                    .flatMap(Wish::wanted)
                    .flatMap(spec -> spec.component(component))
                    .isEmpty()) {
                throw new ApiError(404, "There is no component " + key.component(component) + ".");
            }
            return DryRunSnapshot.of(state.view());
        });
        return ApiReply.json(CurrentClusterRanking.of(federation, key.component(component), request.now()));
    }

    ApiReply versions(ApiRequest request) {
        List<ApplicationVersionMetadata> all = queryVersions(request, (versions, view) -> versions.all());
        return ApiReply.json(new ResultPage<>(all, all.size(), null));
    }

    ApiReply spec(ApiRequest request) {
        AppKey key = request.application();
        return queryVersions(request, (versions, view) -> {
            ApplicationVersionMetadata version =
                    version(request, "generation", versions).orElseGet(versions::current);
            if (version.deleted()) {
                throw new ApiError(404, "Generation " + version.generation() + " is the deletion of " + key + ".");
            }
            ApplicationSpec spec = StoredSpecReader.written(view, versions.wish(version));
            return ApiReply.text("application/yaml", DisplayFormatter.yaml(SecretValueMasker.of(key, spec)))
                    .withEtag(version.generation());
        });
    }

    ApiReply diff(ApiRequest request) {
        record ComparedVersions(
                ApplicationVersionMetadata from,
                ApplicationVersionMetadata to,
                SpecDiffGenerator.Side before,
                SpecDiffGenerator.Side after) {}
        ComparedVersions sides = queryVersions(request, (versions, view) -> {
            ApplicationVersionMetadata from = version(request, "from", versions).orElseGet(versions::previous);
            ApplicationVersionMetadata to = version(request, "to", versions).orElseGet(versions::current);
            return new ComparedVersions(from, to, versions.side(from), versions.side(to));
        });
        return ApiReply.json(new VersionDiff(
                sides.from().generation(),
                sides.to().generation(),
                SpecDiffGenerator.of(request.application(), sides.before(), sides.after())));
    }

    private static Optional<ApplicationVersionMetadata> version(
            ApiRequest request, String parameter, VersionHistory versions) {
        return request.number(parameter, 0, Long.MAX_VALUE).stream()
                .mapToObj(versions::at)
                .findFirst();
    }

    /**
     * Runs a query on the kept versions of the request's application. These versions remain after the application is
     * deleted.
     */
    private <T> T queryVersions(ApiRequest request, BiFunction<VersionHistory, FederationView, T> query) {
        AppKey key = request.application();
        try {
            return models.present().read(state -> query.apply(VersionHistory.of(state.versions(), key), state.view()));
        } catch (RequestFailed failed) {
            boolean missing = failed.kind() == RequestFailed.Kind.NotAccepted;
            throw missing ? new ApiError(404, String.join(" ", failed.sentences())) : ApiError.of(failed);
        }
    }

    static Optional<Wish> wish(CurrentFederationState state, AppKey application) {
        return Optional.ofNullable(state.view().wishes().get(application));
    }

    private static VisibleApplication existing(CurrentFederationState state, ApiRequest request) {
        AppKey application = request.application();
        return state.application(application, request.rights()).orElseThrow(() -> missing(application));
    }

    static ApiError missing(AppKey application) {
        return new ApiError(404, "There is no application " + application + ".");
    }
}

package io.qonnect.gateway.api;

import io.qonnect.client.analysis.path.ComponentPath;
import io.qonnect.client.analysis.path.ComponentPathBuilder;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.store.values.ClusterMetricHistory;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.model.MoveForecastCache;
import io.qonnect.gateway.model.VisibleApplication;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.planner.copies.draft.DecisionCause;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The operations that draw the path of a component through the values of its clusters. */
final class PathQueryHandlers {

    private final GatewayModels models;
    private final MoveForecastCache forecasts = new MoveForecastCache();

    /**
     * The component whose path the overview shows.
     *
     * @param component null, as {@code application} = the user has no component, or no value of a cluster comes from readings
     */
    record FeaturedComponent(
            @Nullable AppKey application, @Nullable String component) {}

    PathQueryHandlers(GatewayModels models) {
        this.models = models;
    }

    ApiReply path(ApiRequest request) {
        record Sources(DryRunSnapshot federation, List<ComponentPath.Visit> visits) {}
        AppKey application = request.application();
        ComponentKey key = application.component(request.name("component"));
        Optional<String> measure = request.text("measure");
        if (!measure.map(ComponentPathBuilder::isMeasure).orElse(true)) {
            throw request.invalidParameter(
                    "measure", "cost, energy, carbon, or the id of a metric, such as energy.price");
        }
        Instant since = ClusterQueryHandlers.startOfCurves(request);
        int slot = (int) request.number("slot", 1, Spread.MAX_CLUSTERS).orElse(1);
        Sources sources = models.present().read(state -> {
            ComponentStatus component = state.application(application, request.rights()).stream()
                    .flatMap(one -> one.components().stream())
                    .filter(one -> one.component().equals(key.component()))
                    .filter(one -> isWanted(state, one))
                    .findFirst()
                    .orElseThrow(() -> new ApiError(404, "There is no component " + key + "."));
            List<MoveTimelineBuilder.Lane> lanes = MoveTimelineBuilder.lanes(
                    component, MoveTimelineBuilder.of(state.view(), models.past(), application));
            return new Sources(
                    DryRunSnapshot.of(state.view()),
                    lanes.stream()
                            .skip(slot - 1L)
                            .limit(1)
                            .flatMap(lane -> lane.stays().stream())
                            .map(PathQueryHandlers::visit)
                            .toList());
        });
        Instant now = request.now();
        return ApiReply.json(new ComponentPathBuilder(
                        sources.federation(), key, slot, models.past().values(now), now)
                .build(
                        measure.orElse(null),
                        since,
                        sources.visits(),
                        () -> forecasts.of(sources.federation(), application, now)));
    }

    private static boolean isWanted(CurrentFederationState state, ComponentStatus component) {
        return ApplicationQueryHandlers.wish(state, component.application())
                .flatMap(Wish::wanted)
                .flatMap(spec -> spec.component(component.component()))
                .isPresent();
    }

    private static ComponentPath.Visit visit(MoveTimelineBuilder.Stay stay) {
        return new ComponentPath.Visit(
                stay.cluster(), stay.from(), stay.until(), stay.cause(), stay.why(), stay.lost(), stay.served(), false);
    }

    /** Names the component that has moved for a gain most often in the period of the curves. Of equals, the first by name is taken. */
    ApiReply featured(ApiRequest request) {
        return ApiReply.json(models.present().read(state -> {
            FeaturedComponent featured = new FeaturedComponent(null, null);
            if (state.view().profiles().values().stream()
                    .flatMap(profile -> profile.facts().values().stream())
                    .noneMatch(Fact::isReading)) {
                return featured;
            }
            Instant since = request.now().minus(ClusterMetricHistory.KEPT);
            long most = -1;
            for (VisibleApplication one :
                    ApplicationQueryHandlers.visibleApplications(state, request).toList()) {
                Map<String, Long> gains =
                        MoveTimelineBuilder.of(
                                        state.view(),
                                        models.past(),
                                        one.status().application())
                                .stream()
                                .filter(move -> move.at().isAfter(since)
                                        && move.cause().equals(DecisionCause.BetterOffer.name()))
                                .collect(Collectors.groupingBy(
                                        MoveTimelineBuilder.Move::component, Collectors.counting()));
                for (ComponentStatus component : one.components()) {
                    long moves = gains.getOrDefault(component.component(), 0L);
                    if (moves > most && component.cluster() != null && isWanted(state, component)) {
                        most = moves;
                        featured = new FeaturedComponent(component.application(), component.component());
                    }
                }
            }
            return featured;
        }));
    }
}

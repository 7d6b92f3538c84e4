package io.qonnect.client.status.risk;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.MoveEstimate;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.copies.facts.PodGracePeriodCalculator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Finds what can make the next move of a component's data fail or do harm. Statuses, previews and drains share its warnings. */
public final class DataMoveRisks {
    private final Map<AppKey, Wish> wishes;
    private final Map<AppKey, Decision> decisions;
    private final BiFunction<String, ComponentKey, Optional<ComponentReport>> reports;

    /**
     * Creates the finder.
     *
     * @param wishes the versions to judge, which may include one that is not published yet
     * @param reports returns a cluster's last report on a component
     */
    public DataMoveRisks(
            Map<AppKey, Wish> wishes,
            Map<AppKey, Decision> decisions,
            BiFunction<String, ComponentKey, Optional<ComponentReport>> reports) {
        this.wishes = wishes;
        this.decisions = decisions;
        this.reports = reports;
    }

    public static DataMoveRisks in(FederationView view) {
        return new DataMoveRisks(view.wishes(), view.decisionState().decisions(), view::report);
    }

    /** Returns the faults that somebody has to mend before a move; empty for a component without {@code data}. */
    List<PlacementRisk> of(AppKey application, ComponentSpec component) {
        if (component.data() == null) {
            return List.of();
        }
        String name = component.name();
        ComponentKey key = application.component(name);
        List<PlacementRisk> risks = new ArrayList<>();
        Optional<Warning> reported = obstacle(key);
        reported.ifPresent(obstacle -> risks.add(new PlacementRisk(
                PlacementRisk.Kind.DataCannotMove, name, "Cluster/" + home(key).orElseThrow(), obstacle.message())));
        ForeignClaimUser.of(application, component, wishes).stream()
                // the agent reports the worst obstacle in the home, and a foreign workload there is one of them
                .filter(user -> reported.isEmpty() || user.warning(decisions).code() == WarningCode.CLAIM_USER_APART)
                .forEach(user -> risks.add(new PlacementRisk(
                        PlacementRisk.Kind.ForeignClaimUser,
                        name,
                        "PersistentVolumeClaim/" + user.claim(),
                        user.warning(decisions).message())));
        return risks;
    }

    /** Returns what to know before a component moves: its faults, and whether a slow shutdown could end the move. */
    public List<Warning> warnings(AppKey application, ComponentSpec component) {
        List<Warning> warnings = new ArrayList<>();
        if (component.data() != null) {
            obstacle(application.component(component.name())).ifPresent(warnings::add);
            ForeignClaimUser.of(application, component, wishes).forEach(user -> warnings.add(user.warning(decisions)));
            slowShutdown(application, component).ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Returns a warning for each workload of an application that mounts a claim of another application's component with {@code data}. */
    public List<Warning> causedBy(AppKey application) {
        return wishes.values().stream()
                .flatMap(wish -> wish.wanted().stream()
                        .flatMap(spec -> spec.components().stream())
                        .filter(component -> component.data() != null)
                        .flatMap(owner -> ForeignClaimUser.of(wish.application(), owner, wishes).stream()))
                .filter(foreign -> foreign.user().application().equals(application))
                .map(foreign -> foreign.warning(decisions))
                .toList();
    }

    /** Compares the worst case with {@code maxPause}. The result is no fault, because most pods stop long before their grace period ends. */
    private Optional<Warning> slowShutdown(AppKey application, ComponentSpec component) {
        DataSpec settings = component.data();
        if (settings == null) {
            return Optional.empty();
        }
        DataStatus status = Optional.ofNullable(decisions.get(application))
                .map(decision -> decision.data().get(component.name()))
                .orElse(DataStatus.NONE);
        long pause = MoveEstimate.of(
                        status.withStopSeconds(0),
                        homeReport(application.component(component.name())).orElse(null))
                .pauseSeconds();
        long grace = PodGracePeriodCalculator.seconds(component);
        return grace + pause <= settings.maxPauseSeconds()
                ? Optional.empty()
                : Optional.of(WarningCode.SLOW_SHUTDOWN.of(
                        component.name(), grace, pause, settings.maxPauseSeconds(), grace + pause));
    }

    private Optional<Warning> obstacle(ComponentKey key) {
        return homeReport(key)
                .map(ComponentDataStatus::obstacleOf)
                .map(cause -> WarningCode.DATA_OBSTACLE.of(key.component(), cause));
    }

    private Optional<String> home(ComponentKey key) {
        return Optional.ofNullable(decisions.get(key.application()))
                .map(decision -> decision.homes().get(key.component()));
    }

    private Optional<DataReport> homeReport(ComponentKey key) {
        return home(key).flatMap(home -> reports.apply(home, key)).map(ComponentReport::data);
    }
}

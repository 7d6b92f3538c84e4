package io.qonnect.client.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.status.calls.ServiceCallLister;
import io.qonnect.client.status.component.Activity;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.Health;
import io.qonnect.client.status.component.HealthAssessor;
import io.qonnect.client.status.component.RolloutStatus;
import io.qonnect.client.status.component.SpreadStatus;
import io.qonnect.client.status.component.UndoneWork;
import io.qonnect.client.status.progress.PauseProgress;
import io.qonnect.client.status.risk.PlacementRisk;
import io.qonnect.client.status.risk.PlacementRiskFinder;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.RefusedVersion;
import io.qonnect.client.store.Visibility;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of an application.
 *
 * @param application {@code ns/name}
 * @param generation generation of the newest accepted application version
 * @param state the summary
 * @param components number of components in the application version
 * @param serving number of components that serve or have finished their work; those that are NotAvailable do not count
 * @param clusters the cluster that is to serve each component
 * @param weights weights of the objectives
 * @param algorithm the ranking method; null when deleted
 * @param decidedAt time of the last decision, by the leader's clock; null = never
 * @param stamp epoch and sequence number of the last decision; null = none
 * @param troubles present problems of its components and calls; empty = none are known
 * @param undoneWork work that its components fail to do, whatever their states are; empty = none is known
 * @param risks data or protection that its components lack, or would lose in a failover; empty = none are known
 * @param pause since when and by whom the application is paused; null = it is not paused
 * @param labels its {@code metadata.labels}
 * @param health whether the application serves its users
 * @param activity what is being done with its components
 * @param refused its last change, if that was refused; else null
 * @param spread the summary of each spread component, by its name
 * @param rollout how far the newest version has reached the spread components; null = the application has none
 */
public record AppStatus(
        AppKey application,
        long generation,
        AppState state,
        int components,
        int serving,
        Map<String, String> clusters,
        Map<Objective, Double> weights,
        @Nullable String algorithm,
        @Nullable Instant decidedAt,
        @Nullable String stamp,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> troubles,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<UndoneWork> undoneWork,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PlacementRisk> risks,
        @Nullable Pause pause,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> labels,
        Health health,
        Activity activity,
        @Nullable RefusedVersion refused,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, SpreadStatus> spread,
        @Nullable RolloutStatus rollout) {
    /** States by urgency. The state of an application is the most urgent one of its components. */
    private static final List<AppState> URGENCY = List.of(
            AppState.FailingOver,
            AppState.Pending,
            AppState.NotAvailable,
            AppState.Stalled,
            AppState.Accepted,
            AppState.Placing,
            AppState.Moving,
            AppState.Partial,
            AppState.Deleting,
            AppState.Retiring,
            AppState.Scheduled,
            AppState.Serving);

    /** Returns every application that is not deleted, or still has a component in some cluster. */
    public static List<AppStatus> all(FederationView view) {
        return keys(view).stream().map(key -> of(view, key)).toList();
    }

    /** Returns the applications that {@link #all} lists, in its order. */
    public static Set<AppKey> keys(FederationView view) {
        Set<AppKey> keys = new TreeSet<>(view.decisionState().decisions().keySet());
        view.wishes().values().stream().filter(w -> !w.deleted()).forEach(w -> keys.add(w.application()));
        return keys;
    }

    /** Returns the status of one application; Deleted if it is unknown. */
    public static AppStatus of(FederationView view, AppKey application) {
        return of(view, application, Visibility.ALL);
    }

    /** Returns the status of one application as a reader may see it who may view only some namespaces. */
    public static AppStatus of(FederationView view, AppKey application, Visibility visibility) {
        List<ComponentStatus> components = ComponentStatus.of(view, application);
        Optional<Wish> wish = Optional.ofNullable(view.wishes().get(application));
        Optional<ApplicationSpec> spec = wish.flatMap(Wish::wanted);
        var decision = view.decisionState().decision(application);
        Map<String, String> clusters = components.stream()
                .filter(c -> c.cluster() != null)
                .collect(Collectors.toMap(
                        ComponentStatus::component, c -> String.valueOf(c.cluster()), (a, b) -> a, LinkedHashMap::new));
        AppState state = state(components, spec.isPresent());
        boolean serves = state == AppState.Serving || state == AppState.Retiring || state == AppState.Scheduled;
        List<String> failures = serves ? ServiceCallLister.failures(view, application, visibility) : List.of();
        Optional<RolloutStatus> rollout = RolloutStatus.of(view, application);
        Map<String, SpreadStatus> spread = new LinkedHashMap<>();
        List<String> troubles = new ArrayList<>();
        rollout.filter(one -> one.isStalled()
                        && wish.filter(newest -> newest.generation() == one.to())
                                .isPresent())
                .ifPresent(one -> troubles.add("roll-out: " + one.describe()));
        for (ComponentStatus component : components) {
            Optional.ofNullable(component.spread()).ifPresent(summary -> spread.put(component.component(), summary));
            troubles.addAll(component.issues());
        }
        troubles.addAll(failures);
        return new AppStatus(
                application,
                wish.map(Wish::generation).orElse(-1L),
                failures.isEmpty() ? state : AppState.Disconnected,
                spec.map(s -> s.components().size()).orElse(0),
                (int) components.stream().filter(ComponentStatus::serves).count(),
                clusters,
                spec.map(s -> s.qos().weights()).orElse(Map.of()),
                spec.map(s -> s.qos().algorithm().name()).orElse(null),
                decision.map(d -> d.at()).orElse(null),
                decision.map(d -> d.stamp().text()).orElse(null),
                List.copyOf(troubles),
                components.stream().flatMap(c -> UndoneWork.of(c).stream()).toList(),
                PlacementRiskFinder.of(view, application),
                decision.map(d -> d.pause()).orElse(null),
                spec.map(ApplicationSpec::labels).orElse(Map.of()),
                HealthAssessor.ofApplication(decision.orElse(null), components, failures),
                components.stream()
                        .map(ComponentStatus::activity)
                        .min(Comparator.naturalOrder())
                        .orElse(Activity.None),
                view.refusedVersion(application).orElse(null),
                spread,
                rollout.orElse(null));
    }

    private static AppState state(List<ComponentStatus> components, boolean wanted) {
        List<AppState> states = components.stream().map(ComponentStatus::state).toList();
        if (!wanted) {
            return components.isEmpty() ? AppState.Deleted : AppState.Deleting;
        }
        return URGENCY.stream().filter(states::contains).findFirst().orElse(AppState.Accepted);
    }

    /** Returns the weights as text, such as {@code energy 1} or {@code cost 0.5 energy 0.5}. */
    public String weightsText() {
        List<String> parts = new ArrayList<>();
        weights.forEach((objective, weight) -> {
            if (weight > 0) {
                BigDecimal rounded = BigDecimal.valueOf(weight).setScale(2, RoundingMode.HALF_UP);
                parts.add(objective.name() + " " + rounded.stripTrailingZeros().toPlainString());
            }
        });
        return parts.isEmpty() ? "-" : String.join(" ", parts);
    }

    /** Returns a refusal, the pause, the troubles and the undone work in words, or else the reason of a bad health; then a running wave, and the sites that do not serve. */
    public List<String> reasons() {
        return Stream.of(
                        Stream.ofNullable(refused).map(RefusedVersion::summary),
                        Stream.ofNullable(pause).map(PauseProgress::describe),
                        Stream.ofNullable(health.reason())
                                .filter(any -> troubles.isEmpty() && undoneWork.isEmpty() && health.needsAttention()),
                        troubles.stream(),
                        undoneWork.stream().map(UndoneWork::sentence),
                        spreadRemarks())
                .flatMap(sentences -> sentences)
                .toList();
    }

    private Stream<String> spreadRemarks() {
        return Stream.concat(
                Stream.ofNullable(rollout)
                        .filter(one -> one.state() == Rollout.State.Progressing)
                        .map(RolloutStatus::describe),
                spread.entrySet().stream()
                        .filter(one -> one.getValue().sites()
                                && one.getValue().serving() < one.getValue().wanted())
                        .map(one -> one.getKey() + ": " + one.getValue().describe()));
    }
}

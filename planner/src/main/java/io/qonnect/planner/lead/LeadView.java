package io.qonnect.planner.lead;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.status.ComponentHealth;
import io.qonnect.planner.status.ComponentProgress;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.SpreadProgress;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A read-only view of what a replica knows. Use it only from the loop that feeds {@link LeadCore}. */
public final class LeadView {
    private final ApplicationStore applications;
    private final ClusterStore clusters;

    /** The state of a component as labelled in the metrics, derived from its {@link ComponentProgress}. */
    public enum ComponentState {
        /**
         * The newest version of the component serves and is Available in its chosen cluster, or has run to completion.
         */
        AsWished,
        /** No decision has taken the newest application version into account. */
        Undecided,
        /** No cluster can take the component. */
        Pending,
        /** The component moves with its data, as planned. */
        MovingData,
        /** The chosen copy does not serve yet, or its cluster is lost. */
        NotServing,
        /** The chosen copy serves, but is not Available with the newest application version. */
        NotAvailable;

        static ComponentState of(ComponentProgress progress) {
            if (!progress.decided()) {
                return Undecided;
            }
            return switch (progress.phase()) {
                case Serving, Retiring, Scheduled, Draining, Deleting, Deleted -> AsWished;
                case Pending, Partial -> Pending;
                case MovingData -> progress.stalled() ? NotServing : MovingData;
                case Absent, Starting, Replacing, FailingOver -> NotServing;
                case RollingOut, Halted, Down -> NotAvailable;
            };
        }
    }

    LeadView(ApplicationStore applications, ClusterStore clusters) {
        this.applications = applications;
        this.clusters = clusters;
    }

    /** Returns the state of each registered cluster, except those that are revoked and removed. */
    public Map<String, ClusterState> clusters() {
        return clusters.registered().stream()
                .filter(cluster -> !(clusters.revoked(cluster) && clusters.forgotten(cluster)))
                .collect(Collectors.toMap(cluster -> cluster, clusters::state));
    }

    /** Whether a mass failure blocks failovers: so many clusters are silent that no cluster is declared Lost. */
    public boolean isMassFailure() {
        return clusters.liveness().massFailure().isPresent();
    }

    public Set<AppKey> applications() {
        return Collections.unmodifiableSet(applications.keys());
    }

    /** Returns the generation of an application's newest version; -1 = none is known. */
    public long generation(AppKey application) {
        AppState state = applications.find(application);
        return state == null || state.wish == null ? -1 : state.wish.generation();
    }

    /** Whether a score sheet for that generation of an application has been read. */
    public boolean hasSheet(AppKey application, long generation) {
        AppState state = applications.find(application);
        return state != null && state.sheet != null && state.sheet.generation() == generation;
    }

    /** Returns the state of each component in the newest spec, by name; empty for a deleted or unknown application. */
    public Map<String, ComponentState> components(AppKey application) {
        AppState state = applications.find(application);
        Wish wish = state == null ? null : state.wish;
        Map<String, ComponentState> states = new HashMap<>();
        if (state != null && wish != null) {
            wish.wanted()
                    .ifPresent(spec -> spec.components()
                            .forEach(component -> states.put(
                                    component.name(),
                                    ComponentState.of(progress(wish, state.decision, component.name())))));
        }
        return states;
    }

    /** Returns the health of each component in the newest spec, by name; empty for a deleted or unknown application. */
    public Map<String, HealthCause> health(AppKey application) {
        AppState state = applications.find(application);
        Wish wish = state == null ? null : state.wish;
        Map<String, HealthCause> causes = new HashMap<>();
        if (state != null && wish != null) {
            wish.wanted()
                    .ifPresent(spec -> spec.components()
                            .forEach(component ->
                                    causes.put(component.name(), health(wish, state.decision, component.name()))));
        }
        return causes;
    }

    private HealthCause health(Wish wish, @Nullable Decision decision, String component) {
        ComponentKey key = wish.application().component(component);
        Function<String, @Nullable ComponentReport> reports = cluster -> clusters.reported(cluster, key);
        return ComponentHealth.of(progress(wish, decision, component), decision, component, reports, this::isSilent)
                .cause();
    }

    private ComponentProgress progress(Wish wish, @Nullable Decision decision, String component) {
        ComponentKey key = wish.application().component(component);
        return ComponentProgress.of(
                wish, decision, component, cluster -> clusters.reported(cluster, key), this::isSilent);
    }

    private boolean isSilent(String cluster) {
        return !clusters.state(cluster).receivesHeartbeats();
    }

    /** Returns the slots of each spread component in the newest spec, by name. */
    public Map<String, SpreadProgress> spread(AppKey application) {
        AppState state = applications.find(application);
        Wish wish = state == null ? null : state.wish;
        Map<String, SpreadProgress> spread = new HashMap<>();
        if (state != null && wish != null) {
            for (ComponentSpec component : wish.wanted()
                    .filter(ApplicationSpec::hasSpread)
                    .map(ApplicationSpec::components)
                    .orElse(List.of())) {
                SpreadProgress slots =
                        progress(wish, state.decision, component.name()).spread();
                if (slots != null) {
                    spread.put(component.name(), slots);
                }
            }
        }
        return spread;
    }

    /** Returns the newest decision of an application; empty = there is none. */
    public Optional<Decision> decision(AppKey application) {
        return Optional.ofNullable(applications.find(application)).map(state -> state.decision);
    }
}

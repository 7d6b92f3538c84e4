package io.qonnect.client.status.progress;

import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.AppKey;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells a waiting command whether data is on its way: a move is under way, is queued, or is about to be tried again. */
public final class DataMoveActivity {
    private DataMoveActivity() {}

    /** Whether the data of any component of an application is on its way. */
    public static boolean ofApplication(FederationView view, AppKey application) {
        return active(view, application).findAny().isPresent();
    }

    /** Whether any data is leaving a cluster. */
    public static boolean fromCluster(FederationView view, String cluster) {
        return view.decisionState().decisions().keySet().stream()
                .flatMap(application -> active(view, application))
                .anyMatch(data -> cluster.equals(
                        data.move() == null ? data.home() : data.move().source()));
    }

    private static Stream<ComponentDataStatus> active(FederationView view, AppKey application) {
        return view.decisionState().decision(application).stream()
                .flatMap(decision -> decision.data().keySet().stream()
                        .flatMap(name -> ComponentDataStatus.of(view, application.component(name))
                                .filter(data ->
                                        data.moves() || (data.retriesSoon() && awaitsRetry(decision.pending(name))))
                                .stream()));
    }

    private static boolean awaitsRetry(@Nullable PendingComponent pending) {
        return pending != null && pending.has(PendingReason.DATA_MOVE_FAILED);
    }
}

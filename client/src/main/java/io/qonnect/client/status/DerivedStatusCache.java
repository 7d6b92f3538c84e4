package io.qonnect.client.status;

import io.qonnect.client.status.calls.ServiceCallLister;
import io.qonnect.client.status.component.Activity;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.Health;
import io.qonnect.client.status.risk.PlacementRiskFinder;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Visibility;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Statuses that a gateway has derived already, which spare a listing most of its work. A gateway renews a status with
 * each record of its application, but only now and then for what depends on clusters and other applications. So only a
 * status without any trouble is reused, and those parts are checked again.
 */
public final class DerivedStatusCache {

    private final Map<AppKey, AppStatus> untroubled;

    private DerivedStatusCache(Map<AppKey, AppStatus> untroubled) {
        this.untroubled = untroubled;
    }

    public static DerivedStatusCache of(Stream<AppStatus> derived) {
        return new DerivedStatusCache(derived.filter(DerivedStatusCache::isUntroubled)
                .collect(Collectors.toMap(AppStatus::application, Function.identity())));
    }

    private static boolean isUntroubled(AppStatus status) {
        return status.state() == AppState.Serving
                && status.health().equals(Health.UP)
                && status.activity() == Activity.None
                && status.troubles().isEmpty()
                && status.refused() == null
                && status.spread().isEmpty();
    }

    /** Returns what {@link AppStatus#all} does, for a view that was copied together with these statuses. */
    public List<AppStatus> all(FederationView view) {
        return AppStatus.keys(view).stream()
                .map(key -> confirmed(view, key).orElseGet(() -> AppStatus.of(view, key)))
                .toList();
    }

    /** Returns the status of an application if it still holds in the view; empty = it must be derived. */
    private Optional<AppStatus> confirmed(FederationView view, AppKey application) {
        return Optional.ofNullable(untroubled.get(application))
                .filter(status -> status.clusters().values().stream().noneMatch(view::isOffline)
                        && view.refusedVersion(application).isEmpty()
                        && ServiceCallLister.failures(view, application, Visibility.ALL)
                                .isEmpty()
                        && status.risks().equals(PlacementRiskFinder.of(view, application)));
    }
}

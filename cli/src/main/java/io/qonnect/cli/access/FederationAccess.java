package io.qonnect.cli.access;

import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.changes.ChangeAccess;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.Visibility;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads and changes a federation for a command. An implementation shows only what its user may see.
 * Every method throws {@link RequestFailed} for what is refused or cannot be done.
 */
public interface FederationAccess extends ChangeAccess {
    /**
     * What {@code doctor} learns besides the view.
     *
     * @param cited the newest decision that a record referred to before the brokers were inspected
     */
    record Inspection(DiagnosisInput.Kafka kafka, FederationView.ReferencedStamp cited) {}

    /** Returns the status of all applications in a view that this access has filled. */
    default List<AppStatus> statuses(FederationView view) {
        return AppStatus.all(view);
    }

    /** Returns a feed of some topics that has read nothing yet. */
    ViewFeed follow(FederationView view, Predicate<String> topics);

    /** Reads the present state of some topics, which need not have the history of moves, and returns the feed of what comes afterwards. */
    ViewFeed followPresent(FederationView view, Predicate<String> topics);

    /** Like {@link #followPresent(FederationView, Predicate)}, with the recent readings. */
    ViewFeed followPresent(FederationView view, LatestReadings readings, Predicate<String> topics);

    /** Reads the kept versions and those in force, and at the same moment the applications and tenants into a view. */
    void readVersions(ApplicationVersionCollector collector, FederationView view);

    Savings savings(Instant since, Predicate<AppKey> wanted);

    /** Returns the sums from which monthly figures come. */
    Savings lastMonth(Instant now, Predicate<AppKey> wanted);

    ValueHistory valueHistory(Instant now);

    /** Reads some topics and the recent readings, and inspects the brokers. That Kafka does not answer is a result, and no failure. */
    Inspection inspect(FederationView view, LatestReadings readings, Predicate<String> topics);

    /** Returns the namespaces that the user may view. */
    Visibility visibility();

    /** Whether the user may cordon, drain and change clusters, as far as that is known before a write. */
    boolean mayOperate();
}

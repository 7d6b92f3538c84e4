package io.qonnect.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.change.SentChange;
import io.qonnect.client.doctor.DiagnosisInput;
import io.qonnect.client.history.Savings;
import io.qonnect.client.source.LatestReadings;
import io.qonnect.client.versions.ApplicationVersionCollector;
import io.qonnect.client.view.AppStatus;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.TopicRecord;
import io.qonnect.client.view.ViewFeed;
import io.qonnect.client.view.Visibility;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.ChangeHeaders;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes a federation for a command. An implementation shows only what its user may see, and checks each write.
 * Every method throws {@link RequestFailed} for what is refused or cannot be done.
 */
public interface FederationAccess {
    /**
     * What {@code doctor} learns besides the view.
     *
     * @param cited the newest decision that a record referred to before the brokers were inspected
     */
    record Inspection(DiagnosisInput.Kafka kafka, FederationView.ReferencedStamp cited) {}

    /** Returns the present state of some topics. */
    FederationView view(Predicate<String> topics);

    /** Returns the status of all applications in a view that this access has filled. */
    default List<AppStatus> statuses(FederationView view) {
        return AppStatus.all(view);
    }

    /** Like {@link #view}; empty = the user may only write. */
    Optional<FederationView> viewIfAllowed(Predicate<String> topics);

    /** Returns the state that a dry run needs. A gateway lets the caller wait for its turn. */
    FederationView viewForDryRun();

    /** Returns a feed of some topics that has read nothing yet. */
    ViewFeed follow(FederationView view, Predicate<String> topics);

    /** Reads the present state of some topics, which need not have the history of moves, and returns the feed of what comes afterwards. */
    ViewFeed followPresent(FederationView view, Predicate<String> topics);

    /** Like {@link #followPresent(FederationView, Predicate)}, with the recent readings. */
    ViewFeed followPresent(FederationView view, LatestReadings readings, Predicate<String> topics);

    /** Returns the records of {@code specs} that may be changes of an application on which Intake has not decided, and adds the refusals to the view. */
    List<TopicRecord> pendingSpecs(FederationView view, AppKey application);

    /** Reads the kept versions. */
    void readKeptVersions(ApplicationVersionCollector collector);

    /** Reads the kept versions and those in force, and at the same moment the applications and tenants into a view. */
    void readVersions(ApplicationVersionCollector collector, FederationView view);

    Savings savings(Instant since, Predicate<AppKey> wanted);

    /** Reads some topics and the recent readings, and inspects the brokers. That Kafka does not answer is a result, and no failure. */
    Inspection inspect(FederationView view, LatestReadings readings, Predicate<String> topics);

    /** Returns the namespaces that the user may view. */
    Visibility visibility();

    /** Whether the user may cordon, drain and change clusters, as far as that is known before a write. */
    boolean mayOperate();

    /** Fails unless the user may learn what publishing a document would change. */
    void requirePreview(Application document);

    /** Returns the author of changes; null = not known. */
    @Nullable
    String author();

    /** Writes an application, or its deletion if the value is null. */
    RecordPosition sendSpec(AppKey application, byte @Nullable [] value, ChangeHeaders headers);

    /** Writes the document of a tenant, or of its deletion. */
    RecordPosition sendTenant(String namespace, JsonNode document, ChangeHeaders headers);

    RecordPosition sendOrder(OperatorOrder order);

    /** Changes the newest registration of a cluster. */
    RecordPosition changeCluster(String name, UnaryOperator<ClusterRegistration> change);

    /** Makes sure, as far as a short wait can, that the user's next command builds on a change of an application. */
    void settle(SentChange change);
}

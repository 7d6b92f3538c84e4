package io.qonnect.client.changes;

import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** How one user's operations read a federation and write to it. A view has only what that user may see. */
public interface ChangeAccess {
    /** Returns the present state of some topics. */
    FederationView view(Predicate<String> topics);

    /** Like {@link #view}; empty = the user may only write. */
    default Optional<FederationView> viewIfAllowed(Predicate<String> topics) {
        return Optional.of(view(topics));
    }

    /** Returns the state that a dry run needs. A gateway may let the caller wait for its turn. */
    default FederationView viewForDryRun() {
        return view(DryRunSnapshot::reads);
    }

    /** Returns how the federation seals Secrets, also to a user who may read nothing else; empty = it never has. */
    default Optional<SealingStatus> sealing() {
        return view(Topics.KEYS::equals).sealing();
    }

    /** Returns the records of {@code specs} that may be changes of an application on which Intake has not decided, and adds the refusals to the view; empty = they are not known. */
    default Optional<List<TopicRecord>> pendingSpecs(FederationView view, AppKey application) {
        return Optional.empty();
    }

    void readKeptVersions(ApplicationVersionCollector collector);

    /** Fails unless the user has a right. */
    void require(Right right);

    /** Returns the author of changes; null = not known. */
    @Nullable
    String author();

    Instant now();

    /** Writes one record, and returns its offset. */
    long write(ToLongFunction<UserChangeWriter> record);

    /** Waits briefly until a view shows a change, if the user's next command would otherwise miss that change. */
    default void settle(Predicate<FederationView> shows) {}
}

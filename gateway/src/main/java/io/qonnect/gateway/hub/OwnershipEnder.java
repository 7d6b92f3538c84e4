package io.qonnect.gateway.hub;

import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.SentChange;
import io.qonnect.client.changes.operation.ApplicationOperation;
import io.qonnect.client.changes.operation.DeleteApplication;
import io.qonnect.client.changes.operation.ReleaseApplication;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ends the hub's ownership of applications, by deleting or releasing them, and follows Intake's verdict. Thread safe
 * for different applications.
 */
final class OwnershipEnder {
    private final HubContext context;

    /**
     * The last record that this process has sent for each application. Another lead sends it again, which does no harm.
     */
    private final Map<AppKey, SentChange> sent = new ConcurrentHashMap<>();

    OwnershipEnder(HubContext context) {
        this.context = context;
    }

    /** Returns the record that was sent for an application, unless it is so old that Kafka may have lost it. */
    Optional<SentChange> pending(AppKey key) {
        return Optional.ofNullable(sent.get(key))
                .filter(change -> context.clock().instant().isBefore(change.at().plus(PublicationState.LOST_AFTER)));
    }

    boolean isDeleting(AppKey key) {
        return pending(key)
                .filter(change -> change.request().kind() == ChangeRequest.Kind.Delete)
                .isPresent();
    }

    /** Sends the deletion of an application once. Returns why Intake has refused it; empty = it has not. */
    Optional<DeadLetter> delete(AppKey key) {
        SentChange change = isDeleting(key) ? pending(key).orElseThrow() : send(new DeleteApplication(key, false));
        return Optional.ofNullable(context.verdict(change).refusal());
    }

    /** Sends the release of an application once. Returns why Intake has refused it; empty = it has not. */
    Optional<DeadLetter> release(Wish owned) {
        ReleaseApplication release = new ReleaseApplication(owned.application());
        SentChange change = pending(owned.application())
                .filter(earlier -> earlier.offset() > owned.generation())
                .orElseGet(() -> send(release));
        Optional<DeadLetter> refusal =
                Optional.ofNullable(context.verdict(change).refusal());
        if (refusal.isEmpty() || change.request().kind() != ChangeRequest.Kind.Release) {
            return refusal;
        }
        ChangeContext request = context.change(context.headers());
        Optional<ApplicationChange> again = release.asNewVersion(request, owned).value();
        again.ifPresent(version -> sent.put(version.key(), release.submit(request, version)));
        return again.isPresent() ? Optional.empty() : refusal;
    }

    private SentChange send(ApplicationOperation operation) {
        ChangeContext request = context.change(context.headers());
        SentChange result = operation.submit(request, operation.change(request));
        sent.put(operation.application(), result);
        return result;
    }

    void forget(AppKey key) {
        sent.remove(key);
    }
}

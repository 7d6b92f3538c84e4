package io.qonnect.admission.change;

import io.qonnect.admission.application.OrphanDeletionFormat;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A change of one application, as a record of the topic {@code specs} asks for it.
 *
 * @param spec the new version as the user wrote it; null unless the kind is {@link Kind#Publish}
 */
public record ChangeRequest(Kind kind, AppKey key, @Nullable ApplicationSpec spec, ChangeHeaders headers) {
    /** The changes that a record can ask for. */
    public enum Kind {
        Publish,
        Delete,
        /** Deletes the application, and leaves its objects running. */
        Orphan,
        /** Keeps the application as it is, without its owner; see {@link OwnerRelease}. */
        Release
    }

    public ChangeRequest {
        if ((kind == Kind.Publish) != (spec != null)) {
            throw new IllegalArgumentException("a request has a spec exactly when it publishes");
        }
    }

    public static ChangeRequest publishing(Application application, ChangeHeaders headers) {
        return new ChangeRequest(Kind.Publish, application.key(), application.spec(), headers);
    }

    /**
     * Returns what the value of a record asks for, unless it is to be read as a document of an application or tenant.
     *
     * @param value null = a tombstone
     */
    public static Optional<Kind> kindWithoutDocument(@Nullable DocumentParseResult value) {
        if (value == null) {
            return Optional.of(Kind.Delete);
        }
        if (OrphanDeletionFormat.isOrphan(value)) {
            return Optional.of(Kind.Orphan);
        }
        return OwnerRelease.isRecord(value) ? Optional.of(Kind.Release) : Optional.empty();
    }

    public ChangeRequest withHeaders(ChangeHeaders others) {
        return new ChangeRequest(kind, key, spec, others);
    }
}

package io.qonnect.admission.tenant;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.List;

/**
 * The source of the versions that the topic {@code versions} keeps. Reading them may be slow, so the checks of a change
 * ask only when they would otherwise refuse it.
 */
@FunctionalInterface
public interface KeptVersions {
    KeptVersions NONE = application -> List.of();

    /**
     * Returns the kept versions of an application in any order, deletions included.
     *
     * @throws Unreadable when the versions cannot be read now
     */
    List<Wish> of(AppKey application);

    /** A failure to read the kept versions, which may pass. */
    final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Unreadable(Throwable cause) {
            super(cause);
        }
    }
}

package io.qonnect.kb.decision;

import io.qonnect.kb.name.AppKey;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tracks the records of the decision log that keep leads of releases without {@code spread} from leading
 * ({@link Decision.Kind#isSpread}). Not thread safe.
 */
public final class SpreadRecords {
    private final Set<AppKey> applications = new TreeSet<>();
    private long lastOffset = -1;

    /** The part of these records that also keeps releases without {@code overrides} from leading. */
    private final Set<AppKey> patched = new TreeSet<>();

    private long lastPatchedOffset = -1;

    /** Takes note of a record that has taken effect. */
    void accept(long offset, Decision effective) {
        AppKey application = effective.application();
        if (application == null) {
            return;
        }
        patched.remove(application);
        if (effective.kind().hasOverrides()) {
            patched.add(application);
            lastPatchedOffset = offset;
        }
        if (effective.kind().isSpread()) {
            lastOffset = offset;
        }
        if (effective.kind().isSpread() && !effective.isLast()) {
            applications.add(application);
        } else {
            applications.remove(application);
        }
    }

    /** Returns a live view of the applications whose current decision is such a record. */
    public Set<AppKey> applications() {
        return Collections.unmodifiableSet(applications);
    }

    /** Whether the current decision of an application also keeps releases without {@code overrides} from leading. */
    public boolean isPatched(AppKey application) {
        return patched.contains(application);
    }

    /** Returns the offset of the newest record with overrides or ordered hooks; -1 = none was read. */
    public long lastPatchedOffset() {
        return lastPatchedOffset;
    }

    /** Returns the offset of the newest of all these records; -1 = none was read. */
    public long lastOffset() {
        return lastOffset;
    }

    /** Returns the offset of the newest record that keeps some release from leading, although no application needs that any more; -1 = there is none. */
    public long lastNeedlessOffset() {
        if (applications.isEmpty()) {
            return lastOffset;
        }
        return patched.isEmpty() ? lastPatchedOffset : -1;
    }

    void copyFrom(SpreadRecords source, Predicate<AppKey> wanted) {
        source.applications.stream().filter(wanted).forEach(applications::add);
        lastOffset = source.lastOffset;
        source.patched.stream().filter(wanted).forEach(patched::add);
        lastPatchedOffset = source.lastPatchedOffset;
    }
}

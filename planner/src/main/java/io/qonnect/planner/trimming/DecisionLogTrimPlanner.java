package io.qonnect.planner.trimming;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans when and up to which offset {@code decisions} is trimmed. Once the log exceeds its limits, the planner picks an
 * old barrier (a marker record at which a reader can start). Applications whose newest record lies before that barrier
 * are refreshed (appended again), a few at a time. When all these applications are refreshed, the records before the
 * barrier may be deleted, and the rest of the log still produces the same state.
 *
 * <p>Every replica feeds the planner all effective records, but only the leader trims. An offset at which trimming is
 * safe stays safe under later leaders, because records are only appended.
 *
 * <p>A log that does not start with a barrier was truncated externally, for example by a wrong retention setting. Such
 * a log is trimmed at once, because a new reader cannot use the records before the first barrier. No I/O; not thread
 * safe.
 */
public final class DecisionLogTrimPlanner {
    /**
     * Number of applications that are refreshed in one batch. The next batch starts when all these refreshes are
     * effective.
     */
    static final int REFRESHES = 50;

    private static final long NONE = -1;

    private final TrimLimits limits;

    /** The possible trim points (barrier records): maps each one's offset to the log bytes before it. */
    private final TreeMap<Long, Long> barriers = new TreeMap<>();

    /** The inverse of {@link #barriers}, to find a trim point by size. */
    private final TreeMap<Long, Long> barriersByBytes = new TreeMap<>();

    private final Map<AppKey, NewestRecord> newest = new HashMap<>();
    private final TreeMap<Long, AppKey> byOffset = new TreeMap<>();
    private final Set<AppKey> refreshing = new LinkedHashSet<>();
    /** Offsets of the last records of deleted applications. */
    private final TreeSet<Long> deletions = new TreeSet<>();

    private long end;
    private long bytes;
    private long newestBytes;
    private long start = NONE;
    private long target = NONE;
    private long failed = NONE;
    private boolean trimRequested;
    private boolean barrierRequested;
    private boolean cut;

    private record NewestRecord(long offset, int bytes) {}

    public DecisionLogTrimPlanner(TrimLimits limits) {
        this.limits = limits;
    }

    /** Handles an effective record that was read from the log and has {@code size} bytes. */
    public void onDecisionRead(long offset, Decision effective, int size) {
        end = offset + 1;
        AppKey application = effective.application();
        if (application == null) {
            barriers.put(offset, bytes);
            barriersByBytes.put(bytes, offset);
            barrierRequested = false;
            bytes += size;
            return;
        }
        bytes += size;
        refreshing.remove(application);
        NewestRecord old = newest.remove(application);
        if (old != null) {
            byOffset.remove(old.offset);
            newestBytes -= old.bytes;
        }
        if (effective.isLast()) {
            deletions.add(offset);
            // a standby is not told about trims, and would otherwise collect offsets forever
            deletions.headSet(offset - limits.maxRecords(newest.size())).clear();
        } else {
            newest.put(application, new NewestRecord(offset, size));
            byOffset.put(offset, application);
            newestBytes += size;
        }
    }

    /** Starts a term. The start offset is requested again, because other leaders may have trimmed the log. */
    public void termStarts() {
        start = NONE;
        target = NONE;
        barrierRequested = false;
        refreshing.clear();
    }

    /** Handles the start offset of the log. Returns whether the planned trim is complete. */
    public boolean onStartOffset(long offset) {
        start = Math.max(start, offset);
        barriers.headMap(start).clear();
        deletions.headSet(start).clear();
        barriersByBytes.values().removeIf(barrier -> barrier < start);
        // The lead trims only at barriers, so a log that starts at another record was truncated externally. If the
        // first record has not been read yet, its kind is unknown, and a later call repeats this check.
        cut = start > 0 && start < end && !barriers.containsKey(start);
        boolean reached = target != NONE && start >= target;
        if (reached) {
            target = NONE;
        }
        return reached && trimRequested && !cut;
    }

    /** Whether the log was truncated externally, for example by retention, and has not been trimmed since. */
    public boolean isTruncated() {
        return cut;
    }

    /** Handles a failed trim, which is retried with a later barrier. Returns whether a trim was in progress. */
    public boolean failed() {
        boolean requested = target != NONE && trimRequested;
        if (requested) {
            failed = target;
            target = NONE;
        }
        return requested;
    }

    /**
     * Whether a barrier (a marker record at which the log can be trimmed) should be appended because the log has grown
     * considerably since the last barrier. After returning true, this method returns false until a barrier becomes
     * effective.
     */
    public boolean barrierDue() {
        Map.Entry<Long, Long> last = barriers.lastEntry();
        boolean due = last == null ? cut : isFarFrom(last.getKey(), last.getValue());
        if (barrierRequested || !due) {
            return false;
        }
        barrierRequested = true;
        return true;
    }

    /**
     * Whether the log has grown by a quarter of its limits since a barrier. Adaptive limits count at their
     * lowest, because a later trim can only use the barriers that exist by then.
     */
    private boolean isFarFrom(long barrierOffset, long bytesBeforeBarrier) {
        long recordLimit = limits.adaptive() ? limits.shrunk().records() : maxRecords();
        long byteLimit = limits.adaptive() ? limits.shrunk().bytes() : maxBytes();
        return end - barrierOffset > recordLimit / 4 || bytes - bytesBeforeBarrier > byteLimit / 4;
    }

    /** Returns the applications whose newest decision must be appended again now, oldest first. */
    public List<AppKey> toRefresh() {
        pickTarget();
        if (target == NONE || !refreshing.isEmpty()) {
            return List.of();
        }
        byOffset.headMap(target).values().stream().limit(REFRESHES).forEach(refreshing::add);
        return List.copyOf(refreshing);
    }

    /** Returns the offset before which all records may be deleted now. The offset is returned only once per trim. */
    public OptionalLong takeTrimOffset() {
        if (target == NONE || trimRequested || !byOffset.headMap(target).isEmpty()) {
            return OptionalLong.empty();
        }
        trimRequested = true;
        return OptionalLong.of(target);
    }

    private void pickTarget() {
        boolean small = end - start <= maxRecords() && bytes - bytesBefore(start) <= maxBytes();
        if (target != NONE || start == NONE || (small && !cut)) {
            return;
        }
        long barrier = cut ? last() : halfwayBarrier();
        if (barrier > Math.max(start, failed)) {
            target = barrier;
            trimRequested = false;
        }
    }

    private long last() {
        return barriers.isEmpty() ? NONE : barriers.lastKey();
    }

    /**
     * Returns the newest trim point (barrier record) at which a trim keeps at least half of the allowed records or
     * bytes.
     */
    private long halfwayBarrier() {
        Long byRecords = barriers.floorKey(end - maxRecords() / 2);
        Map.Entry<Long, Long> byBytes = barriersByBytes.floorEntry(bytes - maxBytes() / 2);
        return Math.max(byRecords == null ? NONE : byRecords, byBytes == null ? NONE : byBytes.getValue());
    }

    /**
     * Returns the number of bytes before the first barrier at or after an offset. This suffices for the start offset,
     * because a trimmed log starts with a barrier.
     */
    private long bytesBefore(long offset) {
        Map.Entry<Long, Long> first = barriers.ceilingEntry(offset);
        return first == null ? 0 : first.getValue();
    }

    private long maxRecords() {
        return currentLimits().maxRecords(newest.size());
    }

    private long maxBytes() {
        return currentLimits().maxBytes(newestBytes);
    }

    private TrimLimits currentLimits() {
        return limits.adaptedTo(newest.size(), deletions.size());
    }
}

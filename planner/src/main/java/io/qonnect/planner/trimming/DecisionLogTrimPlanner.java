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
 * Plans the deletion of old records from the {@code decisions} topic. The log may only be cut at a barrier, a marker
 * record at which a reader can start. Once the log exceeds its {@link TrimLimits}, a trim takes three steps:
 *
 * <ol>
 *   <li>Pick a barrier as the new start of the log.
 *   <li>Append every application's newest decision again if it lies before that barrier, a few at a time.
 *   <li>Delete the records before the barrier. The rest of the log still produces the same state.
 * </ol>
 *
 * <p>Every replica feeds the planner all valid records, but only the leader trims. An offset at which trimming is safe
 * stays safe under later leaders, because records are only appended.
 *
 * <p>A log that does not start with a barrier was truncated by something else, such as a wrong retention setting. Such
 * a log is trimmed at once, because a new reader cannot use the records before the first barrier. No I/O; not thread
 * safe.
 */
public final class DecisionLogTrimPlanner {
    /**
     * Maximum number of decisions that are appended again in one batch, to save them from a trim. The next batch starts
     * when all of them have been read back.
     */
    static final int REFRESHES = 50;

    private static final long NONE = -1;

    private final TrimLimits limits;

    /** Maps each offset at which the log may be cut to the total size of the records read before it, in bytes. */
    private final TreeMap<Long, Long> barriers = new TreeMap<>();

    /** The inverse of {@link #barriers}, to find a trim point by size. */
    private final TreeMap<Long, Long> barriersByBytes = new TreeMap<>();

    private final Map<AppKey, NewestRecord> newest = new HashMap<>();
    private final TreeMap<Long, AppKey> byOffset = new TreeMap<>();
    private final Set<AppKey> refreshing = new LinkedHashSet<>();
    /** The offset of each deleted application's final record. Many deletions lower adaptive {@link TrimLimits}. */
    private final TreeSet<Long> deletions = new TreeSet<>();

    private long end;
    private long bytes;
    private long newestBytes;
    private long start = NONE;
    private long target = NONE;
    private long failed = NONE;
    private long unwanted = NONE;
    private boolean trimRequested;
    private boolean barrierRequested;
    private boolean cut;
    private boolean forUnwanted;

    private record NewestRecord(long offset, int bytes) {}

    public DecisionLogTrimPlanner(TrimLimits limits) {
        this.limits = limits;
    }

    /**
     * Adds a record of {@code size} bytes to the log's size. Remembers its offset either as a point at which the log
     * may be cut, or as an application's newest decision, which a trim must preserve.
     */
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

    /**
     * Asks that the records up to an offset are deleted although the log is within its limits. Replaces the previous
     * request.
     *
     * @param offset -1 = no record must go
     */
    public void dropThrough(long offset) {
        unwanted = offset;
    }

    /** Whether the log is known to hold a record that {@link #dropThrough} named. */
    public boolean hasUnwanted() {
        return start != NONE && unwanted >= start;
    }

    /** Whether a trim is under way that was begun for {@link #dropThrough}, and so cuts close to the end of the log. */
    public boolean isDroppingUnwanted() {
        return target != NONE && forUnwanted;
    }

    /**
     * Forgets the planned trim and the log's start offset when this replica is elected, because another leader may have
     * trimmed the log meanwhile.
     */
    public void startTerm() {
        start = NONE;
        target = NONE;
        barrierRequested = false;
        refreshing.clear();
    }

    /**
     * Stores the log's start offset as reported by Kafka, and forgets the records before it. Returns whether the offset
     * confirms that the requested trim is complete.
     */
    public boolean onStartOffset(long offset) {
        start = Math.max(start, offset);
        barriers.headMap(start).clear();
        deletions.headSet(start).clear();
        barriersByBytes.values().removeIf(barrier -> barrier < start);
        // The lead cuts the log only at its marker records (barriers). If the log starts at another record, something
        // else truncated it, such as retention. If the first record is still unread, a later call repeats this check.
        cut = start > 0 && start < end && !barriers.containsKey(start);
        boolean reached = target != NONE && start >= target;
        if (reached) {
            target = NONE;
        }
        return reached && trimRequested && !cut;
    }

    /** Whether something other than a lead, such as topic retention, cut the log at its current start offset. */
    public boolean isTruncated() {
        return cut;
    }

    /** Abandons a trim that failed. The next attempt uses a higher offset. Returns whether a trim was in progress. */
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
     * considerably since the last barrier, or because unwanted records follow that barrier. After returning true, this method returns false until a barrier becomes
     * effective.
     */
    public boolean barrierDue() {
        Map.Entry<Long, Long> last = barriers.lastEntry();
        boolean due = (last == null ? cut : isFarFrom(last.getKey(), last.getValue()))
                || (hasUnwanted() && last() < unwanted);
        if (barrierRequested || !due) {
            return false;
        }
        barrierRequested = true;
        return true;
    }

    /**
     * Whether the log has grown by more than a quarter of its record or byte limit since the last point at which it may
     * be cut. Limits that can shrink count with their lowest values. The log can be cut only at a barrier, so the
     * barriers must already be close enough together when the limits shrink.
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
        Long afterUnwanted = hasUnwanted() ? barriers.higherKey(Math.max(unwanted, failed)) : null;
        if (target != NONE || start == NONE || (small && !cut && afterUnwanted == null)) {
            return;
        }
        long barrier = cut ? last() : afterUnwanted != null ? afterUnwanted : halfwayBarrier();
        if (barrier > Math.max(start, failed)) {
            target = barrier;
            forUnwanted = !cut && afterUnwanted != null;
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
     * Returns the total size of the records read before an offset. Sizes are known only at the points where the log may
     * be cut, so the offset is rounded up to the next such point. A trimmed log starts exactly at one.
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

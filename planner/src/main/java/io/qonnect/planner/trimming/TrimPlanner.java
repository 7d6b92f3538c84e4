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

/**
 * Plans when and up to where {@code decisions} is trimmed. Once the log exceeds its limits, the planner picks an old
 * barrier and has the applications refreshed whose newest record lies before it, a few at a time. When none is left,
 * the records before the barrier may be deleted, and the rest of the log still produces the same state. Every replica
 * feeds the planner all effective records; only the leader trims. A permitted offset stays valid under later leaders,
 * because new records are only appended. A log that does not start with a barrier was cut by something else, such as a
 * wrong retention setting. A new reader could not use the rest of that term, so such a log is trimmed at once. No I/O;
 * not thread safe.
 */
public final class TrimPlanner {
    /** Number of applications that are refreshed at once. The next ones follow when all of them are effective. */
    static final int REFRESHES = 50;

    private static final long NONE = -1;

    private final TrimLimits limits;

    /** Barriers by offset, with the number of bytes before each. */
    private final TreeMap<Long, Long> barriers = new TreeMap<>();

    /** Barriers by the number of bytes before them. */
    private final TreeMap<Long, Long> barriersByBytes = new TreeMap<>();

    private final Map<AppKey, Newest> newest = new HashMap<>();
    private final TreeMap<Long, AppKey> byOffset = new TreeMap<>();
    private final Set<AppKey> refreshing = new LinkedHashSet<>();
    private long end;
    private long bytes;
    private long newestBytes;
    private long start = NONE;
    private long target = NONE;
    private long failed = NONE;
    private boolean targetFree;
    private boolean barrierAsked;
    private boolean cut;

    private record Newest(long offset, int bytes) {}

    public TrimPlanner(TrimLimits limits) {
        this.limits = limits;
    }

    /** Handles an effective record of that size. */
    public void folded(long offset, Decision effective, int size) {
        end = offset + 1;
        AppKey application = effective.application();
        if (application == null) {
            barriers.put(offset, bytes);
            barriersByBytes.put(bytes, offset);
            barrierAsked = false;
            bytes += size;
            return;
        }
        bytes += size;
        refreshing.remove(application);
        Newest old = newest.remove(application);
        if (old != null) {
            byOffset.remove(old.offset);
            newestBytes -= old.bytes;
        }
        if (!effective.isLast()) {
            newest.put(application, new Newest(offset, size));
            byOffset.put(offset, application);
            newestBytes += size;
        }
    }

    /** Starts a term. The start offset is requested again, because other leaders may have trimmed the log. */
    public void termStarts() {
        start = NONE;
        target = NONE;
        barrierAsked = false;
        refreshing.clear();
    }

    /** Handles the start offset of the log. Returns whether the planned trim is complete. */
    public boolean begins(long offset) {
        start = Math.max(start, offset);
        barriers.headMap(start).clear();
        barriersByBytes.values().removeIf(barrier -> barrier < start);
        // a record that is not read yet may be a barrier; the offset is requested again
        cut = start > 0 && start < end && !barriers.containsKey(start);
        boolean reached = target != NONE && start >= target;
        if (reached) {
            target = NONE;
        }
        return reached && targetFree && !cut;
    }

    /** Whether the log was cut by something else and not trimmed since. */
    public boolean isCut() {
        return cut;
    }

    /** Handles a failed trim, which is retried with a later barrier. Returns whether a trim was in progress. */
    public boolean failed() {
        boolean asked = target != NONE && targetFree;
        if (asked) {
            failed = target;
            target = NONE;
        }
        return asked;
    }

    /** Whether to append a barrier because the last one is far back. Returns true once until a barrier is effective. */
    public boolean barrierDue() {
        Map.Entry<Long, Long> last = barriers.lastEntry();
        boolean due =
                last == null ? cut : end - last.getKey() > most() / 4 || bytes - last.getValue() > mostBytes() / 4;
        if (barrierAsked || !due) {
            return false;
        }
        barrierAsked = true;
        return true;
    }

    /** Returns the applications whose newest decision must be appended again now, oldest first. */
    public List<AppKey> toRefresh() {
        pick();
        if (target == NONE || !refreshing.isEmpty()) {
            return List.of();
        }
        byOffset.headMap(target).values().stream().limit(REFRESHES).forEach(refreshing::add);
        return List.copyOf(refreshing);
    }

    /** Returns, once per trim, the offset before which all records may be deleted now. */
    public OptionalLong free() {
        if (target == NONE || targetFree || !byOffset.headMap(target).isEmpty()) {
            return OptionalLong.empty();
        }
        targetFree = true;
        return OptionalLong.of(target);
    }

    private void pick() {
        boolean small = end - start <= most() && bytes - bytesBefore(start) <= mostBytes();
        if (target != NONE || start == NONE || (small && !cut)) {
            return;
        }
        long barrier = cut ? last() : half();
        if (barrier > Math.max(start, failed)) {
            target = barrier;
            targetFree = false;
        }
    }

    private long last() {
        return barriers.isEmpty() ? NONE : barriers.lastKey();
    }

    /** Returns the newest barrier that keeps half of the allowed records or bytes. */
    private long half() {
        Long byRecords = barriers.floorKey(end - most() / 2);
        Map.Entry<Long, Long> byBytes = barriersByBytes.floorEntry(bytes - mostBytes() / 2);
        return Math.max(byRecords == null ? NONE : byRecords, byBytes == null ? NONE : byBytes.getValue());
    }

    /** Returns the number of bytes before an offset. The log starts with a barrier unless it was never trimmed. */
    private long bytesBefore(long offset) {
        Map.Entry<Long, Long> first = barriers.ceilingEntry(offset);
        return first == null ? 0 : first.getValue();
    }

    private long most() {
        return limits.most(newest.size());
    }

    private long mostBytes() {
        return limits.mostBytes(newestBytes);
    }
}

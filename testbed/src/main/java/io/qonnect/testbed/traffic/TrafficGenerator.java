package io.qonnect.testbed.traffic;

import io.qonnect.testbed.TestbedException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Simulates users who request a page at a steady rate, whether or not the server responds. Each request resolves the
 * host name and tries the addresses in order, as most programs do. A request fails if its status is not 200 or if no
 * response arrives within 15 s.
 */
public final class TrafficGenerator implements AutoCloseable {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final RequestedPage page;
    private final long everyNanos;
    private final Queue<RequestResult> answers = new ConcurrentLinkedQueue<>();
    private final Set<Long> underWay = ConcurrentHashMap.newKeySet();
    private final ExecutorService users = Executors.newCachedThreadPool(TrafficGenerator::daemon);
    private final StallMeter stalls = StallMeter.start();
    private Consumer<RequestResult> failureListener = failed -> {};
    private volatile boolean ended;
    private long since = System.nanoTime();

    private TrafficGenerator(RequestedPage page, int perSecond) {
        this.page = page;
        this.everyNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
    }

    /**
     * Starts sending requests.
     *
     * @param dns address of a DNS server that knows the host
     * @param host for example {@code productpage.bookinfo.svc.clusterset.local}
     * @param path for example {@code /productpage}
     */
    public static TrafficGenerator start(String dns, String host, int port, String path, int perSecond) {
        return start(new RequestedPage(new DnsLookup(dns), host, port, path), perSecond);
    }

    /** Starts sending requests for a host to one address, without DNS. */
    public static TrafficGenerator at(String address, String host, int port, String path, int perSecond) {
        return start(new RequestedPage(name -> List.of(address), host, port, path), perSecond);
    }

    /** Starts sending requests from users who cache each DNS answer for the given time-to-live. */
    public static TrafficGenerator withDnsCache(
            String dns, Duration timeToLive, String host, int port, String path, int perSecond) {
        HostResolver names = new CachingHostResolver(new DnsLookup(dns), timeToLive, System::nanoTime);
        return start(new RequestedPage(names, host, port, path), perSecond);
    }

    static TrafficGenerator start(RequestedPage page, int perSecond) {
        TrafficGenerator traffic = new TrafficGenerator(page, perSecond);
        daemon(traffic::sendRequests).start();
        return traffic;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "traffic");
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Sends each request at its scheduled time, even while earlier requests still wait for a response. Response times
     * are measured from the scheduled time.
     */
    private void sendRequests() {
        long next = System.nanoTime();
        while (!ended) {
            long due = next;
            long wait = due - System.nanoTime();
            if (wait > 0) {
                LockSupport.parkNanos(wait);
            } else {
                underWay.add(due);
                users.execute(() -> sendRequests(due));
                next += everyNanos;
            }
        }
        users.shutdown();
    }

    private void sendRequests(long due) {
        try {
            long late = System.nanoTime() - due;
            long waitedBefore = StallMeter.threadWaitNanos();
            RequestFailure failure = page.failure(due);
            long ownStall = late + StallMeter.threadWaitNanos() - waitedBefore;
            long end = System.nanoTime();
            long stalled = Math.max(ownStall, stalls.between(due, end).toNanos());
            RequestResult result = new RequestResult(due, end - due, failure, Duration.ofNanos(stalled));
            synchronized (answers) {
                answers.add(result);
                if (failure != null) {
                    failureListener.accept(result);
                }
            }
        } finally {
            underWay.remove(due);
        }
    }

    /** Passes the failures so far to a listener, and then each further one as it happens. The listener must not block. */
    public void onFailure(Consumer<RequestResult> listener) {
        synchronized (answers) {
            failureListener = listener;
            answers.stream().filter(answer -> !answer.isGood()).forEach(listener);
        }
    }

    /**
     * Returns a summary of the requests since the last call of this method or of {@link #awaitAnswer}. Waits for
     * requests in flight.
     */
    public synchronized TrafficSummary takeSummary() {
        long from = since;
        since = System.nanoTime();
        return between(from, since);
    }

    /** Returns a summary of the requests that were due in a time span, given as {@link System#nanoTime()}. */
    public TrafficSummary between(long from, long to) {
        while (underWay.stream().anyMatch(due -> due - to < 0)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        List<RequestResult> all = answers.stream()
                .filter(answer -> answer.at() - from >= 0 && answer.at() - to < 0)
                .toList();
        return TrafficSummary.of(all, from, to);
    }

    /**
     * Waits until a new request gets status 200; throws on timeout. The next {@link #takeSummary} counts only the
     * requests after this wait, which leaves out failures while the application was starting.
     */
    public synchronized void awaitAnswer(Duration atMost) {
        long startNanos = System.nanoTime();
        while (answers.stream().noneMatch(answer -> answer.at() - startNanos >= 0 && answer.isGood())) {
            if (System.nanoTime() - startNanos > atMost.toNanos()) {
                throw new TestbedException(page.host() + " gave no good answer within " + atMost.toSeconds() + " s; "
                        + answers.stream()
                                .reduce((older, newer) -> newer)
                                .map(RequestResult::text)
                                .orElse("no request was sent"));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        since = System.nanoTime();
    }

    /** Waits until all requests of the last 3 s succeeded, or until the timeout. */
    public void awaitNoFailures(Duration atMost) {
        long startNanos = System.nanoTime();
        long now = startNanos;
        while (now - startNanos < CALM_NANOS
                || !between(now - CALM_NANOS, now).failed().isEmpty()) {
            if (now - startNanos > atMost.toNanos()) {
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
            now = System.nanoTime();
        }
    }

    @Override
    public void close() {
        ended = true;
        stalls.close();
    }
}

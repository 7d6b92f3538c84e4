package io.qonnect.routes.camel;

import io.qonnect.routes.etcd.LeaseListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.camel.support.cluster.AbstractCamelClusterService;
import org.jspecify.annotations.Nullable;

/**
 * Makes the leader's lease available to Camel: routes can ask whether this replica leads, and can listen for changes.
 * The replica leads for as long as the lease allows it to act. {@link #leads} reflects a change before the listeners
 * are called. Listeners run on a separate thread.
 */
public final class EtcdClusterService extends AbstractCamelClusterService<EtcdClusterView> implements LeaseListener {
    private final String name;
    private final List<EtcdClusterView> views = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "leadership"));
    private volatile boolean holdsLease;
    private long epoch;
    private volatile long mayActUntil = System.nanoTime();

    // accessed only by the leadership thread
    private boolean announced;
    private @Nullable ScheduledFuture<?> expiry;

    /**
     * Creates the service.
     *
     * @param name name of this replica
     */
    public EtcdClusterService(String name) {
        super("qonnect-etcd");
        this.name = name;
    }

    @Override
    protected EtcdClusterView createView(String namespace) {
        EtcdClusterView view = new EtcdClusterView(this, namespace, name);
        views.add(view);
        return view;
    }

    /** Whether this replica may act as the leader now. */
    public boolean leads() {
        return holdsLease && System.nanoTime() - mayActUntil < 0;
    }

    /** Waits until this replica holds the lease, but at most for {@code millis} milliseconds. */
    synchronized void awaitLease(long millis) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (long left = millis;
                !holdsLease && left > 0;
                left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime())) {
            wait(left);
        }
    }

    @Override
    public synchronized void granted(long epoch, long mayActUntilNanos) {
        this.epoch = epoch;
        mayActUntil = mayActUntilNanos;
        holdsLease = true;
        notifyAll();
        announce();
    }

    @Override
    public void renewed(long mayActUntilNanos) {
        mayActUntil = mayActUntilNanos;
        announce();
    }

    @Override
    public void lost(String why) {
        holdsLease = false;
        announce();
    }

    /**
     * Tells the Camel routes that this replica no longer leads, after the main loop has given up the leadership.
     *
     * @param ofEpoch the leader epoch that has ended. The call is ignored if this replica has since been elected again
     */
    public synchronized void termEnded(long ofEpoch) {
        if (ofEpoch == epoch) {
            lost("the term is over");
        }
    }

    private void announce() {
        if (!thread.isShutdown()) {
            thread.execute(this::notifyViews);
        }
    }

    private void notifyViews() {
        boolean now = leads();
        if (now) {
            if (expiry != null) {
                expiry.cancel(false);
            }
            expiry = thread.schedule(this::notifyViews, mayActUntil - System.nanoTime() + 1, TimeUnit.NANOSECONDS);
        }
        if (now != announced) {
            announced = now;
            views.forEach(EtcdClusterView::announce);
        }
    }

    @Override
    protected void doStop() throws Exception {
        thread.shutdownNow();
        super.doStop();
    }
}

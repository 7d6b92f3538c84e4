package io.qonnect.telemetry;

import java.util.function.BooleanSupplier;

/** The answers of a process at {@code /livez} and {@code /readyz}. A process that starts is live and not ready. */
public final class Health {
    private volatile BooleanSupplier live = () -> true;
    private volatile BooleanSupplier ready = () -> false;

    /**
     * Sets the checks, which are called from another thread and must not block.
     *
     * @param live false when only a restart helps. The absence of Kafka, etcd or an API server is no such case
     * @param ready whether the process does its work
     */
    public void follow(BooleanSupplier live, BooleanSupplier ready) {
        this.live = live;
        this.ready = ready;
    }

    boolean isLive() {
        return live.getAsBoolean();
    }

    boolean isReady() {
        return ready.getAsBoolean();
    }
}

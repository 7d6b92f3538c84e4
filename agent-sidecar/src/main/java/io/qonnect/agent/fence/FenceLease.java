package io.qonnect.agent.fence;

/**
 * Content of the agent's Lease, from which the watchdog learns that the agent still reaches Kafka. Renewals of the
 * Lease are numbered and called beats. Between two beats, the agent must send a heartbeat and receive Kafka's
 * acknowledgement. Beat 0 needs no heartbeat.
 *
 * <p>For example, if the watchdog reads beat 4 at 12:00:00 and later reads beat 6, Kafka has acknowledged a heartbeat
 * that was sent after 12:00:00. This conclusion does not depend on the agent's clock.
 *
 * @param incarnation random id of the agent's process
 * @param beat number of the renewal, starting at 0
 */
public record FenceLease(String incarnation, long beat) {
    /**
     * Returns a text that identifies this renewal, such as {@code 3f2a/17}. The watchdog logs it and writes it to the
     * workloads that it stops.
     */
    public String text() {
        return incarnation + "/" + beat;
    }
}

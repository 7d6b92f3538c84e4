package io.qonnect.routes.etcd;

/** Receives changes of the lease, in order, on the lease's thread. Must not block. */
public interface LeaseListener {
    /**
     * Called when this replica has won the leader election.
     *
     * @param epoch the leader epoch, which grows with every election. It is the create revision of the leader key plus
     *     a base value that is stored in etcd
     * @param mayActUntilNanos the {@link System#nanoTime} until which this replica may act as the leader without
     *     renewing the lease
     */
    void granted(long epoch, long mayActUntilNanos);

    /**
     * Called when the lease was renewed. This replica may act as the leader until {@code mayActUntilNanos}, even if it
     * had paused because the previous deadline had passed.
     */
    void renewed(long mayActUntilNanos);

    /**
     * The lease or the leader key is lost, which ends the leadership term. Not called after {@link EtcdLease#giveUp}.
     */
    void lost(String why);
}

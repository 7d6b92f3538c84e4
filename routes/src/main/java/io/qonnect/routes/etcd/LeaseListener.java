package io.qonnect.routes.etcd;

/** Receives changes of the lease, in order, on the lease's thread. Must not block. */
public interface LeaseListener {
    /**
     * Called when this replica has won the leader election.
     *
     * @param epoch create revision of the leader key, plus the base epoch that is stored in etcd
     * @param mayActUntilNanos monotonic time at which the leadership term pauses unless the lease is renewed
     */
    void granted(long epoch, long mayActUntilNanos);

    /** The lease was renewed. A paused leadership term resumes. */
    void renewed(long mayActUntilNanos);

    /**
     * The lease or the leader key is lost, which ends the leadership term. Not called after {@link EtcdLease#giveUp}.
     */
    void lost(String why);
}

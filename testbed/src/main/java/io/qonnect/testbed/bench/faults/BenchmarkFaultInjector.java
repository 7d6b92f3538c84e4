package io.qonnect.testbed.bench.faults;

import java.util.List;

/** Faults that a measurement can inject into a federation, and their repair. */
public interface BenchmarkFaultInjector {
    /** Kills all processes of a cluster, its agent included, as a power cut would. */
    void killCluster(String name);

    /** Restarts all processes of a cluster on the stored data; returns when its API answers and its agent is ready. */
    void restartCluster(String name);

    /** Kills all processes of a cluster except its agent. */
    void killMember(String name);

    /** Restarts the processes that {@link #killMember} killed; returns when the API server answers. */
    void restartMember(String name);

    /** Kills a process (SIGKILL), for example {@code broker}, {@code etcd}, {@code lead-1} or {@code streams-1}. */
    void kill(String part);

    /** Sends SIGTERM to a process; returns when it has ended. */
    void stop(String part);

    /** Restarts a process; returns when it is ready. */
    void restart(String part);

    /** Returns the names of the Streams instances. */
    List<String> streams();
}

package io.qonnect.testbed.kubernetes;

import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;

/** One member cluster of the testbed, real or simulated. All methods may be called from any thread. */
public interface MemberCluster extends AutoCloseable {
    String name();

    /** Returns the administrator's kubeconfig, for people and tests. */
    Path kubeconfig();

    /**
     * Returns the kubeconfig of the cluster's agent. The agent has its own user so that audit logs can tell its writes
     * apart.
     */
    Path agentKubeconfig();

    /** Returns the URL of the API server, for example {@code https://127.0.0.1:20443}. */
    String apiUrl();

    /** Returns the administrator's bearer token. */
    String token();

    /** Returns a view of the cluster's objects, read from its API server. */
    ClusterApiClient view();

    /** Returns the processes that belong to this cluster alone; empty if several clusters share one process. */
    List<ChildProcess> processes();

    /** Returns whether all processes of the cluster run. */
    boolean alive();

    /** Kills all processes of the cluster at once, as a power cut would. Stored data is kept. */
    void kill();

    /** Restarts the cluster's stopped processes with their stored data; returns when the API server answers. */
    void restart();

    /** Suspends the API server: connections stay open, but requests get no answer. */
    void pauseApi();

    /** Resumes a suspended API server. */
    void resumeApi();

    /** Creates or updates the cluster's node: its labels and capacity. */
    void setNode(NodeSpec node);

    /** Ends all processes of the cluster and releases its resources. */
    @Override
    void close();
}

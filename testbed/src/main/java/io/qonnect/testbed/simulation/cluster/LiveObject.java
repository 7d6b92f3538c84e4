package io.qonnect.testbed.simulation.cluster;

/** An object as the API server has it. */
public final class LiveObject {
    /** Generation of the command that wrote the object last. */
    public long generation;

    /**
     * Whether the pods of the object's workload have ever been available. A PersistentVolumeClaim with this flag
     * holds data.
     */
    public boolean used;

    /** Whether users rely on the object, because the object was in use while its copy was Serving. */
    public boolean reliedOn;
}

package io.qonnect.cli.command;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.client.RequestFailed;
import picocli.CommandLine.Command;

/**
 * Base class of the commands that the module {@code testbed} implements. The subclasses in this module are placeholders
 * that hold only the name and description for the help. The testbed extends the placeholders, and {@code ServiceLoader}
 * finds its implementations.
 */
public abstract class TestbedCommand extends BaseCommand {
    @Override
    public Integer call() throws Exception {
        throw RequestFailed.notAccepted(
                "\"" + spec.name() + "\" is not on the class path; the launcher (./qonnect) starts it.");
    }

    @Command(
            name = "demo",
            description = {
                "Runs a tour on the clusters of the paper: Bookinfo is placed by energy, cost, then performance; a cluster is killed and "
                        + "returns; the lead is killed; the sun rises over a cluster, and the carbon per hour "
                        + "falls. Exit code 0 only if the clusters' API servers confirm every step."
            })
    public static class Demo extends TestbedCommand {}

    @Command(
            name = "up",
            description = {
                "Starts a federation on this machine and leaves it running: Kafka, etcd, leads, Streams, member clusters and"
                        + " their agents. Processes that die are restarted. Other commands then need no flags."
            })
    public static class Up extends TestbedCommand {}

    @Command(
            name = "down",
            description = "Ends the federation that `up` left running, with all its processes and data.")
    public static class Down extends TestbedCommand {}

    @Command(
            name = "bench",
            description = "Runs end-to-end measurements, and reports the machine's load and baseline latencies.")
    public static class Bench extends TestbedCommand {}

    @Command(
            name = "simulate",
            description = {
                "Runs whole federations in simulated time, deterministically: leads that are paused and killed, clusters that are"
                        + " cut off, records that come late, twice or never. Everything random comes from the seed. The"
                        + " invariants of the design are checked after every event; once the faults are over, all must"
                        + " converge. Exit code 1: an invariant does not hold; the output says how to replay it."
            })
    public static class Simulate extends TestbedCommand {}

    @Command(
            name = "soak",
            description = {
                "Starts a federation, publishes, changes and deletes applications at a steady rate, and meanwhile kills and pauses"
                        + " its processes at random. Then it repairs everything, waits until all has converged, and checks the"
                        + " recorded history: what publishers were told, what the topics say, what the agents did. Exit code 1: a"
                        + " promise was not kept, or it did not converge."
            })
    public static class Soak extends TestbedCommand {}
}

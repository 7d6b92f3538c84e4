package io.qonnect.cli.command;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.client.RequestFailed;
import picocli.CommandLine.Command;

/**
 * Base class of the commands that the module {@code testbed} implements. The subclasses in this module are placeholders
 * that hold only the name, header and description for the help. The testbed extends the placeholders, and {@code ServiceLoader}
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
            header = "Watch a guided tour on clusters that run on this machine",
            description = {
                "Runs a guided tour on example clusters on this machine. The sample application Bookinfo is"
                        + " placed by energy, then by cost, then by performance. A cluster is killed and returns. The"
                        + " lead, which is the process that decides where components run, is killed too. Finally the sun rises"
                        + " over a cluster, and the carbon per hour falls.",
                "The exit code is 0 only if the clusters' API servers confirm every step."
            })
    public static class Demo extends TestbedCommand {}

    @Command(
            name = "up",
            header = "Start QONNECT and test clusters on this machine",
            description = {
                "Starts a federation on this machine and leaves it running. A federation is one QONNECT"
                        + " installation with its member clusters: Kafka, etcd, the leads that decide placements, the"
                        + " Streams processes that validate and score, and an agent for each cluster.",
                "Processes that die are restarted. Other commands then need no connection options."
            })
    public static class Up extends TestbedCommand {}

    @Command(
            name = "down",
            header = "Stop what `up` started, and delete its data",
            description = "Ends the federation that `up` left running, with all its processes and data.")
    public static class Down extends TestbedCommand {}

    @Command(
            name = "bench",
            header = "Measure latency, throughput and recovery",
            description = "Runs end-to-end measurements, and reports the machine's load and baseline latencies.")
    public static class Bench extends TestbedCommand {}

    @Command(
            name = "simulate",
            header = "Test the placement rules under simulated faults",
            description = {
                "Runs whole federations in simulated time, deterministically: leads that are paused and killed, clusters that are"
                        + " cut off, records that come late, twice or never. Everything random comes from the seed. The"
                        + " invariants of the design are checked after every event; once the faults are over, all must"
                        + " converge. Exit code 1: an invariant does not hold; the output says how to replay it."
            })
    public static class Simulate extends TestbedCommand {}

    @Command(
            name = "soak",
            header = "Test a local installation under load and random kills",
            description = {
                "Starts a federation, publishes, changes and deletes applications at a steady rate, and meanwhile kills and pauses"
                        + " its processes at random. Then it repairs everything, waits until all has converged, and checks the"
                        + " recorded history: what publishers were told, what the topics say, what the agents did. Exit code 1: a"
                        + " promise was not kept, or it did not converge."
            })
    public static class Soak extends TestbedCommand {}
}

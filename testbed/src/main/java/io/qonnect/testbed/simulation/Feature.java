package io.qonnect.testbed.simulation;

/**
 * Behaviour of applications that only some runs have. A run's features are part of its {@link SimulationOptions}, so a
 * stored run does not change when a feature is added.
 */
public enum Feature {
    /** Applications have Jobs that no CronJob starts: alone in a component, or beside a workload. */
    Jobs,
    /** Pods use claims that their component does not list. */
    ClaimsInUse,
    /** New versions rename configuration and workloads. */
    Renames,
    /** Services get an address for users, which may take a while. */
    Addresses,
    /** Operators pause applications, and change fields that a move would reset. */
    Holds,
    /** Components run in several clusters, and get their versions in waves. Only the scenario {@code spread} has it. */
    Spread
}

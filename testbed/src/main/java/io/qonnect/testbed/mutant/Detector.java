package io.qonnect.testbed.mutant;

/** The simulations that can look for a planted bug. */
public enum Detector {
    faults("io.qonnect.testbed.simulation.federation.SimulationSeeds"),
    spread("io.qonnect.testbed.simulation.federation.SpreadSeeds"),
    load("io.qonnect.testbed.simulation.load.LoadSeeds"),
    reports("io.qonnect.testbed.simulation.reports.FalseReportSeeds"),
    fit("io.qonnect.testbed.simulation.fit.FitSeeds"),
    jobs("io.qonnect.testbed.simulation.jobs.JobSeeds"),
    data("io.qonnect.testbed.simulation.data.DataSeeds");

    private final String runner;

    Detector(String runner) {
        this.runner = runner;
    }

    /** Returns the class name of the simulation's {@link SeedRunner}. */
    String runner() {
        return runner;
    }
}

package io.qonnect.qos.cloud;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The power figures of one family of instance types.
 *
 * @param idleWatts of one vCPU
 * @param fullWatts of one vCPU
 * @param memoryWatts of one GiB
 * @param gpuWatts of one GPU; null = the family has no known GPU
 * @param gibibytesPerCpu the memory that an instance has for each vCPU; 0 = not known
 * @param average whether the watts of a vCPU are the provider's average, because the processor is not known
 */
record MachineFigures(
        double idleWatts,
        double fullWatts,
        double memoryWatts,
        @Nullable Double gpuWatts,
        double gibibytesPerCpu,
        boolean average) {
    private static final String NONE = "-";
    private static final int FIGURES = 4;
    private static final double MEMORY_WATTS = 0.39;

    /** Reads a table of {@link CloudFigures}, and returns its figures by family or instance type. */
    static Map<String, MachineFigures> parse(String table, MachineFigures usual) {
        Map<String, MachineFigures> machines = new HashMap<>();
        table.lines().map(line -> line.split(" +", -1)).forEach(row -> {
            boolean average = row[0].equals(NONE);
            for (int i = FIGURES; i < row.length; i++) {
                String[] name = row[i].split(":", -1);
                machines.put(
                        name[0],
                        new MachineFigures(
                                average ? usual.idleWatts : Double.parseDouble(row[0]),
                                average ? usual.fullWatts : Double.parseDouble(row[1]),
                                Double.parseDouble(row[2]),
                                row[3].equals(NONE) ? null : Double.valueOf(row[3]),
                                name.length == 1 ? 0 : Double.parseDouble(name[1]),
                                average));
            }
        });
        return Map.copyOf(machines);
    }

    /** Returns the figures of an unknown family. All of its memory counts, so that it never beats a known family by that. */
    static MachineFigures average(double idleWatts, double fullWatts) {
        return new MachineFigures(idleWatts, fullWatts, MEMORY_WATTS, null, 0, true);
    }

    /** Returns the GiB of an instance. An unknown family is taken to have a power of two for each vCPU, as most have. */
    double gibibytes(double cpus, double allocatable) {
        return cpus
                * (average && gibibytesPerCpu == 0
                        ? Math.scalb(2.0, Math.getExponent(Math.nextDown(allocatable / cpus)))
                        : gibibytesPerCpu);
    }
}

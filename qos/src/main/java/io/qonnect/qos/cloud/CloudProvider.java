package io.qonnect.qos.cloud;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cloud for which there are published figures.
 *
 * @param id the value of the label {@value NodeLabels#PROVIDER}
 * @param typeForm the form of its instance types
 * @param regionForm the form of its regions
 * @param families returns the names under which the table may list an instance type, the most specific first
 * @param average the figures for an instance type that the table lacks
 * @param averageGpuWatts the mean over the provider's known GPUs
 * @param averagePue the PUE of the regions that {@code pues} lacks
 */
record CloudProvider(
        String id,
        Pattern typeForm,
        Pattern regionForm,
        Function<String, List<String>> families,
        Map<String, MachineFigures> machines,
        MachineFigures average,
        double averageGpuWatts,
        Map<String, Double> pues,
        double averagePue) {
    private static final MachineFigures AWS_AVERAGE = MachineFigures.average(0.74, 3.5);
    private static final MachineFigures GCP_AVERAGE = MachineFigures.average(0.68, 4.11);
    private static final MachineFigures AZURE_AVERAGE = MachineFigures.average(0.74, 3.54);

    /** Matches the number of vCPUs in an instance type of Azure: the {@code 4} of {@code d4s_v3}, or the {@code 8-4} of {@code e8-4s_v3}. */
    private static final Pattern AZURE_SIZE = Pattern.compile("[0-9]+(-[0-9]+)?");

    private static final Map<String, Double> INTENSITIES = CloudFigures.GRIDS
            .lines()
            .map(line -> List.of(line.split(" +", -1)))
            .flatMap(row -> row.stream().skip(1).map(region -> Map.entry(region, Double.valueOf(row.get(0)))))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private static final List<CloudProvider> ALL = List.of(
            new CloudProvider(
                    "aws",
                    Pattern.compile("[a-z][a-z0-9-]*\\.(nano|micro|small|medium|[0-9]*x?large|metal[a-z0-9-]*)"),
                    Pattern.compile("[a-z]{2}(-gov)?-[a-z]+-[0-9]"),
                    CloudProvider::awsFamilies,
                    MachineFigures.parse(CloudFigures.AWS_MACHINES, AWS_AVERAGE),
                    AWS_AVERAGE,
                    140,
                    Map.of(),
                    1.135),
            new CloudProvider(
                    "gcp",
                    Pattern.compile("([a-z]{1,2}[0-9][a-z]?|custom)-[a-z0-9-]+"),
                    Pattern.compile("[a-z]+-(central|east|west|north|south)[a-z]*[0-9]+"),
                    CloudProvider::gcpFamilies,
                    MachineFigures.parse(CloudFigures.GCP_MACHINES, GCP_AVERAGE),
                    GCP_AVERAGE,
                    137,
                    byRegion(CloudFigures.GCP_PUES),
                    1.1),
            new CloudProvider(
                    "azure",
                    Pattern.compile("standard_[a-z]+[0-9][a-z0-9_-]*"),
                    Pattern.compile("[a-z]+[0-9]?"),
                    CloudProvider::azureFamilies,
                    MachineFigures.parse(CloudFigures.AZURE_MACHINES, AZURE_AVERAGE),
                    AZURE_AVERAGE,
                    152,
                    Map.of(),
                    1.185));

    /**
     * Returns the provider of a node. Without the provider's label, as from an older agent, both the instance type and the
     * region must have that provider's form, because other clouds use the one or the other too.
     *
     * @param label the value of {@value NodeLabels#PROVIDER}; null = the node has none
     * @param type the instance type in lower case; empty = not known
     * @param region the region in lower case; empty = not known
     */
    static Optional<CloudProvider> of(@Nullable String label, String type, String region) {
        return ALL.stream()
                .filter(provider -> label == null
                        ? provider.typeForm.matcher(type).matches()
                                && provider.regionForm.matcher(region).matches()
                        : provider.id.equals(label))
                .findFirst();
    }

    /** Returns the figures of an instance type, which is given in lower case. */
    MachineFigures machine(String type) {
        return families.apply(type).stream()
                .map(machines::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(average);
    }

    /** Returns the gCO2eq/kWh of a region; null = not known. */
    @Nullable
    Double intensity(String region) {
        return regionForm.matcher(region).matches() ? INTENSITIES.get(region) : null;
    }

    double pue(String region) {
        return pues.getOrDefault(region, averagePue);
    }

    private static List<String> awsFamilies(String type) {
        return List.of(type, type.split("\\.", 2)[0]);
    }

    private static List<String> gcpFamilies(String type) {
        String[] words = type.split("-", 3);
        return words.length < 2 ? List.of(type) : List.of(words[0] + "-" + words[1], words[0]);
    }

    private static List<String> azureFamilies(String type) {
        String size = type.replace("standard_", "").replace("_promo", "");
        return List.of(size, AZURE_SIZE.matcher(size).replaceFirst(""));
    }

    private static Map<String, Double> byRegion(String table) {
        return Arrays.stream(table.strip().split("\\s+"))
                .map(entry -> entry.split(":", 2))
                .collect(Collectors.toUnmodifiableMap(entry -> entry[0], entry -> Double.valueOf(entry[1])));
    }
}

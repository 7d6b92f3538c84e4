package io.qonnect.testbed.bench.whatif;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Generates random applications and cluster values. The applications request a given share of all CPU, so that the best
 * clusters become full.
 */
final class RandomWorkload {
    static final List<String> METRICS = List.of("price", "power", "carbon");

    private static final List<String> OBJECTIVES = List.of("cost", "energy", "carbon");
    private static final List<String> ALGORITHMS = List.of("Borda", "Borda", "WeightedSum", "Proportional");
    private static final List<String> TIERS = List.of("any", "any", "any", "any", "[edge, fog]", "[cloud, fog]", "fog");
    private static final String CLAIM = """
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
             spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}},""";

    private final Random random;

    RandomWorkload(Random random) {
        this.random = random;
    }

    /**
     * Returns applications that together request about the given millicores. The first application has a
     * PersistentVolumeClaim, and so never moves.
     */
    Map<AppKey, byte[]> applications(long millicores) {
        Map<AppKey, byte[]> all = new LinkedHashMap<>();
        for (long left = millicores; left > 0; ) {
            AppKey key = AppKey.parse("trial-" + all.size());
            List<String> components = new ArrayList<>();
            for (int c = random.nextInt(3); c >= 0; c--) {
                int replicas = 1 + random.nextInt(4) / 3;
                int cpu = 100 * (2 + random.nextInt(11));
                components.add(component("c" + c, replicas, cpu, all.isEmpty() && c == 0 ? CLAIM : ""));
                left -= (long) replicas * cpu;
            }
            String limits = random.nextInt(5) == 0 ? "{metric: carbon.intensity, op: lt, value: 600 g/kWh}" : "";
            String yaml = """
                    {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: %s},
                     spec: {components: [%s], rescheduling: {cooldown: 0s},
                      qos: {weights: %s, algorithm: %s, constraints: [%s]}}}
                    """.formatted(
                            key.name(),
                            String.join(", ", components),
                            DisplayFormatter.json(weights()),
                            pickRandom(ALGORITHMS),
                            limits);
            all.put(key, ("---\n" + yaml).getBytes(StandardCharsets.UTF_8));
        }
        return all;
    }

    private String component(String name, int replicas, int cpu, String more) {
        return """
                {name: %1$s, tier: %2$s, manifests: [%5$s
                 {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s},
                  spec: {replicas: %3$d, selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}},
                   spec: {containers: [{name: main, image: "registry.k8s.io/pause:3.10",
                    resources: {requests: {cpu: %4$dm, memory: 16Mi}}}]}}}}]}
                """.formatted(name, pickRandom(TIERS), replicas, cpu, more);
    }

    Map<String, Double> weights() {
        Map<String, Double> weights = new TreeMap<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            weights.put(pickRandom(OBJECTIVES), 1.0 + random.nextInt(9));
        }
        return weights;
    }

    String value(String metric) {
        return switch (metric) {
            case "price" -> (5 + random.nextInt(96)) / 100.0 + " EUR/h";
            case "power" -> (40 + random.nextInt(260)) + " W";
            default -> (30 + random.nextInt(670)) + " g/kWh";
        };
    }

    <T> T pickRandom(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }
}

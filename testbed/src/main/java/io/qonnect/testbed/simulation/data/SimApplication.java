package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An application as its user wants it now: one or two components with claims, and perhaps a caller of the first. */
final class SimApplication {
    static final String CALLER = "web";
    static final String CALLED = "db";

    private static final String CALLER_YAML = """
            , {name: web, connectivity: [{target: db}], manifests: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
             spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [
             {name: main, image: web, env: [{name: DB, value: "${db.host}"}], resources: {requests: {cpu: 100m, memory: 64Mi}}}]}}}}]}""";

    final AppKey key;
    final boolean exclusive;
    final boolean hasCaller;
    final Map<String, ComponentVersion> components = new TreeMap<>();
    final Map<String, WriteLedger> ledgers = new TreeMap<>();
    int image = 1;
    boolean exists;

    SimApplication(SimWorld world, String name, List<SimDataMember> clusters) {
        key = new AppKey(name, name);
        exclusive = world.dice.chance(0.25);
        hasCaller = world.dice.chance(0.4);
        for (String component : world.dice.chance(0.25) ? List.of(CALLED, "files") : List.of(CALLED)) {
            components.put(component, ComponentVersion.draw(component, world.dice));
            install(world, component, clusters);
        }
        install(world, CALLER, clusters);
    }

    private void install(SimWorld world, String component, List<SimDataMember> clusters) {
        ComponentKey id = key.component(component);
        WriteLedger ledger = new WriteLedger(world, id);
        ledgers.put(component, ledger);
        clusters.forEach(
                cluster -> cluster.components.put(id, new SimComponent(world, cluster.conditions, id, ledger)));
    }

    WriteLedger ledger(String component) {
        return Objects.requireNonNull(ledgers.get(component));
    }

    byte[] document() {
        String moves = components.values().stream()
                .filter(component -> component.movedTo() != null)
                .map(component -> "move.qonnect.io/" + component.name() + ": " + component.movedTo())
                .collect(Collectors.joining(", "));
        return """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: %s, annotations: {%s}}
                spec: {qos: {weights: {cost: 1}}, rescheduling: {cooldown: 120s}, failover: {fencing: %s}, components: [%s%s]}
                """.formatted(
                        key.name(),
                        moves,
                        exclusive ? "Strict" : "None",
                        components.values().stream()
                                .map(component -> component.yaml(image))
                                .collect(Collectors.joining(", ")),
                        hasCaller ? CALLER_YAML : "")
                .getBytes(StandardCharsets.UTF_8);
    }
}

package io.qonnect.testbed.simulation.users;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Assigns the parts of an application to components. A part is one workload of Bookinfo with its Service and related
 * objects. From one version to the next, users rename, split and merge components, and move parts between them.
 */
final class ComponentRegrouper {
    private static final List<String> NAMES = List.of("alpha", "beta", "gamma", "delta", "omega");

    private final SplittableRandom random;

    /** The component that each Bookinfo workload currently belongs to, such as {@code ratings} to {@code alpha}. */
    private final Map<String, String> components = new TreeMap<>();

    ComponentRegrouper(SplittableRandom random) {
        this.random = random;
        Bookinfo.unconnected().forEach(part -> components.put(part.name(), anyName()));
    }

    /**
     * Makes up to two random changes to the grouping, and returns the components of the next application version.
     *
     * @param parts the Bookinfo workloads, each with its Service and related objects
     */
    List<ComponentSpec> next(List<ComponentSpec> parts) {
        for (int changes = random.nextInt(3); changes > 0; changes--) {
            change(parts.get(random.nextInt(parts.size())).name());
        }
        Map<String, List<ComponentSpec>> groups = new TreeMap<>();
        parts.forEach(part -> groups.computeIfAbsent(components.get(part.name()), name -> new ArrayList<>())
                .add(part));
        return groups.entrySet().stream()
                .map(group -> component(group.getKey(), group.getValue()))
                .toList();
    }

    /**
     * Assigns a random component name to one workload, or to all workloads of its component. An unused name splits or
     * renames the component. A name that is in use moves the workload to that component, or merges the two components.
     */
    private void change(String part) {
        String from = components.get(part);
        String to = anyName();
        boolean whole = random.nextBoolean();
        components.replaceAll((other, name) -> other.equals(part) || (whole && name.equals(from)) ? to : name);
    }

    private String anyName() {
        return NAMES.get(random.nextInt(NAMES.size()));
    }

    /**
     * Merges workloads into one component. Its allowed tiers (cloud, fog, edge) are those of the workload
     * {@link SimManifests#WITH_DATA} if that is included, and otherwise those of the first. The other workloads may
     * therefore have to move to another cluster.
     */
    private static ComponentSpec component(String name, List<ComponentSpec> parts) {
        ComponentSpec leading = parts.stream()
                .filter(part -> part.name().equals(SimManifests.WITH_DATA))
                .findFirst()
                .orElse(parts.get(0));
        return ComponentSpec.builder(name, 1, leading.request())
                .tiers(leading.tiers())
                .manifests(parts.stream()
                        .flatMap(part -> part.manifests().stream())
                        .toList())
                .build();
    }
}

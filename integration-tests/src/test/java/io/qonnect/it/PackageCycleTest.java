package io.qonnect.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks the JDK's {@code jdeps}, which also sees a class whose constant the compiler has copied. */
class PackageCycleTest {
    private static final Pattern DEPENDENCY =
            Pattern.compile("(?m)^\\s+(io\\.qonnect[\\w.]*)\\S*\\s+->\\s+(io\\.qonnect[\\w.]*)");
    private static final Map<String, List<Use>> USES_BY_MODULE = new ConcurrentHashMap<>();

    private record Use(String user, String used) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kb-topics",
                "demand",
                "connections",
                "admission",
                "qos",
                "planner",
                "telemetry",
                "streams",
                "routes",
                "agent-sidecar",
                "signals",
                "client",
                "cli",
                "gateway",
                "testbed"
            })
    void noPackageDependsOnItselfThroughOthers(String module) {
        Map<String, Set<String>> uses = dependencies(module, name -> name.substring(0, name.lastIndexOf('.')));

        assertThat(uses).isNotEmpty();
        assertThat(cyclesThrough(uses.keySet(), uses)).isEmpty();
    }

    /** Covers the subpackages too. A nested class counts as part of its top-level class. */
    @ParameterizedTest
    @CsvSource({
        "agent-sidecar, io.qonnect.agent.loop",
        "client, io.qonnect.client",
        "testbed, io.qonnect.testbed.simulation"
    })
    void noCycleHasMoreThanFiveClasses(String module, String root) {
        Map<String, Set<String>> uses = dependencies(module, UnaryOperator.identity());
        List<String> classes = uses.keySet().stream()
                .filter(name -> name.startsWith(root + "."))
                .toList();

        assertThat(classes).isNotEmpty();
        assertThat(cyclesThrough(classes, uses))
                .filteredOn(cycle -> cycle.size() > 5)
                .isEmpty();
    }

    /** Returns what each unit of a module uses, where {@code unitOf} maps a top-level class to its unit. */
    private static Map<String, Set<String>> dependencies(String module, UnaryOperator<String> unitOf) {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (Use use : USES_BY_MODULE.computeIfAbsent(module, PackageCycleTest::usesIn)) {
            uses.computeIfAbsent(unitOf.apply(use.user()), none -> new TreeSet<>())
                    .add(unitOf.apply(use.used()));
        }
        uses.forEach((name, used) -> used.remove(name));
        return uses;
    }

    private static List<Use> usesIn(String module) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int code = ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(writer, writer, "-verbose:class", "-filter:none", "../" + module + "/target/classes");
        assertThat(code).as(output::toString).isZero();
        return DEPENDENCY
                .matcher(output.toString())
                .results()
                .map(edge -> new Use(edge.group(1), edge.group(2)))
                .toList();
    }

    /** Returns the largest groups in which each unit depends on every other, and that contain one of the given units. */
    private static Set<List<String>> cyclesThrough(Collection<String> names, Map<String, Set<String>> uses) {
        Map<String, Set<String>> reachable = new TreeMap<>();
        uses.keySet().forEach(name -> reachable.put(name, reachableFrom(name, uses)));
        return names.stream()
                .map(name -> reachable.getOrDefault(name, Set.of()).stream()
                        .filter(other -> reachable.getOrDefault(other, Set.of()).contains(name))
                        .toList())
                .filter(cycle -> !cycle.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Set<String> reachableFrom(String name, Map<String, Set<String>> uses) {
        Set<String> reached = new TreeSet<>();
        Deque<String> next = new ArrayDeque<>(List.of(name));
        while (!next.isEmpty()) {
            List<String> found = uses.getOrDefault(next.remove(), Set.of()).stream()
                    .filter(used -> !reached.contains(used))
                    .toList();
            reached.addAll(found);
            next.addAll(found);
        }
        return reached;
    }
}

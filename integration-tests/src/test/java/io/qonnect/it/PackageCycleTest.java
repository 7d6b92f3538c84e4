package io.qonnect.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks the JDK's {@code jdeps}, which also sees a class whose constant the compiler has copied. */
class PackageCycleTest {
    private static final Pattern DEPENDENCY =
            Pattern.compile("(?m)^\\s+(io\\.qonnect\\S*)\\s+->\\s+(io\\.qonnect\\S*)");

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
                "gateway"
            })
    void noPackageDependsOnItselfThroughOthers(String module) {
        Map<String, Set<String>> uses = dependenciesIn(module);

        assertThat(uses).isNotEmpty();
        assertThat(uses.keySet())
                .filteredOn(name -> reachableFrom(name, uses).contains(name))
                .isEmpty();
    }

    private static Map<String, Set<String>> dependenciesIn(String module) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int code = ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(writer, writer, "-verbose:package", "-filter:none", "../" + module + "/target/classes");
        assertThat(code).as(output::toString).isZero();
        Map<String, Set<String>> uses = new TreeMap<>();
        DEPENDENCY
                .matcher(output.toString())
                .results()
                .forEach(edge -> uses.computeIfAbsent(edge.group(1), none -> new TreeSet<>())
                        .add(edge.group(2)));
        uses.forEach((name, used) -> used.remove(name));
        return uses;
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

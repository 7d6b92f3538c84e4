package io.qonnect.admission.cluster;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import java.util.List;
import java.util.Optional;

/**
 * Reads the field {@code elastic} of a cluster registration: the CPU and memory up to which its autoscaler adds nodes.
 */
final class NodeAutoscalingLimitsReader {
    private static final String MAX_CPU = "maxCpu";
    private static final String MAX_MEMORY = "maxMemory";
    private static final String NODE_CPU = "nodeCpu";
    private static final String NODE_MEMORY = "nodeMemory";
    private static final List<String> FIELDS = List.of(MAX_CPU, MAX_MEMORY, NODE_CPU, NODE_MEMORY);

    private final ValueChecks checks;

    NodeAutoscalingLimitsReader(ValueChecks checks) {
        this.checks = checks;
    }

    /**
     * Reads the limits. If they are invalid, adds a problem and returns empty. Fields of a newer version are ignored.
     */
    Optional<NodeAutoscalingLimits> read(LocatedValue at) {
        if (!checks.isObject(at)) {
            return Optional.empty();
        }
        at.fields().stream().filter(field -> !FIELDS.contains(field.key())).forEach(this::checkSpelling);
        Optional<String> cpu = checks.required(at, MAX_CPU, "Write the CPU that all nodes together may have")
                .flatMap(this::cpu);
        Optional<String> memory = checks.required(at, MAX_MEMORY, "Write the memory that all nodes together may have")
                .flatMap(this::memory);
        Optional<String> nodeCpu = at.field(NODE_CPU).flatMap(this::cpu);
        Optional<String> nodeMemory = at.field(NODE_MEMORY).flatMap(this::memory);
        return cpu.flatMap(
                c -> memory.map(m -> new NodeAutoscalingLimits(c, m, nodeCpu.orElse(null), nodeMemory.orElse(null))));
    }

    private void checkSpelling(LocatedValue field) {
        String guess = DidYouMean.hint(field.key(), FIELDS);
        if (!guess.isEmpty()) {
            checks.add(field.problem(
                    ErrorCodes.UNKNOWN_FIELD, "is not known", "fields here are " + String.join(", ", FIELDS), guess));
        }
    }

    private Optional<String> cpu(LocatedValue at) {
        return amount(at, KubernetesQuantityParser.millis(text(at)));
    }

    private Optional<String> memory(LocatedValue at) {
        return amount(at, KubernetesQuantityParser.units(text(at)));
    }

    private static String text(LocatedValue at) {
        return at.value().isContainerNode() ? "" : at.value().asText();
    }

    private Optional<String> amount(LocatedValue at, ParsedQuantity<Long> parsed) {
        Long value = parsed.orNull();
        if (value == null) {
            checks.add(at.problem(
                    ErrorCodes.UNIT,
                    parsed.found(),
                    parsed.allowed(),
                    "Write it as Kubernetes does, such as 64 or 256Gi"));
        } else if (value == 0) {
            checks.add(
                    at.wrong(ErrorCodes.VALUE, "it must be more than 0", "Leave out elastic where no nodes are added"));
        }
        return value == null || value == 0 ? Optional.empty() : Optional.of(text(at));
    }
}

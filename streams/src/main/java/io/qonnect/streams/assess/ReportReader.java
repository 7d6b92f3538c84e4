package io.qonnect.streams.assess;

import io.qonnect.kb.cluster.GpuResources;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decodes and checks reports. Agents run on other machines, so their records are checked before use. */
final class ReportReader {
    /** Upper limit for any resource of a node. It keeps sums over thousands of nodes far from overflow. */
    private static final long MAX_AMOUNT = 1L << 50;

    /** The longest key, value and effect that Kubernetes allows, together. */
    private static final int MAX_TAINT_LENGTH = 400;

    private ReportReader() {}

    /**
     * Reads a report.
     *
     * @throws UnreadableRecordException when the value is not a report, or has impossible values
     */
    static Report read(@Nullable String key, byte[] value) throws UnreadableRecordException {
        Report report = Json.read(value, Report.class);
        // the JSON decoder may set any field to null, even one that is not declared nullable
        Object incarnation = report.incarnation();
        if (incarnation == null
                || report.incarnation().isEmpty()
                || report.incarnation().length() > 128) {
            throw new UnreadableRecordException("incarnation is missing, empty or longer than 128", null);
        }
        long bodies = Stream.of(report.heartbeat(), report.component(), report.node(), report.links(), report.network())
                .filter(Objects::nonNull)
                .count();
        if (bodies != 1) {
            throw new UnreadableRecordException("a report has " + bodies + " bodies; it must have exactly one", null);
        }
        NodeReport node = report.node();
        if (node != null) {
            check(key, node);
        }
        return report;
    }

    private static void check(@Nullable String key, NodeReport node) throws UnreadableRecordException {
        Object name = node.name();
        if (name == null || !(Report.NODE_KEY + name).equals(key)) {
            throw new UnreadableRecordException(
                    "node is named " + printable(node.name()) + "; the record's key is " + printable(key), null);
        }
        if (node.present() && !(isInRange(node.allocatable()) && isInRange(node.requested()))) {
            throw new UnreadableRecordException(
                    "allocatable or requested of node " + printable(node.name()) + " is missing or makes no sense",
                    null);
        }
        if (node.gpus() < 0
                || node.gpus() > GpuResources.MAX
                || node.taints().stream().anyMatch(taint -> taint.text().length() > MAX_TAINT_LENGTH)) {
            throw new UnreadableRecordException(
                    "the GPUs or taints of node " + printable(node.name()) + " make no sense", null);
        }
    }

    private static String printable(@Nullable String text) {
        return text == null ? "missing" : SafeText.plain(text);
    }

    private static boolean isInRange(@Nullable Resources r) {
        return r != null
                && isInRange(r.cpuMillis())
                && isInRange(r.memoryBytes())
                && isInRange(r.storageBytes())
                && isInRange(r.pods());
    }

    private static boolean isInRange(long amount) {
        return amount >= 0 && amount <= MAX_AMOUNT;
    }
}

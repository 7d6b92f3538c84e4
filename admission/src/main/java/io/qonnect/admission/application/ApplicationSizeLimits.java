package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.regex.Pattern;

/** Size limits that keep every record of an application below the brokers' maximum. */
public final class ApplicationSizeLimits {
    /** The largest normal form. A larger one could not be published again, as a rollback and a restore do. */
    public static final int MAX_WISH_BYTES = 1024 * 1024;

    private static final int MAX_COMMAND_BYTES = 3 * 1024 * 1024;

    /**
     * Maximum number of components in an application. Each one adds up to 8 KiB to the application's Kafka record of
     * cluster scores, and up to 4 KiB to the record of its placement decision.
     */
    private static final int MAX_COMPONENTS = 256;

    /**
     * The maximum number of connections between components. A placement decision contains the endpoint of every
     * connection, and contains it twice while a component moves.
     */
    private static final int MAX_EDGES = 2_000;

    /**
     * The maximum number of outside addresses that an application may name. The lead compares every address with every
     * cluster, and every agent measures the round trip to every address.
     */
    private static final int MAX_ADDRESSES = 16;

    /**
     * Maximum length of the text that replaces a placeholder such as <code>${db.address}</code>: a host name of up to
     * 253 characters, a colon and a port.
     */
    private static final int MAX_VALUE_BYTES = 260;

    /** Most bytes that the agent's labels and annotations add to an object. */
    private static final int MAX_ADDITION_BYTES = 1024;

    /** Maximum length of the text that replaces <code>${cluster.label.KEY}</code>. */
    private static final int MAX_LABEL_BYTES = 63;

    private static final Pattern LABEL_PLACEHOLDER = Pattern.compile("${cluster.label.", Pattern.LITERAL);

    private ApplicationSizeLimits() {}

    static void check(Application application, ValueChecks checks) {
        int wish = Json.bytes(application.wish(0)).length;
        if (wish > MAX_WISH_BYTES) {
            checks.add(tooLarge("", "is " + wish + " bytes long in its normal form", MAX_WISH_BYTES));
            return;
        }
        List<ComponentSpec> components = application.spec().components();
        if (components.size() > MAX_COMPONENTS) {
            checks.add(tooMany("has " + components.size() + " components", MAX_COMPONENTS));
        }
        int edges = components.stream().mapToInt(c -> c.connectivity().size()).sum();
        if (edges > MAX_EDGES) {
            checks.add(tooMany("has " + edges + " entries of connectivity in all", MAX_EDGES));
        }
        int addresses = application.spec().addresses().size();
        if (addresses > MAX_ADDRESSES) {
            checks.add(tooMany("names " + addresses + " addresses", MAX_ADDRESSES));
        }
        for (ComponentSpec component : components) {
            long command = 0;
            for (JsonNode object : component.manifests()) {
                command += Json.bytes(object).length
                        + MAX_ADDITION_BYTES
                        + (long) placeholders(object) * MAX_VALUE_BYTES
                        + (component.spread() == null ? 0 : labelBytes(object));
            }
            if (command > MAX_COMMAND_BYTES) {
                checks.add(tooLarge(
                        "spec.components." + component.name(),
                        "could become a command of " + command + " bytes",
                        MAX_COMMAND_BYTES));
            }
        }
    }

    private static Problem tooLarge(String path, String found, int max) {
        return Problem.atPath(ErrorCodes.TOO_LARGE, path, found, "at most " + max + " are taken", "Make it smaller");
    }

    private static Problem tooMany(String found, int max) {
        return Problem.atPath(
                ErrorCodes.TOO_LARGE,
                "spec.components",
                found,
                "at most " + max + " are taken",
                "Make several applications of it");
    }

    private static int placeholders(JsonNode node) {
        int count = node.isTextual()
                ? EndpointPlaceholderResolver.in(node.textValue()).size()
                : 0;
        for (JsonNode child : node) {
            count += placeholders(child);
        }
        return count;
    }

    /** Returns the most bytes that the values of cluster labels can add to an object. */
    private static long labelBytes(JsonNode object) {
        return LABEL_PLACEHOLDER.matcher(object.toString()).results().count() * MAX_LABEL_BYTES;
    }
}

package io.qonnect.agent.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ImageBuildResult;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.report.BuiltImage;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads IntegrationKits. An Integration can stay in the phase Building Kit although its kit has failed. */
final class IntegrationKitReader {
    static final String KIND = "IntegrationKit";

    /** Remedy for a failed build. Camel K reports only Maven's first error line, which names no missing dependency. */
    static final String READ_BUILD_LOG = "for the build's output, read the log of Camel K's operator or builder pod";

    private static final List<String> ARCHITECTURES = List.of("amd64", "arm64");

    private IntegrationKitReader() {}

    static ImageBuildResult read(ObjectRef ref, MemberClusterApi api) throws ApiFailure {
        JsonNode kit = api.find(ref).orElse(MissingNode.getInstance());
        JsonNode status = kit.path("status");
        return switch (status.path("phase").asText()) {
            case "Error" ->
                new ImageBuildResult(
                        ref,
                        "the build of the kit " + ref.namespace() + "/" + ref.name() + " failed: "
                                + status.at("/failure/reason").asText("Camel K gives no reason") + "; "
                                + READ_BUILD_LOG,
                        null,
                        false); // a failed build is not a final result, as the operator may build the kit again
            case "Ready" -> new ImageBuildResult(ref, null, image(kit, api), true);
            default -> new ImageBuildResult(ref, null, null, false);
        };
    }

    /**
     * Returns the image of a JVM kit; null = the kit is a native executable, or the nodes have different architectures.
     */
    private static @Nullable BuiltImage image(JsonNode kit, MemberClusterApi api) throws ApiFailure {
        JsonNode status = kit.path("status");
        String layout = kit.at("/metadata/labels")
                .path(CamelKindHandler.GROUP + "/kit.layout")
                .asText();
        String architecture = layout.equals("fast-jar") ? architecture(api) : "";
        if (architecture.isEmpty()) {
            return null;
        }
        // the quarkus directory is left out, as Quarkus loads it without a classpath entry
        String classpath = status.path("artifacts").findValuesAsText("target").stream()
                .map(file -> file.substring(0, file.lastIndexOf('/') + 1) + "*")
                .filter(folder -> !folder.endsWith("/quarkus/*"))
                .distinct()
                .sorted()
                .collect(Collectors.joining(":"));
        return new BuiltImage(
                "",
                "",
                status.path("image").asText(),
                architecture,
                Map.of(
                        "camel.runtime-provider", status.path("runtimeProvider").asText(),
                        "camel.runtime-version", status.path("runtimeVersion").asText(),
                        "jvm.classpath", classpath));
    }

    /** Returns the CPU architecture that all nodes share; empty = they share none. */
    static String architecture(MemberClusterApi api) throws ApiFailure {
        for (String architecture : ARCHITECTURES) {
            if (!api.hasNodes("kubernetes.io/arch!=" + architecture)) {
                return architecture;
            }
        }
        return "";
    }
}

package io.qonnect.client.changes.input;

import io.qonnect.client.changes.input.helm.HelmTargetCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What the command line adds to an application's {@code source}.
 *
 * @param namespace the namespace of a document that states none; null = the application's name
 * @param bundle receives the rendered objects
 * @param values values files that override those of the document
 * @param settings values as for {@code --set}
 */
public record SourceContext(
        @Nullable String namespace,
        ManifestBundle bundle,
        List<Path> values,
        List<String> settings,
        TargetFinder targets) {
    /** Finds the cluster that a chart is rendered for. */
    public interface TargetFinder {
        /** Returns the target for some members, where no clusters = all; {@code stated} goes before what they report. */
        HelmTargetCluster find(String namespace, List<String> clusters, UnaryOperator<HelmTargetCluster> stated);
    }

    /** Returns a context without options, in which no member is asked. */
    public static SourceContext offline() {
        return new SourceContext(
                null,
                new ManifestBundle(),
                List.of(),
                List.of(),
                (namespace, clusters, stated) -> stated.apply(HelmTargetCluster.withoutMembers(List.of())));
    }
}

package io.qonnect.client.changes.input.kustomize;

import io.qonnect.client.changes.input.rendering.InstalledProgram;
import io.qonnect.client.changes.input.rendering.RenderedManifests;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Renders a Kustomization with {@code kubectl kustomize}. */
public final class KustomizationRenderer {
    private static final InstalledProgram KUBECTL =
            new InstalledProgram("kubectl", "https://kubernetes.io/docs/tasks/tools/");

    private KustomizationRenderer() {}

    public static RenderedManifests render(Path folder) {
        return render(KUBECTL, folder);
    }

    public static RenderedManifests render(InstalledProgram kubectl, Path folder) {
        InstalledProgram.ProgramOutput printed = kubectl.run(
                "the Kustomization " + folder,
                List.of("kustomize", "--", folder.toAbsolutePath().toString()));
        return new RenderedManifests(
                Map.of(folder + ", rendered", printed.output()), printed.remarks(), List.of(), List.of());
    }
}

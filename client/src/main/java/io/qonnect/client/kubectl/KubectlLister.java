package io.qonnect.client.kubectl;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.analysis.scan.ScannedCluster;
import io.qonnect.client.process.Program;
import io.qonnect.kb.problem.SafeText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Lists objects page by page, so that neither kubectl nor this process holds a whole list. */
public final class KubectlLister implements ScannedCluster.Lister {
    private static final int PAGE = 500;
    private final KubeContext cluster;
    private final List<String> gaps = new ArrayList<>();
    private boolean unreachable;

    public KubectlLister(KubeContext cluster) {
        this.cluster = cluster;
    }

    /** Returns a sentence for each list that could not be read. */
    public List<String> gaps() {
        return gaps;
    }

    @Override
    public boolean list(String path, Consumer<JsonNode> receiver) {
        String next = "";
        while (!unreachable) {
            Program.Result answer = cluster.kubectl()
                    .run(
                            "get",
                            "--raw=" + path + "?limit=" + PAGE + "&continue="
                                    + URLEncoder.encode(next, StandardCharsets.UTF_8));
            if (!answer.succeeded()) {
                String reason = String.join(" ", answer.remarks());
                unreachable = !reason.contains("Error from server");
                gaps.add(cluster.name()
                        + (unreachable
                                ? " cannot be read: "
                                : " does not show its " + path.substring(path.lastIndexOf('/') + 1) + ": ")
                        + SafeText.plain(reason, 300));
                break;
            }
            JsonNode page = KubeContext.json(answer.output());
            page.path("items").forEach(receiver);
            next = page.at("/metadata/continue").asText();
            if (next.isEmpty()) {
                return true;
            }
        }
        return false;
    }
}

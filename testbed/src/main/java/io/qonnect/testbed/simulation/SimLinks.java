package io.qonnect.testbed.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.Peers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.LinkReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The links of one simulated cluster: a model of what its agent applies and reports of them. */
final class SimLinks {
    private final World world;
    private final SimMember cluster;

    /** The links that the cluster has. They survive restarts of the agent. */
    private final Map<AppKey, Links> applied = new TreeMap<>();

    /** Links that were read and not yet applied. */
    private final Map<AppKey, Links> pending = new TreeMap<>();

    private final Map<AppKey, LinkReport> reported = new TreeMap<>();

    SimLinks(World world, SimMember cluster) {
        this.world = world;
        this.cluster = cluster;
    }

    /** Whether a key of a command topic is that of links or peers. */
    static boolean isKey(String key) {
        return key.equals(Peers.KEY) || key.startsWith(Links.KEY);
    }

    /** Returns the address of every pod in a cluster. */
    private String address(String name) {
        return "10." + (List.copyOf(world.clusters.keySet()).indexOf(name) + 1) + ".0.1";
    }

    void agentStarts() {
        reported.clear();
        pending.clear();
    }

    void read(String key, byte @Nullable [] value) {
        if (key.startsWith(Links.KEY)) {
            AppKey app = AppKey.parse(key.substring(Links.KEY.length()));
            pending.put(
                    app,
                    value == null
                            ? Links.none(app)
                            : Json.tryRead(value, Links.class).orElseThrow());
        }
    }

    void applyPending() {
        pending.forEach((app, links) -> {
            Stamp last = applied.getOrDefault(app, Links.none(app)).stamp();
            if (links.stamp().equals(Stamp.NONE) || !links.stamp().isBelow(last)) {
                applied.put(app, links);
                report(app);
            } else {
                world.count("stale links dropped");
            }
        });
        pending.clear();
    }

    void report(AppKey app) {
        Links links = applied.get(app);
        if (links == null) {
            return;
        }
        Map<String, ServiceEndpoints> exports = new TreeMap<>();
        for (JsonNode object : links.objects()) {
            String service = object.at("/metadata/labels").path(Links.EXPORT).asText();
            if (!service.isEmpty() && cluster.serves(app.component(service))) {
                exports.put(
                        service,
                        new ServiceEndpoints(
                                List.of(new Endpoint(address(cluster.name), Map.of("http", 9080))), List.of()));
            }
        }
        LinkReport report = new LinkReport(app, links.routes(), exports, null);
        if (!report.equals(reported.put(app, report))) {
            cluster.send(report);
        }
    }

    /** Returns how the links of an application differ from what the decision needs at rest, one sentence each. */
    List<String> differences(AppKey app, List<Copy> copies) {
        Links links = applied.getOrDefault(app, Links.none(app));
        if (copies.stream().noneMatch(copy -> copy.cluster().equals(cluster.name))) {
            return links.objects().isEmpty() ? List.of() : List.of(cluster.name + " still has links of " + app);
        }
        List<String> differences = new ArrayList<>();
        for (Copy provider : copies) {
            boolean remote = copies.stream()
                            .noneMatch(copy -> copy.component().equals(provider.component()) && !copy.equals(provider))
                    && !provider.cluster().equals(cluster.name)
                    && provider.state() == CopyState.Serving;
            List<String> addresses = links.objects().stream()
                    .filter(object -> object.at("/metadata/labels")
                            .path("kubernetes.io/service-name")
                            .asText()
                            .equals(provider.component()))
                    .map(slice -> slice.at("/endpoints/0/addresses/0").asText())
                    .toList();
            if (remote && !addresses.equals(List.of(address(provider.cluster())))) {
                differences.add("%s calls %s of %s at %s, not in %s"
                        .formatted(cluster.name, provider.component(), app, addresses, provider.cluster()));
            }
        }
        return differences;
    }
}

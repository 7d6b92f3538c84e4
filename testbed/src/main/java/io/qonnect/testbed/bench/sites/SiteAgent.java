package io.qonnect.testbed.bench.sites;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.cluster.SimNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The agent of a cluster with one node. It reads its topic when it is online, and needs a fixed time for each start. */
final class SiteAgent {
    private static final Resources NODE = new Resources(8_000, 16L << 30, 100L << 30, 110);

    /** A command that was carried out, and when its pods are ready. */
    private record Workload(Command command, Instant readyAt) {}

    final String name;
    private final SimNode node;
    private final String address;
    private final Duration startTime;
    private final BiConsumer<String, Report> reports;
    private final Map<ComponentKey, Command> unread = new TreeMap<>();
    private final Map<ComponentKey, Workload> starting = new TreeMap<>();
    private final Map<ComponentKey, Command> available = new TreeMap<>();
    private final Set<Long> started = new TreeSet<>();
    private @Nullable Links links;
    private @Nullable LinkReport reportedLinks;
    private long sequence;

    /** Creates an agent that passes each report with its key to {@code reports}. */
    SiteAgent(
            String name,
            ClusterProfile template,
            String address,
            Duration startTime,
            BiConsumer<String, Report> reports) {
        this.name = name;
        this.node = new SimNode(template, NODE);
        this.address = address;
        this.startTime = startTime;
        this.reports = reports;
    }

    void start(Instant now) {
        reportNode(now);
        reports.accept(
                Report.NETWORK_KEY, Report.of(name, ++sequence, new NetworkReport(endpoints(), List.of(), List.of())));
    }

    /** Puts a command into the agent's topic. */
    void receive(Command command) {
        unread.put(command.component(), command);
    }

    void receive(Links newest) {
        links = newest;
    }

    /** Returns the generations of the commands that the agent has carried out. */
    Stream<Long> startedGenerations() {
        return started.stream();
    }

    void sendHeartbeat(Duration interval) {
        reports.accept(
                Report.HEARTBEAT_KEY,
                Report.of(
                        name,
                        ++sequence,
                        Heartbeat.builder(interval.toMillis()).takesLinks(true).build()));
    }

    /** Carries out the new commands, and reports what has changed. */
    void work(Instant now) {
        unread.forEach((key, command) -> {
            available.remove(key);
            started.add(command.generation());
            starting.put(key, new Workload(command, now.plus(startTime)));
            report(command, CopyCondition.Progressing);
        });
        unread.clear();
        for (Workload workload : List.copyOf(starting.values())) {
            if (!now.isBefore(workload.readyAt())) {
                Command command = workload.command();
                boolean runs = command.action() == Command.Action.Run;
                starting.remove(command.component());
                if (runs) {
                    available.put(command.component(), command);
                }
                report(command, runs ? CopyCondition.Available : CopyCondition.Gone);
                reportNode(now);
            }
        }
        reportLinks();
    }

    private void report(Command command, CopyCondition condition) {
        int ready = condition == CopyCondition.Available ? 1 : 0;
        reports.accept(
                Report.COMPONENT_KEY + command.component(),
                Report.of(
                        name,
                        ++sequence,
                        ComponentReport.builder(command.component(), command.stamp(), command.generation(), condition)
                                .podsScheduled(true)
                                .readyReplicas(ready)
                                .wantedReplicas(1)
                                .build()));
    }

    private void reportNode(Instant now) {
        NodeReport report = node.report(Bookinfo.REQUEST.times(available.size()), now);
        reports.accept(Report.NODE_KEY + report.name(), Report.of(name, ++sequence, report));
    }

    private void reportLinks() {
        if (links == null) {
            return;
        }
        Map<String, ServiceEndpoints> exports = new TreeMap<>();
        for (JsonNode object : links.objects()) {
            String service = object.at("/metadata/labels").path(Links.EXPORT).asText();
            if (!service.isEmpty() && !available.isEmpty()) {
                exports.put(service, endpoints());
            }
        }
        LinkReport report = new LinkReport(links.application(), links.routes(), exports, null);
        if (!report.equals(reportedLinks)) {
            reportedLinks = report;
            reports.accept(Report.LINKS_KEY + links.application(), Report.of(name, ++sequence, report));
        }
    }

    /** Whether the cluster has a route with endpoints to a Service. */
    boolean reaches(String service) {
        return links != null
                && links.routes().stream().anyMatch(route -> route.service().equals(service) && !route.empty());
    }

    private ServiceEndpoints endpoints() {
        return ServiceEndpoints.of(List.of(Endpoint.of(address, Map.of("http", 9080))), List.of());
    }
}

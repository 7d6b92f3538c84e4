package io.qonnect.cli.command.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.EtcdOption;
import io.qonnect.cli.command.options.KindConverter;
import io.qonnect.cli.command.options.RefusedVersionReader;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.PodListing;
import io.qonnect.cli.page.ResourceListings;
import io.qonnect.cli.page.SiteListing;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.ClaimStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.pods.CopyContents;
import io.qonnect.client.status.pods.PodStatus;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.RefusedVersion;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "get",
        header = "List applications, clusters, pods and more",
        description =
                "Lists apps, components, sites, pods, claims (PersistentVolumeClaims), clusters, leads, sources or tenants.",
        footer = {
            "",
            "Examples:",
            "  qonnect get apps",
            "  qonnect get apps -l team=retail -o jsonpath='{.items[*].metadata.name}'",
            "  qonnect get app bookinfo -o yaml > app.yaml   # to edit and apply",
            "  qonnect get components bookinfo -w      # watch a move, copy by copy",
            "  qonnect get sites shops/till            # each site, the troubled ones first",
            "  qonnect get claims                      # also deleted ones that are kept",
            "  qonnect get clusters -o wide --sort-by price",
            "  qonnect get clusters -o name            # one kind/name per line, for scripts",
            "  qonnect get sources                     # results, and clusters reached",
            "  qonnect get leads --etcd http://etcd.example.org:2379"
        })
public final class GetCommand extends ListingCommand {

    @Parameters(
            index = "0",
            arity = "1",
            split = ",",
            paramLabel = "WHAT",
            converter = ResourceType.Converter.class,
            completionCandidates = ResourceType.Converter.class,
            description = "One of ${COMPLETION-CANDIDATES}; or KIND/NAME.")
    public List<KindConverter.KindAndName<ResourceType>> what = List.of();

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NAME",
            description = "Names to list; for components, sites and claims, names of applications.")
    List<String> more = List.of();

    @Mixin
    public EtcdOption etcd = new EtcdOption();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            converter = ClusterNameConverter.class,
            description = "With pods or sites: only those in this cluster.")
    @Nullable
    String cluster;

    /** The kind that is being listed. */
    private ResourceType kind = ResourceType.apps;

    private final LatestReadings readings = new LatestReadings();

    /** The reason why the present lead is unknown; empty when it is known. */
    private String whyUnknown = "";

    public enum ResourceType {
        apps,
        components,
        sites,
        pods,
        claims,
        clusters,
        leads,
        tenants,
        sources;

        /** The topics that the listing needs. Reading all topics would need much more memory. */
        public List<ViewTopic> parts() {
            return switch (this) {
                // whether the calls of an application arrive depends on the networks of the clusters
                case apps ->
                    List.of(
                            ViewTopic.Applications,
                            ViewTopic.Decisions,
                            ViewTopic.Reports,
                            ViewTopic.Clusters,
                            ViewTopic.RefusedSpecs,
                            ViewTopic.Profiles);
                // only its profile shows that a cluster is silent when no other is heard either
                case components ->
                    List.of(ViewTopic.Applications, ViewTopic.Decisions, ViewTopic.Reports, ViewTopic.Profiles);
                case sites ->
                    List.of(
                            ViewTopic.Applications,
                            ViewTopic.Decisions,
                            ViewTopic.Reports,
                            ViewTopic.Profiles,
                            ViewTopic.Clusters);
                case claims -> List.of(ViewTopic.Applications, ViewTopic.Decisions, ViewTopic.Reports);
                case clusters ->
                    List.of(ViewTopic.Clusters, ViewTopic.Profiles, ViewTopic.Decisions, ViewTopic.Reports);
                case pods ->
                    List.of(ViewTopic.Applications, ViewTopic.Decisions, ViewTopic.Reports, ViewTopic.Profiles);
                case leads -> List.of(ViewTopic.Decisions);
                case tenants -> List.of(ViewTopic.Applications);
                case sources -> List.of(ViewTopic.Applications, ViewTopic.Profiles);
            };
        }

        static final class Converter extends KindConverter<ResourceType> {
            Converter() {
                super(values());
            }
        }
    }

    @Override
    public Integer call() {
        if (what.size() > 1 && (watch || output == Output.json || output == Output.yaml)) {
            throw RequestFailed.usage(
                    "--watch and the formats that are made of JSON or YAML take one kind. Run the command for each.");
        }
        if (what.isEmpty()) {
            throw RequestFailed.usage("Which kind? Name one, such as apps.");
        }
        if (cluster != null
                && what.stream().anyMatch(one -> one.kind() != ResourceType.pods && one.kind() != ResourceType.sites)) {
            throw RequestFailed.usage("--cluster goes with pods and sites.");
        }
        String next = list(what.get(0));
        for (KindConverter.KindAndName<ResourceType> further : what.subList(1, what.size())) {
            if (output != Output.name) {
                console().data("");
            }
            view = new FederationView();
            next = list(further);
        }
        console().printNext(next);
        return ExitCode.OK;
    }

    /** Lists one kind, and returns the command to suggest afterwards. */
    private String list(KindConverter.KindAndName<ResourceType> typed) {
        List<String> names = new ResourceType.Converter().names(typed, more);
        kind = typed.kind();
        SuggestedCommandFormatter commands = console().commands();
        return switch (kind) {
            case apps -> {
                Listed<AppStatus> listed = list(
                        ListedKind.ofApplications(
                                "app",
                                ResourceListings.APPS.from(
                                        view -> connection.federation().statuses(view)),
                                AppStatus::application,
                                null),
                        names);
                listed.items().forEach(this::noteRefusal);
                yield commands.of(listed.items().isEmpty() ? "publish -f FILE" : "describe app " + app(listed));
            }
            case components ->
                commands.of("explain "
                        + app(list(
                                ListedKind.ofApplications(
                                        "component",
                                        ResourceListings.COMPONENTS,
                                        ComponentStatus::application,
                                        ComponentStatus::component),
                                names)));
            case sites ->
                commands.of("describe app "
                        + app(list(
                                ListedKind.ofApplications(
                                        "site",
                                        SiteListing.SITES.filtered(site ->
                                                isInCluster(site.status().cluster())),
                                        SiteListing.Site::application,
                                        SiteListing.Site::component),
                                names)));
            case pods -> commands.of("logs " + app(listPods(names)));
            case claims -> {
                list(
                        ListedKind.ofApplications("claim", ResourceListings.CLAIMS, ClaimStatus::application, null),
                        names);
                yield commands.of("get apps");
            }
            case tenants -> {
                list(ListedKind.plain("tenant", ResourceListings.TENANTS), names);
                yield commands.of("get apps");
            }
            case clusters -> {
                list(ListedKind.ofClusters(ResourceListings.CLUSTERS), names);
                yield commands.of("describe cluster " + (names.isEmpty() ? "CLUSTER" : names.get(0)));
            }
            case sources -> {
                list(ListedKind.plain("source", ResourceListings.sources(readings, Clock.systemUTC())), names);
                yield commands.of("doctor");
            }
            case leads -> {
                list(ListedKind.plain("lead", ResourceListings.leads(this::leaseEpoch)), names);
                if (!whyUnknown.isEmpty()) {
                    console()
                            .message("LedLast: it led last. Only etcd knows whether it still leads; " + whyUnknown
                                    + ".");
                }
                yield commands.of("events");
            }
        };
    }

    /** Lists pods, and then says which pods of the same applications the table cannot show. */
    private Listed<PodStatus> listPods(List<String> names) {
        Listed<PodStatus> listed = list(
                ListedKind.ofApplications(
                        "pod",
                        PodListing.PODS.filtered(pod -> isInCluster(pod.cluster())),
                        PodStatus::application,
                        PodStatus::component),
                names);
        PodListing.notes(CopyContents.all(view).stream()
                        .filter(copy -> isInCluster(copy.cluster())
                                && selection.matches(view, copy.application())
                                && (names.isEmpty()
                                        || listed.matches().stream()
                                                .anyMatch(match ->
                                                        copy.application().equals(match.application()))))
                        .toList())
                .forEach(console()::message);
        return listed;
    }

    private boolean isInCluster(@Nullable String name) {
        return cluster == null || cluster.equals(name);
    }

    private static String app(Listed<?> listed) {
        return listed.application().map(DisplayFormatter::app).orElse("APP");
    }

    @Override
    ViewFeed follow() {
        ViewFeed follower = kind == ResourceType.sources
                ? connection.followPresent(view, readings, kind.parts())
                : connection.followPresent(view, kind.parts());
        try {
            RefusedVersionReader.readEventsIfNeeded(connection, view);
        } catch (RuntimeException failed) {
            follower.close();
            throw failed;
        }
        return follower;
    }

    private void noteRefusal(AppStatus status) {
        RefusedVersion refused = status.refused();
        if (refused != null) {
            console()
                    .message(DisplayFormatter.app(status.application()) + ": " + refused.summary()
                            + "; the version before it stays in force.");
        }
    }

    @Override
    boolean sortsLargestFirst() {
        return false;
    }

    /**
     * Asks etcd for the current lead's epoch. Returns 0 if nobody leads, and null if etcd cannot be asked or there has
     * never been a lead.
     */
    private @Nullable Long leaseEpoch(FederationView view) {
        Optional<String> systemId = view.decisionState().systemId();
        if (systemId.isEmpty()) {
            return null;
        }
        List<DiagnosisInput.Etcd> members = etcd.members(connection, systemId.get());
        Long leaseEpoch = EtcdOption.leaseEpoch(members);
        whyUnknown = leaseEpoch != null
                ? ""
                : connection.isServed() ? "the gateway does not ask it" : EtcdOption.whyUnknown(members);
        return leaseEpoch;
    }

    /**
     * Returns the value to print for one item. An application becomes a document that can be published again, with an
     * additional {@code status}.
     */
    public static Object document(FederationView view, Object item) {
        if (!(item instanceof AppStatus app)) {
            return item;
        }
        AppKey key = app.application();
        ObjectNode document = Optional.ofNullable(view.wishes().get(key))
                .filter(wish -> !wish.deleted())
                .map(wish -> ApplicationExporter.document(key, StoredSpecReader.written(view, wish)))
                .orElseGet(() -> ApplicationExporter.head(key));
        return document.set("status", Json.mapper().valueToTree(app));
    }
}

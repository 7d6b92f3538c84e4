package io.qonnect.client.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.cluster.ClusterReader;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.StoredDocumentUpgrader;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.keys.KeyUsage;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of the topics {@code clusters}, {@code applications}, {@code tenants} and {@code baselines}. All other state is derived from
 * these topics and from the agents' reports.
 *
 * <p>A backup is a text with one JSON document per line. A header with the number of documents of each kind comes
 * first, then the registrations, then the applications as a user would publish them. Owners, tenants and the clusters
 * to which these have confined applications are stored in the header, so that an older version of QONNECT that does not
 * know them can still restore everything else.
 *
 * @param applications documents by application
 * @param owners the owners of those applications that have one
 * @param tenants the namespaces that have limits
 * @param confinedTo for each application that a tenant has confined, the clusters
 * @param needConsent for each application that has any, its {@link ApplicationSpec#callsNeedingConsent}
 * @param rollouts for each application whose newest version has not reached all copies, its baseline
 */
public record Backup(
        List<ClusterRegistration> clusters,
        Map<AppKey, JsonNode> applications,
        Map<AppKey, String> owners,
        List<Tenant> tenants,
        Map<AppKey, List<String>> confinedTo,
        Map<AppKey, List<String>> needConsent,
        Map<AppKey, UnfinishedRollout> rollouts) {
    private static final String KIND = "Backup";

    public Backup {
        clusters = List.copyOf(clusters);
        applications = Collections.unmodifiableMap(new TreeMap<>(applications));
        owners = Map.copyOf(owners);
        tenants = List.copyOf(tenants);
        confinedTo = Map.copyOf(confinedTo);
        needConsent = Map.copyOf(needConsent);
        rollouts = Map.copyOf(rollouts);
    }

    private record Header(
            String apiVersion,
            String kind,
            int clusters,
            int applications,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> owners,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<JsonNode> tenants,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> confinedTo,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BackupTenants.Entry> extendedTenants,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> needConsent,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, UnfinishedRollout> rollouts,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> keys) {
        Header {
            keys = keys == null ? List.of() : keys;
            rollouts = rollouts == null ? Map.of() : rollouts;
            needConsent = needConsent == null ? Map.of() : needConsent;
            extendedTenants = extendedTenants == null ? List.of() : extendedTenants;
            confinedTo = confinedTo == null ? Map.of() : confinedTo;
            owners = owners == null ? Map.of() : owners;
            tenants = tenants == null ? List.of() : tenants;
        }
    }

    /** Returns the backup of a federation in which no roll-out is unfinished. */
    public static Backup of(FederationView view) {
        return of(view, Map.of());
    }

    public static Backup of(FederationView view, Map<AppKey, UnfinishedRollout> rollouts) {
        Map<AppKey, JsonNode> applications = new TreeMap<>();
        Map<AppKey, String> owners = new HashMap<>();
        Map<AppKey, List<String>> confinedTo = new HashMap<>();
        Map<AppKey, List<String>> needConsent = new HashMap<>();
        view.wishes().values().stream().filter(wish -> !wish.deleted()).forEach(wish -> {
            AppKey key = wish.application();
            ApplicationSpec spec = StoredSpecReader.written(view, wish);
            applications.put(key, ApplicationExporter.document(key, spec));
            Optional.ofNullable(wish.owner()).ifPresent(owner -> owners.put(key, owner));
            confinedTo.put(key, ClusterLimit.of(spec).clusters());
            needConsent.put(key, wish.wanted().orElseThrow().callsNeedingConsent());
        });
        confinedTo.values().removeIf(List::isEmpty);
        needConsent.values().removeIf(List::isEmpty);
        return new Backup(
                List.copyOf(view.registrations().values()),
                applications,
                owners,
                TenantResolver.allDeclared(view.tenants()).toList(),
                confinedTo,
                needConsent,
                rollouts);
    }

    /** Returns the headers with which an application of this backup is published again. */
    public ChangeHeaders headers(AppKey application, @Nullable String author) {
        return ChangeHeaders.by(author)
                .ownedBy(owners.get(application))
                .restoringTo(confinedTo.getOrDefault(application, List.of()))
                .withNeedConsent(needConsent.getOrDefault(application, List.of()));
    }

    /**
     * Returns the baseline with which the lead goes on with an application's roll-out; empty = the roll-out had ended. It has the generation of the application's deletion, or else 0. So the application must not become the first record of the topic {@code specs}.
     *
     * @param view has the wishes that Kafka knows, and the agents' reports
     */
    public Optional<Wish> baseline(AppKey application, FederationView view) {
        long generation = Optional.ofNullable(view.wishes().get(application))
                .filter(Wish::deleted)
                .map(Wish::generation)
                .orElse(0L);
        return Optional.ofNullable(rollouts.get(application))
                .map(rollout -> rollout.toBaseline(headers(application, null), generation, view));
    }

    public String text() {

        Header header = new Header(
                ApplicationReader.API_VERSION,
                KIND,
                clusters.size(),
                applications.size(),
                byName(owners),
                BackupTenants.basic(tenants),
                byName(confinedTo),
                BackupTenants.extended(tenants),
                byName(needConsent),
                byName(rollouts),
                List.copyOf(keyIds()));
        return Stream.of(List.of(header), clusters, applications.values())
                .flatMap(Collection::stream)
                .map(document -> new String(Json.bytes(document), StandardCharsets.UTF_8) + "\n")
                .collect(Collectors.joining());
    }

    /**
     * Reads a backup and checks all of it, so that a damaged one restores nothing.
     *
     * @throws RequestFailed with the line and its problems
     */
    public static Backup parse(String text) {
        List<byte[]> lines = text.replaceFirst("^\uFEFF", "")
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .toList();
        Header header = lines.stream()
                .findFirst()
                .flatMap(line -> Json.tryRead(line, Header.class))
                .filter(read -> KIND.equals(read.kind()) && ApplicationReader.API_VERSION.equals(read.apiVersion()))
                .orElseThrow(() -> RequestFailed.refused(
                        "The file is no backup: its first line is not the header that `backup` writes."));
        if (lines.size() != 1L + header.clusters() + header.applications()
                || header.clusters() < 0
                || header.applications() < 0) {
            throw RequestFailed.refused(
                    "The backup is incomplete: its header announces " + header.clusters() + " clusters and "
                            + header.applications() + " applications, and " + (lines.size() - 1) + " lines follow.");
        }
        List<ClusterRegistration> clusters = new ArrayList<>();
        Map<AppKey, JsonNode> applications = new TreeMap<>();
        for (int index = 1; index < lines.size(); index++) {
            byte[] line = lines.get(index);
            int number = index + 1;
            JsonNode document =
                    Json.tryRead(line, JsonNode.class).orElseThrow(() -> damaged(number, List.of("It is no JSON.")));
            if (index <= header.clusters()) {
                clusters.add(
                        valid(number, ClusterReader.read(document.path("name").asText(), line)));
            } else {
                JsonNode upgraded =
                        document instanceof ObjectNode stored ? StoredDocumentUpgrader.upgrade(stored) : document;
                applications.put(
                        keyOf(
                                number,
                                StrictDocumentParser.inspect(upgraded.equals(document) ? line : Json.bytes(upgraded))),
                        upgraded);
            }
        }

        List<Tenant> tenants = BackupTenants.merge(header.tenants(), header.extendedTenants()).stream()
                .map(entry -> valid(
                                1,
                                TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(entry.document())), 0))
                        .ownedBy(entry.owner()))
                .toList();
        Set<AppKey> keys = applications.keySet();
        Map<AppKey, UnfinishedRollout> rollouts = byKey(header.rollouts(), keys);
        rollouts.forEach((key, rollout) -> {
            if (!valid(1, ApplicationReader.read(Json.bytes(rollout.baseline())))
                    .key()
                    .equals(key)) {
                throw damaged(
                        1, List.of("The last good version of " + DisplayFormatter.app(key) + " has another name."));
            }
        });
        return new Backup(
                clusters,
                applications,
                byKey(header.owners(), keys),
                tenants,
                byKey(header.confinedTo(), keys),
                byKey(header.needConsent(), keys),
                rollouts);
    }

    private static <T> Map<String, T> byName(Map<AppKey, T> values) {
        Map<String, T> byName = new TreeMap<>();
        values.forEach((key, value) -> byName.put(key.toString(), value));
        return byName;
    }

    private static <T> Map<AppKey, T> byKey(Map<String, T> values, Set<AppKey> keys) {
        Map<AppKey, T> byKey = new HashMap<>();
        keys.forEach(key -> Optional.ofNullable(values.get(key.toString())).ifPresent(value -> byKey.put(key, value)));
        return byKey;
    }

    /**
     * Returns the key of an application in a backup. A document that SOPS has encrypted is tolerated, because older
     * versions accepted such documents, and one of them must not block the restore of the other applications.
     */
    private static AppKey keyOf(int line, DocumentParseResult document) {
        ReadResult<Application> read = ApplicationReader.read(document);
        boolean encrypted =
                read.problems().stream().anyMatch(problem -> problem.code().equals(ErrorCodes.ENCRYPTED));
        return ApplicationReader.keyOf(document)
                .filter(key -> encrypted)
                .orElseGet(() -> valid(line, read).key());
    }

    private static <T> T valid(int line, ReadResult<T> read) {
        if (!read.isOk()) {
            throw damaged(line, read.sentences());
        }
        return read.orElseThrow();
    }

    private static RequestFailed damaged(int line, List<String> problems) {
        return RequestFailed.refused(
                "Line " + line + " of the backup cannot be restored. " + String.join(" ", problems));
    }

    /** Returns the ids of the keys without which the backup's Secrets do not open. The header repeats them for people. */
    public Set<String> keyIds() {
        return applications.keySet().stream()
                .flatMap(key -> keyIds(key).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the ids of the keys that an application and its baseline need. */
    Set<String> keyIds(AppKey application) {
        return Stream.concat(
                        Stream.ofNullable(applications.get(application)),
                        Stream.ofNullable(rollouts.get(application)).map(UnfinishedRollout::baseline))
                .flatMap(document -> KeyUsage.of(document).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}

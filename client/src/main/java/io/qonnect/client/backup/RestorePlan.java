package io.qonnect.client.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.seal.DocumentSealer;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which applications of a backup are restored, and why the others are not.
 *
 * @param published the documents to publish again, by application
 * @param existing applications that Kafka already has, possibly in a newer version than the backup
 * @param deleted applications that were deleted after the backup, and were not requested by name
 * @param refused applications that Intake would refuse, with their problems
 * @param rebuilds whether to restore clusters and tenants too, and wait for the clusters' reports; false only if
 *     applications were requested by name and Kafka still has a record of each
 * @param warnings what the user may not expect of the applications that are published
 */
public record RestorePlan(
        Map<AppKey, JsonNode> published,
        List<AppKey> existing,
        List<AppKey> deleted,
        Map<AppKey, List<String>> refused,
        boolean rebuilds,
        List<Warning> warnings) {
    /**
     * Compares a backup with the applications in Kafka to decide which of them to publish again.
     *
     * @param known the applications in Kafka, deletes included
     * @param tenants the tenants in Kafka, by namespace
     * @param named the only applications to restore, even if they were deleted; empty = all that Kafka does not know
     * @throws RequestFailed when a named application is not in the backup
     */
    public static RestorePlan of(
            Backup backup, Map<AppKey, Wish> known, Map<String, Tenant> tenants, List<AppKey> named) {
        named.forEach(key -> requireIn(backup, key));
        Map<AppKey, JsonNode> published = new TreeMap<>();
        List<AppKey> existing = new ArrayList<>();
        List<AppKey> deleted = new ArrayList<>();
        Map<AppKey, List<String>> refused = new TreeMap<>();
        backup.applications().forEach((key, document) -> {
            if (!named.isEmpty() && !named.contains(key)) {
                return;
            }
            Wish wish = known.get(key);
            if (wish != null && !wish.deleted()) {
                existing.add(key);
            } else if (wish != null && named.isEmpty()) {
                deleted.add(key);
            } else {
                List<String> problems = problems(
                        ApplicationReader.read(Json.bytes(document)), backup.headers(key, null), known, tenants);
                if (problems.isEmpty()) {
                    published.put(key, document);
                } else {
                    refused.put(key, problems);
                }
            }
        });
        return new RestorePlan(
                published,
                existing,
                deleted,
                refused,
                named.isEmpty() || !known.keySet().containsAll(named),
                List.of());
    }

    /**
     * Returns the plan for what the agents have reported. It warns of copies that the lead will stop, and holds back an application of which it would stop more than a move leaves behind, or that is paused.
     *
     * @param named the applications that the user has named, which are not held back
     */
    public RestorePlan withReports(FederationView view, List<AppKey> named) {
        Map<AppKey, JsonNode> still = new TreeMap<>(published);
        Map<AppKey, List<String>> allRefused = new TreeMap<>(refused);
        List<Warning> allWarnings = new ArrayList<>(warnings);
        published.forEach((key, document) -> {
            Application application =
                    ApplicationReader.read(Json.bytes(document)).orElseThrow();
            List<SurplusCopyCheck.Surplus> surplus = SurplusCopyCheck.of(application, view);
            Optional<String> pausedIn = pausedCluster(application, view);
            String name = DisplayFormatter.app(key);
            String found =
                    surplus.stream().map(SurplusCopyCheck.Surplus::sentence).collect(Collectors.joining(" "))
                            + " The backup may be outdated, or an older `backup` may have left out the field spread.";
            if (!named.contains(key) && surplus.stream().anyMatch(SurplusCopyCheck.Surplus::exceedsMove)) {
                still.remove(key);
                allRefused.put(
                        key,
                        List.of(
                                found,
                                "Publish the application from its own file, or stop the other copies with --app " + name
                                        + "."));
            } else if (!named.contains(key) && pausedIn.isPresent()) {
                still.remove(key);
                allRefused.put(
                        key,
                        List.of(
                                "It is paused in " + pausedIn.get()
                                        + ". A restore ends the pause, and puts back what was repaired by hand.",
                                "Publish the repaired application from its own file, or end the pause with --app "
                                        + name + "."));
            } else if (!surplus.isEmpty()) {
                allWarnings.add(WarningCode.SURPLUS_COPIES.of(name, found));
            }
        });
        return new RestorePlan(still, existing, deleted, allRefused, rebuilds, allWarnings);
    }

    private static Optional<String> pausedCluster(Application application, FederationView view) {
        return application.spec().components().stream()
                .flatMap(
                        component -> RunningCopyFinder.clustersOf(
                                view, application.key().component(component.name()), ComponentReport::paused)
                                .stream())
                .findFirst();
    }

    /** Returns the plan without the applications that would delete newer claims, or start a component on other claims than those with its data. */
    public RestorePlan requiringData(FederationView view) {
        Map<AppKey, List<String>> reasons = new TreeMap<>();
        published.forEach((key, document) -> {
            Application application =
                    ApplicationReader.read(Json.bytes(document)).orElseThrow();
            List<String> missing = DataHomeCheck.unreported(application, view);
            List<String> abandoned = DataHomeCheck.abandoned(application, view);
            List<String> newer = NewerClaimCheck.of(application, view);
            if (!missing.isEmpty()) {
                reasons.put(
                        key,
                        List.of(
                                "No cluster reports the data of " + String.join(", ", missing)
                                        + ", which would start on empty PVCs.",
                                "Run the same again when the cluster with that data reports. If there is no data to keep, add --allow-empty-data."));
            } else if (!abandoned.isEmpty()) {
                reasons.put(
                        key,
                        List.of(
                                "The backup is older than the field data of " + String.join(", ", abandoned)
                                        + ", which would start on old or empty PVCs.",
                                "Publish the application from its own file. To give the data up, add --allow-empty-data."));
            } else if (!newer.isEmpty()) {
                reasons.put(
                        key,
                        List.of(
                                "The backup lacks " + String.join(", ", newer)
                                        + ", which would be deleted with any data.",
                                "Publish the application from its own file. To give the data up, add --allow-empty-data."));
            }
        });
        return refusing(reasons);
    }

    /** Returns why Intake would refuse an application of the backup. */
    private static List<String> problems(
            ReadResult<Application> read, ChangeHeaders headers, Map<AppKey, Wish> known, Map<String, Tenant> tenants) {
        if (!read.isOk()) {
            return read.sentences();
        }
        String namespace = read.orElseThrow().key().namespace();
        return ChangeAdmission.decide(
                        ChangeRequest.publishing(read.orElseThrow(), headers),
                        NamespaceState.of(known.values().stream()
                                .filter(wish -> wish.application().namespace().equals(namespace))),
                        TenantResolver.of(tenants, namespace),
                        Long.MAX_VALUE,
                        null)
                .problems()
                .stream()
                .map(Problem::sentence)
                .toList();
    }

    private static void requireIn(Backup backup, AppKey key) {
        if (!backup.applications().containsKey(key)) {
            String has = backup.applications().isEmpty()
                    ? "none"
                    : names(backup.applications().keySet(), ", ");
            throw RequestFailed.refused(
                    "The backup has no application " + DisplayFormatter.app(key) + "; it has " + has + ".");
        }
    }

    /** Returns the number of applications that were considered, whether they are published or skipped. */
    public int size() {
        return published.size() + existing.size() + deleted.size() + refused.size();
    }

    /** Returns one sentence for each reason why applications are not published. */
    public List<String> reasons() {
        List<String> reasons = new ArrayList<>();
        if (!existing.isEmpty()) {
            reasons.add("Left alone, as Kafka has them already: " + names(existing, ", ") + ".");
        }
        if (!deleted.isEmpty()) {
            reasons.add("Left deleted, as they were deleted after the backup: " + names(deleted, ", ")
                    + ". Name them with --app to bring them back.");
        }
        refused.forEach((key, problems) ->
                reasons.add(DisplayFormatter.app(key) + " is refused: " + String.join(" ", problems)));
        return reasons;
    }

    /** Returns the value of {@code --app} that brings back the deleted applications. */
    public String deletedNames() {
        return names(deleted, ",");
    }

    private static String names(Collection<AppKey> keys, String separator) {
        return keys.stream().map(DisplayFormatter::app).collect(Collectors.joining(separator));
    }

    /** Returns the plan without some of its applications, which are refused for the given reasons. */
    public RestorePlan refusing(Map<AppKey, List<String>> reasons) {
        Map<AppKey, JsonNode> still = new TreeMap<>(published);
        still.keySet().removeAll(reasons.keySet());
        Map<AppKey, List<String>> allRefused = new TreeMap<>(reasons);
        allRefused.putAll(refused);
        return new RestorePlan(still, existing, deleted, allRefused, rebuilds, warnings);
    }

    /**
     * Returns the plan in which clear values are sealed if the federation seals, so that they do not lie in {@code specs} in
     * clear. A baseline stays as the backup has it, because only Intake can add what the planner needs to know of a sealed value.
     */
    public RestorePlan sealedFor(FederationView view, Backup backup) {
        SealingStatus status = view.sealing().filter(known -> !known.undone()).orElse(null);
        if (status == null) {
            return this;
        }
        Map<AppKey, JsonNode> sealed = new TreeMap<>(published);
        Map<AppKey, List<String>> tooLarge = new TreeMap<>();
        List<Warning> allWarnings = new ArrayList<>(warnings);
        published.forEach((key, document) -> {
            ReadResult<byte[]> result = DocumentSealer.seal(Json.bytes(document), key.namespace(), status.publicKey());
            if (!result.isOk()) {
                tooLarge.put(key, result.sentences());
                return;
            }
            sealed.put(key, Json.tryRead(result.orElseThrow(), JsonNode.class).orElseThrow());
            UnfinishedRollout rollout = backup.rollouts().get(key);
            if (rollout != null && SecretSealer.hasClearValues(rollout.baseline())) {
                allWarnings.add(WarningCode.BASELINE_IN_CLEAR.of(DisplayFormatter.app(key)));
            }
        });
        return new RestorePlan(sealed, existing, deleted, refused, rebuilds, allWarnings).refusing(tooLarge);
    }
}

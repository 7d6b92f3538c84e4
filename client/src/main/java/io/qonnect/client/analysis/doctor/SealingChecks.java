package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.keys.KeyUsage;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.reason.WaitAdvisor;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks that a federation which seals Secrets has its keys, and processes that can use them. Other federations get no finding. */
final class SealingChecks {

    /** How long Intake may take to convert the stored applications after sealing was turned on or undone. */
    private static final Duration CONVERSION_TIME = Duration.ofMinutes(5);

    /** How long a failed beginning is shown. Nothing says so if the operator has given it up. */
    private static final Duration TROUBLE_SHOWN = Duration.ofDays(1);

    private final DiagnosisInput snapshot;
    private final FederationView view;
    private final SealingStatus status;

    private SealingChecks(DiagnosisInput snapshot, SealingStatus status) {
        this.snapshot = snapshot;
        this.view = snapshot.view();
        this.status = status;
    }

    static List<Finding> of(DiagnosisInput snapshot) {
        return snapshot.view()
                .sealing()
                .map(status -> new SealingChecks(snapshot, status).check())
                .orElseGet(() -> failedBeginning(snapshot).stream().toList());
    }

    /** Finds a Streams that is to seal and has never had keys, so that it has announced nothing. */
    private static Optional<Finding> failedBeginning(DiagnosisInput snapshot) {
        return snapshot.view()
                .lastEvent(EventReasons.SEALING_TROUBLE)
                .filter(event -> event.at().plus(TROUBLE_SHOWN).isAfter(snapshot.at()))
                .map(event -> Finding.warning(
                                Area.scoring,
                                "Streams could not begin to seal Secrets, and refuses applications that have any while it lacks keys.",
                                "Read the log of the Job that makes the keys, or make them with `keys create`.",
                                RunbookEntry.SEALING_TROUBLE)
                        .withHarm(Harm.atRisk)
                        .withSince(event.at())
                        .withDetail(DisplayFormatter.plain(event.message())));
    }

    private List<Finding> check() {
        Map<String, Set<AppKey>> users = KeyUsage.byKey(view.wishes().values());
        boolean sealedValues = !status.undone() || !users.isEmpty();
        List<Finding> findings = Stream.of(
                        trouble().filter(any -> sealedValues),
                        missingKeys(users),
                        unconverted(users),
                        earlierLead().filter(any -> sealedValues),
                        agentsWithoutKey().filter(any -> sealedValues))
                .flatMap(Optional::stream)
                .toList();
        return findings.isEmpty() ? List.of(Finding.ok(Area.scoring, summary())) : findings;
    }

    private String summary() {
        return status.undone()
                ? "Sealing is undone: Secrets are stored in clear."
                : "Secrets are sealed for the key " + status.publicKey().id()
                        + (status.refusesClear() ? ", and clear ones are refused." : ".");
    }

    private Optional<Finding> trouble() {
        return Optional.ofNullable(status.problem())
                .map(problem -> Finding.problem(
                                Area.scoring,
                                "Streams lacks the keys of the federation, or its setting for sealing is off.",
                                "Turn the setting on if it is off. " + WaitAdvisor.IMPORT_KEYS,
                                RunbookEntry.SEALING_TROUBLE)
                        .withDetail(DisplayFormatter.plain(problem)));
    }

    private Optional<Finding> missingKeys(Map<String, Set<AppKey>> users) {
        Map<String, Set<AppKey>> missing = new TreeMap<>(users);
        status.keyIds().forEach(missing::remove);
        return naming(
                missing.values().stream().flatMap(Set::stream),
                names -> Finding.problem(
                        Area.scoring,
                        "The federation lacks " + KeyUsage.names(missing.keySet()) + ", so the Secrets of " + names
                                + " do not open.",
                        WaitAdvisor.IMPORT_KEYS
                                + " If they are lost, publish these applications with their values again.",
                        RunbookEntry.KEY_MISSING));
    }

    /** Finds the applications that are not stored as the setting asks, as an earlier Streams leaves them. */
    private Optional<Finding> unconverted(Map<String, Set<AppKey>> users) {
        if (status.undone()) {
            return naming(
                    users.values().stream().flatMap(Set::stream),
                    names -> Finding.warning(
                            Area.versions,
                            "Sealing is undone, and the Secrets of " + names + " are still sealed.",
                            "Keep the keys, and do not go back to an earlier release, until Streams has stored them in clear.",
                            RunbookEntry.NOT_CONVERTED));
        }
        if (view.lastEvent(EventReasons.SEALING_CHANGED)
                .filter(event -> event.at().plus(CONVERSION_TIME).isAfter(snapshot.at()))
                .isPresent()) {
            return Optional.empty();
        }
        return naming(
                view.wishes().values().stream()
                        .filter(SealingChecks::hasClearValues)
                        .map(Wish::application),
                names -> Finding.warning(
                        Area.versions,
                        "The federation seals, and the Secrets of " + names + " are stored in clear.",
                        "Upgrade every instance of Streams, and read why in `"
                                + snapshot.commands().of("events") + "`. Change these values afterwards.",
                        RunbookEntry.NOT_CONVERTED));
    }

    private static boolean hasClearValues(Wish wish) {
        return wish.wanted().stream()
                .flatMap(spec -> spec.components().stream())
                .flatMap(component -> component.manifests().stream())
                .anyMatch(SecretSealer::hasClearValues);
    }

    /** Returns a finding about some applications, given their names as a list; empty if there are none. */
    private static Optional<Finding> naming(Stream<AppKey> applications, Function<String, Finding> finding) {
        List<AppKey> sorted = applications.distinct().sorted().toList();
        return sorted.isEmpty()
                ? Optional.empty()
                : Optional.of(finding.apply(NameList.of(
                                sorted.stream().map(DisplayFormatter::app).toList()))
                        .withSubjects(sorted.stream()
                                .limit(NameList.MAX_NAMED)
                                .map(Subject::of)
                                .toList()));
    }

    private Optional<Finding> earlierLead() {
        return view.isLedByEarlierRelease()
                ? Optional.of(Finding.problem(
                        Area.versions,
                        "The lead is of a release that cannot open sealed Secrets, so components with Secrets cannot start or change.",
                        "Upgrade all leads.",
                        RunbookEntry.TOO_OLD_FOR_SEALING))
                : Optional.empty();
    }

    private Optional<Finding> agentsWithoutKey() {
        List<String> clusters = view.clusters().keySet().stream()
                .filter(cluster -> view.heartbeat(cluster)
                        .filter(last -> last.publicKey() == null)
                        .isPresent())
                .sorted()
                .toList();
        return clusters.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warning(
                                Area.clusters,
                                "No component with Secrets can start or change in " + NameList.of(clusters)
                                        + ", where the agent has no key.",
                                WaitAdvisor.UPGRADE_AGENTS,
                                RunbookEntry.NO_AGENT_KEY)
                        .withHarm(Harm.atRisk)
                        .withSubjects(Subject.clusters(clusters)));
    }
}

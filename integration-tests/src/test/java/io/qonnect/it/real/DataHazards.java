package io.qonnect.it.real;

import static io.qonnect.it.real.BusyboxApplication.CLAIMS;
import static io.qonnect.it.real.JournalManifests.CLAIM;
import static io.qonnect.it.real.JournalManifests.CONTAINER;
import static io.qonnect.it.real.JournalManifests.POD;
import static io.qonnect.it.real.JournalManifests.asNonRoot;
import static io.qonnect.it.real.JournalManifests.claim;
import static io.qonnect.it.real.JournalManifests.cronJob;
import static io.qonnect.it.real.JournalManifests.deployment;
import static io.qonnect.it.real.JournalManifests.object;
import static io.qonnect.it.real.JournalManifests.service;
import static io.qonnect.it.real.JournalManifests.statefulSet;
import static io.qonnect.it.real.JournalManifests.with;
import static io.qonnect.it.real.JournalManifests.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.FailedTransfer;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The cases of {@link DataHazardIT}. */
final class DataHazards {
    private static final String JOURNAL = "journal";
    private static final String COMPONENT = "/spec/components/0";
    private static final ApiResource QUOTAS = new ApiResource("v1", "resourcequotas");
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");
    private static final ApiResource CLASSES = new ApiResource("storage.k8s.io/v1", "storageclasses");

    private DataHazards() {}

    static void neverStopsThePodOfADeletedClaim(JournalApplication app) throws IOException {
        app.start(with(statefulSet(), "/spec/volumeClaimTemplates/0/spec", "accessModes: [ReadWriteOncePod]"));
        String pod = app.uidInSource(ApiResource.PODS, "db-0");
        app.api(app.source).delete(CLAIMS, app.name, CLAIM);

        app.assertMoveRefused(CLAIM);

        assertThat(app.uidInSource(ApiResource.PODS, "db-0")).isEqualTo(pod);
    }

    static void refusesToStopForAClaimThatIsDeletedInTheLastRound(JournalApplication app) throws IOException {
        app.start(claim("files"), deployment("db", "files"));
        String workload = app.uidInSource(ApiResource.DEPLOYMENTS, "db");
        Path journal = app.volume(app.source, "files").resolve(JOURNAL);
        app.moveTo(app.destination);
        app.decisions()
                .await(
                        "the last backup before the stop has ended",
                        decision -> DataApplication.statusIn(decision)
                                .openTransfer()
                                .filter(move -> move.round() == 2 && move.step() == Transfer.Step.Prefill)
                                .isPresent());

        app.api(app.source).delete(CLAIMS, app.name, "files");

        app.decisions()
                .await(
                        "the move has failed",
                        decision ->
                                !DataApplication.statusIn(decision).failures().isEmpty());
        app.awaitFinding("files is being deleted");
        app.awaitLonger(journal, app.read(journal));
        assertThat(app.uidInSource(ApiResource.DEPLOYMENTS, "db")).isEqualTo(workload);
        assertThat(app.volume(app.destination, "files").resolve(JOURNAL)).isNotEmptyFile();
    }

    static void bringsBackWhatFailingPodsHaveWritten(JournalApplication app) throws IOException {
        nameSites(app);
        app.start(with(
                statefulSet("[ $SITE = " + app.source + " ] || { echo $SITE >visited; exit 1; }"),
                CONTAINER,
                "envFrom: [{configMapRef: {name: site}}]"));

        app.moveTo(app.destination);

        assertThat(app.awaitFailure().step()).isEqualTo(Transfer.Step.Start);
        assertThat(app.read(app.volume(app.source, CLAIM).resolve("visited"))).contains(app.destination);
    }

    static void leavesAClusterThatAdmitsNoClaim(JournalApplication app) throws IOException {
        app.openNamespaces();
        app.api(app.source)
                .create(
                        QUOTAS,
                        app.name,
                        object("v1", "ResourceQuota", "none", "spec: {hard: {persistentvolumeclaims: '0'}}"));

        app.publish(with(app.document(statefulSet()), COMPONENT, "tier: [fog, edge], startDeadline: 30s"));

        app.awaitServingIn(app.destination);
        assertThat(app.decisions().all())
                .flatMap(Decision::copies)
                .extracting(Copy::cluster)
                .startsWith(app.source);
        assertThat(app.moves()).isEmpty();
    }

    static void bindsClaimsThatOnePodMountsToOneNode(JournalApplication app) throws IOException {
        // with such requests, the scheduler spreads pods over the nodes
        String large = "resources: {requests: {cpu: 300m, memory: 200Mi}}";
        app.start(
                claim("photos"),
                claim("previews"),
                with(deployment("camera", "photos"), CONTAINER, large),
                with(deployment("scaler", "previews", "photos"), CONTAINER, large));

        app.move();

        app.assertContinued("photos", JOURNAL);
        app.assertContinued("previews", JOURNAL);
        assertThat(app.volume(app.destination, "photos"))
                .hasParentRaw(app.volume(app.destination, "previews").getParent());
    }

    static void namesAMissingSecretBeforeTheStop(JournalApplication app) throws IOException {
        app.openNamespaces();
        app.api(app.source).create(SECRETS, app.name, object("v1", "Secret", "licence", ""));
        app.start(with(statefulSet(), CONTAINER, "envFrom: [{secretRef: {name: licence}}]"));

        app.assertMoveRefused("Secret licence");
    }

    static void leavesAClusterWhereItNeverStarted(JournalApplication app) throws IOException {
        app.api(app.source).create(ApiResource.NAMESPACES, null, object("v1", "Namespace", app.name, ""));

        app.publish(with(app.document(statefulSet()), COMPONENT, "tier: [fog, edge], startDeadline: 1m"), "--wait");

        app.awaitServingIn(app.destination);
        assertThat(app.decisions().all())
                .flatMap(Decision::copies)
                .extracting(Copy::cluster)
                .startsWith(app.source);
        assertThat(app.moves()).isEmpty();
    }

    static void namesTheBackupOfAnotherApplication(JournalApplication app) throws IOException {
        app.start(claim("files"), deployment("db", "files"));
        ObjectNode other = object(
                "qonnect.io/v1alpha1",
                "Application",
                "other",
                "spec: {components: [{name: backup, placement: {clusterAffinity: {clusterNames: [" + app.source
                        + "]}}}]}");
        other.withObject("/metadata").put("namespace", app.name);
        other.withArray(COMPONENT + "/manifests").add(cronJob("@yearly", "cat journal", "files"));
        app.publish(other, "--wait");

        app.assertMoveRefused("nightly");
    }

    static void waitsForItsBackupAndTakesItAlong(JournalApplication app) throws IOException {
        String script = "date >/dumps/begun; until [ -e /dumps/go ]; do sleep 1; done; cp journal /dumps";
        app.start(statefulSet(), claim("dumps"), cronJob("* * * * *", script, CLAIM, "dumps"));
        Path dumps = app.volume(app.source, "dumps");
        app.read(dumps.resolve("begun"));

        app.moveTo(app.destination);
        app.decisions()
                .await(
                        "the move waits for the run",
                        decision ->
                                decision.pending().stream().anyMatch(pending -> pending.has(PendingReason.JOB_RUNS)));
        Files.createFile(dumps.resolve("go"));
        app.awaitArrival();

        assertThat(dumps.resolve(JOURNAL)).isNotEmptyFile();
        app.awaitLonger(app.volume(app.destination, "dumps").resolve(JOURNAL), app.read(journalInSource(app)));
        assertThat(app.api(app.source).list(new ApiResource("batch/v1", "cronjobs"), app.name, null))
                .isEmpty();
    }

    static void movesAFolderThatTheKubeletMade(JournalApplication app) throws IOException {
        app.start(with(asNonRoot(statefulSet()), CONTAINER + "/volumeMounts/0", "subPath: inner"));

        app.move();

        app.assertContinued(CLAIM, "inner/" + JOURNAL);
    }

    static void movesAReadOnlyFolder(JournalApplication app) throws IOException {
        app.start(asNonRoot(statefulSet("mkdir sealed && ln -s ../journal sealed/link && chmod 555 sealed")));

        app.move();

        app.assertContinued(CLAIM, "sealed/link");
        assertThat(Files.getPosixFilePermissions(
                        app.volume(app.destination, CLAIM).resolve("sealed")))
                .isEqualTo(PosixFilePermissions.fromString("r-xr-xr-x"));
    }

    static void fitsItsJobsIntoAQuota(JournalApplication app) throws IOException {
        limit(app, "limits.cpu: '1', limits.memory: 1Gi");
        app.start(with(statefulSet(), CONTAINER + "/resources", "limits: {cpu: 250m, memory: 256Mi}"));

        app.move();

        app.assertContinued(CLAIM, JOURNAL);
    }

    static void reportsAnObstacleBeforeAnyMove(JournalApplication app) throws IOException {
        limit(app, "count/jobs.batch: '0'");
        app.start(statefulSet());

        app.awaitFinding("allowance");

        assertThat(app.moves()).isEmpty();
    }

    private static void limit(JournalApplication app, String hard) {
        app.openNamespaces();
        for (String cluster : List.of(app.source, app.destination)) {
            app.api(cluster)
                    .create(
                            QUOTAS,
                            app.name,
                            object("v1", "ResourceQuota", "allowance", "spec: {hard: {" + hard + "}}"));
        }
    }

    static void keepsTheSizeOfAnExpandedClaim(JournalApplication app) throws IOException {
        app.api(app.source).patch(CLASSES, null, "local-path", yaml("allowVolumeExpansion: true"));
        app.start(statefulSet());
        app.api(app.source).patch(CLAIMS, app.name, CLAIM, yaml("spec: {resources: {requests: {storage: 3Gi}}}"));

        app.move();

        String size = app.get(app.destination, CLAIMS, CLAIM)
                .at("/spec/resources/requests/storage")
                .asText();
        assertThat(KubernetesQuantityParser.units(size).value()).contains(3L << 30);
    }

    static void warnsOfAnEmptyStartBesideAKeptClaim(JournalApplication app) throws IOException {
        ObjectNode kept = with(claim("files"), "/metadata", "annotations: {helm.sh/resource-policy: keep}");
        app.start(kept, deployment("db", "files"));
        app.move();
        app.delete();

        assertThat(app.publish(app.document(kept, deployment("db", "files"))))
                .contains("empty", "files in " + app.destination);
        assertThat(app.volume(app.destination, "files").resolve(JOURNAL)).isNotEmptyFile();
    }

    static void stopsASlowPodOnlyOnce(JournalApplication app) throws IOException {
        ObjectNode slow = with(statefulSet("trap 'sleep 70; exit' TERM"), POD, "terminationGracePeriodSeconds: 200");
        assertThat(app.startDocument(with(app.document(slow), COMPONENT + "/data", "maxPause: 1m")))
                .contains("terminationGracePeriodSeconds", "maxPause");

        app.moveTo(app.destination);
        FailedTransfer failure = app.awaitFailure();

        assertThat(failure.step()).isEqualTo(Transfer.Step.Save);
        assertThat(failure.message()).contains("not stopped");
        assertThat(DataApplication.statusIn(app.decisions().latest().orElseThrow()))
                .matches(DataStatus::hasGivenUp, "tries no further move");
    }

    static void keepsItsServiceUntilAMoveSucceeds(JournalApplication app) throws IOException {
        String slowStop = "trap 'date >stopping; until [ -e go ]; do sleep 1; done; exit' TERM";
        app.start(service(), with(statefulSet(slowStop), POD, "terminationGracePeriodSeconds: 120"));
        String service = app.uidInSource(ApiResource.SERVICES, "db");
        Path volume = app.volume(app.source, CLAIM);

        app.moveTo(app.destination);
        app.read(volume.resolve("stopping"));
        app.moveTo(app.source);
        app.decisions().await("the move is given up", decision -> DataApplication.isSettledIn(decision, app.source));
        Files.createFile(volume.resolve("go"));
        app.awaitServingIn(app.source);
        assertThat(app.uidInSource(ApiResource.SERVICES, "db")).isEqualTo(service);

        app.move();
        app.eventually(() -> assertThat(app.api(app.source).get(ApiResource.SERVICES, app.name, "db"))
                .isEmpty());
    }

    /** Gives both clusters a ConfigMap that tells the pods where they are. */
    private static void nameSites(JournalApplication app) {
        app.openNamespaces();
        for (String cluster : List.of(app.source, app.destination)) {
            app.api(cluster)
                    .create(
                            ApiResource.CONFIG_MAPS,
                            app.name,
                            object("v1", "ConfigMap", "site", "data: {SITE: " + cluster + "}"));
        }
    }

    static void returnsFromADestinationWhereItsPodsFail(JournalApplication app) throws IOException {
        nameSites(app);
        ObjectNode document = app.document(
                service(),
                with(
                        statefulSet("[ $SITE = " + app.source + " ] || exit 1"),
                        CONTAINER,
                        "envFrom: [{configMapRef: {name: site}}]"));
        // with a caller in the source, the Service is a stand-in during the move
        ObjectNode caller =
                yaml("{name: caller, connectivity: [{target: db}], placement: {clusterAffinity: {clusterNames: ["
                        + app.source + "]}}}");
        caller.putArray("manifests").add(deployment("caller"));
        document.withArray("/spec/components").add(caller);
        app.startDocument(document);
        JsonNode spec = app.get(app.source, ApiResource.SERVICES, "db").path("spec");
        String service = app.uidInSource(ApiResource.SERVICES, "db");
        Path journal = journalInSource(app);
        app.moveTo(app.destination);
        app.decisions().awaitStep(Transfer.Step.Start);
        String saved = app.read(journal);

        assertThat(app.awaitFailure().step()).isEqualTo(Transfer.Step.Start);

        app.awaitLonger(journal, saved);
        assertThat(app.moves())
                .filteredOn(move -> move.step() == Transfer.Step.Restore)
                .extracting(move ->
                        Objects.requireNonNull(move.backup()).snapshots().get(0).id())
                .as("the snapshots of both ways")
                .hasSizeGreaterThan(1)
                .satisfies(ids -> assertThat(Set.copyOf(ids)).hasSize(1));
        assertThat(app.uidInSource(ApiResource.SERVICES, "db")).isEqualTo(service);
        app.eventually(
                () -> assertThat(app.get(app.source, ApiResource.SERVICES, "db").path("spec"))
                        .isEqualTo(spec));
    }

    private static Path journalInSource(JournalApplication app) {
        return app.volume(app.source, CLAIM).resolve(JOURNAL);
    }
}

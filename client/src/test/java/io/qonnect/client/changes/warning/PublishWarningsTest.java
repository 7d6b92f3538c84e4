package io.qonnect.client.changes.warning;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.cronJob;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimPolicy;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishWarningsTest {
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");
    private static final String BALANCER = "{apiVersion: v1, kind: Service, metadata: {name: web},"
            + " spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}}";

    private final FederationView view = new FederationView();

    @Test
    void namesTheFieldOnceForAClaimThatNobodyLists() {
        ApplicationSpec spec = spec(
                "",
                component("web", "", deployment("web", "media")),
                component("resize", "", deployment("resize", "media")));

        assertThat(PublishWarnings.ofDocument(spec))
                .containsExactly(WarningCode.CLAIM_UNLISTED.of("media", "web and resize"));
        assertThat(PublishWarnings.ofDocument(spec.withClaims(Map.of("med*", ClaimPolicy.Pinned), true)))
                .isEmpty();
    }

    @Test
    void saysNothingOfAClaimThatAnotherComponentLists() {
        assertThat(PublishWarnings.ofDocument(spec(
                        "",
                        component("store", "tier: edge", claim("data"), deployment("store", "data")),
                        component("backup", "", deployment("backup", "data")))))
                .isEmpty();
    }

    @Test
    void namesComponentsThatCannotShareTheirClaim() {
        assertThat(PublishWarnings.ofDocument(spec(
                        "",
                        component("store", "tier: edge", claim("data"), deployment("store", "data")),
                        component("backup", "tier: cloud", deployment("backup", "data")))))
                .containsExactly(WarningCode.CLAIM_SPLIT.of("backup", "store", "data"));
    }

    @Test
    void letsComponentsBeApartWhoseClaimIsTheSameEverywhere() {
        ApplicationSpec spec = spec(
                "",
                component("web", "tier: edge", deployment("web", "nfs")),
                component("index", "tier: cloud", deployment("index", "nfs")));

        assertThat(PublishWarnings.ofDocument(spec.withClaims(Map.of("nfs", ClaimPolicy.SameEverywhere), true)))
                .isEmpty();
        assertThat(PublishWarnings.ofDocument(spec.withClaims(Map.of("nfs", ClaimPolicy.Pinned), true)))
                .containsExactly(WarningCode.CLAIM_SPLIT.of("index", "web", "nfs"));
    }

    @ParameterizedTest
    @CsvSource({
        "node-red-data, /data, emptyDir: {}, true",
        "home-assistant, /config, emptyDir: {}, true",
        "pg, /var/lib/postgresql/data/, emptyDir: {}, true",
        "volume, /bitnami/redis, emptyDir: {}, true",
        "storage, /srv/wiki, emptyDir: {sizeLimit: 1Gi}, true",
        "data, /data, emptyDir: {medium: Memory}, false",
        "data, /data, configMap: {name: data}, false",
        "data, /tmp/data, emptyDir: {}, false",
        "nginx, /var/cache/nginx, emptyDir: {}, false",
        "nginx, /var/lib/nginx, emptyDir: {}, false",
        "cache, /data, emptyDir: {}, false",
        "pg, /var/run/postgresql, emptyDir: {}, false",
        "empty-dir, /opt/bitnami/redis/etc, emptyDir: {}, false",
    })
    void remarksOnAnEmptyDirThatLooksLikeAStore(String volume, String path, String source, boolean remarked) {
        List<Warning> remarks =
                PublishWarnings.ofDocument(spec("", component("app", "", withVolume(volume, path, source))));

        assertThat(remarks)
                .hasSize(remarked ? 1 : 0)
                .allMatch(WarningCode.DATA_IN_EMPTY_DIR.of("Deployment", "app", path, volume)::equals);
    }

    @Test
    void saysNothingOfSettingsThatAnInitContainerRenders() {
        String rendered = withVolume("config", "/config", "emptyDir: {}")
                .replace(
                        "containers: [",
                        "initContainers: [{name: render, image: busybox,"
                                + " volumeMounts: [{name: config, mountPath: /out}]}], containers: [");

        assertThat(PublishWarnings.ofDocument(spec("", component("app", "", rendered))))
                .isEmpty();
    }

    @Test
    void warnsOfALostAddressOnlyIfTheComponentCanMove() {
        ApplicationSpec pinned = spec("", component("web", "", BALANCER, claim("data"), deployment("web", "data")));

        assertThat(PublishWarnings.ofDocument(pinned)).isEmpty();
        assertThat(PublishWarnings.ofDocument(pinned.withClaims(Map.of("data", ClaimPolicy.Disposable), true)))
                .extracting(Warning::code)
                .containsExactly(WarningCode.ADDRESS_LOST);
    }

    @Test
    void remarksOnceOnSchedulesThatAMoveMayShift() {
        ApplicationSpec spec = spec(
                "",
                component(
                        "jobs",
                        "",
                        cronJob("bill", "schedule: '0 3 * * *'"),
                        cronJob("mail", "schedule: '@daily'"),
                        cronJob("poll", "schedule: '*/5 * * * *'"),
                        cronJob("zoned", "schedule: '0 3 * * *', timeZone: Etc/UTC")));

        assertThat(PublishWarnings.ofDocument(spec)).containsExactly(WarningCode.NO_TIME_ZONE.of("bill, mail"));
    }

    @Test
    void saysBeforehandThatAListedClaimGetsTheDataThatIsStillKept() {
        ApplicationSpec spec = spec("", component("store", "", claim("data"), deployment("store", "data")));
        keep(
                new ExpiringClaim(AppKey.parse("bookinfo/former"), "data", AT),
                new ExpiringClaim(AppKey.parse("bookinfo/former"), "logs", AT),
                new ExpiringClaim(AppKey.parse("neighbour/shop"), "data", AT));

        assertThat(PublishWarnings.ofExpiringClaims(Bookinfo.KEY, spec, view))
                .containsExactly(
                        WarningCode.OLD_CLAIM_REUSED.of("data", "bookinfo/former", "edge-1", AT, "store", "bookinfo"));

        keep();
        assertThat(PublishWarnings.ofExpiringClaims(Bookinfo.KEY, spec, view)).isEmpty();
    }

    @Test
    void findsTheKeptClaimsOfAStatefulSet() {
        keep(new ExpiringClaim(Bookinfo.KEY, "data-db-0", AT));

        assertThat(PublishWarnings.ofExpiringClaims(
                        Bookinfo.KEY, spec("", component("db", "", statefulSet("db"))), view))
                .containsExactly(
                        WarningCode.OLD_CLAIM_REUSED.of("data-db-0", "bookinfo", "edge-1", AT, "db", "bookinfo"));
    }

    private void keep(ExpiringClaim... claims) {
        Report report = Report.of("i", 1, Heartbeat.builder(1000).build(), List.of(claims));
        view.accept(
                TopicRecord.withoutHeaders(Topics.reports("edge-1"), 0, 0, 0, Report.EXPIRING_KEY, Json.bytes(report)));
    }

    /** Returns the Deployment {@code app} with one volume, whose fields are {@code source}. */
    private static String withVolume(String volume, String path, String source) {
        return deployment("app")
                .replace("volumes: [", "volumes: [{name: " + volume + ", " + source + "}")
                .replace("image: main", "image: main, volumeMounts: [{name: " + volume + ", mountPath: " + path + "}]");
    }
}

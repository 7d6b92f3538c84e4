package io.qonnect.client.changes.warning;

import static io.qonnect.client.changes.dryrun.simulation.DataFederation.APP;
import static io.qonnect.client.changes.dryrun.simulation.DataFederation.HOME;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.changes.dryrun.simulation.DataFederation;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the warnings on a version with what a real lead then does. */
class StaleStartFinderTest {
    private static final String AWAY = "placement: {clusterAffinity: {exclude: [fog-energy]}}";
    private static final String AT_HOME = "placement: {clusterAffinity: {clusterNames: [fog-energy]}}";

    private final DataFederation federation = new DataFederation("");

    private static String withData(String fields) {
        return DataFederation.document("", fields);
    }

    private static String withoutData(String fields) {
        return withData(fields).replace("data: {store: keys, }", "");
    }

    private static String kept(String fields) {
        return withData(fields)
                .replace(
                        "metadata: {name: data}",
                        "metadata: {name: data, annotations: {helm.sh/resource-policy: keep}}");
    }

    private void publish(String document) {
        federation.publish(DataFederation.read(document)).run(40);
    }

    private List<Warning> warnings(String document) {
        return warnings(document, federation.view());
    }

    private List<Warning> warnings(String document, FederationView view) {
        Wish version = new Application(APP, DataFederation.read(document)).wish(99);
        List<Wish> kept = DataWarnings.needKeptVersions(version, view) ? federation.versions() : List.of();
        return DataWarnings.ofVersion(version, List.of(), kept, view).stream()
                .filter(warning ->
                        warning.code() != WarningCode.DATA_ADDED && warning.code() != WarningCode.DATA_REMOVED)
                .toList();
    }

    @Test
    void warnsOfAReturnToOutdatedData() {
        publish(withData(AWAY));
        assertThat(warnings(withoutData(""))).isEmpty();
        publish(withoutData(""));

        assertThat(warnings(withoutData(AT_HOME)))
                .containsExactly(WarningCode.STARTS_OUTDATED.of("db", HOME, "fog-cost"));
        assertThat(warnings(withoutData("placement: {clusterAffinity: {exclude: [fog-cost]}}")))
                .containsExactly(WarningCode.STARTS_EMPTY.of("db", HOME, "fog-cost"));

        publish(withoutData(AT_HOME));
        assertThat(federation.events())
                .filteredOn(Event::reason, EventReasons.DATA_FOUND)
                .singleElement()
                .extracting(Event::message)
                .asString()
                .containsSubsequence("outdated", "fog-cost");
    }

    @Test
    void warnsOfAnEmptyStartAwayFromTheHome() {
        publish(withoutData(""));
        assertThat(warnings(withoutData(AWAY))).containsExactly(WarningCode.STARTS_EMPTY.of("db", "", HOME));

        publish(withoutData(AWAY));
        assertThat(federation.db().cluster()).isEqualTo("fog-cost");
        assertThat(federation.events()).extracting(Event::reason).doesNotContain(EventReasons.DATA_MOVE_STARTED);
    }

    @Test
    void theRemedyTakesTheDataAlong() {
        publish(withoutData(""));
        assertThat(warnings(withData(AWAY))).isEmpty();

        publish(withData(AWAY));
        assertThat(federation.events()).extracting(Event::reason).contains(EventReasons.DATA_MOVE_COMPLETED);
    }

    @Test
    void aTierDoesNotGiveDataUp() {
        assertThat(warnings(withoutData("tier: edge"))).isEmpty();

        publish(withoutData("tier: edge"));
        assertThat(federation.db().cluster()).isEqualTo(HOME);
    }

    @Test
    void followsTheClaimsOfARenamedComponent() {
        publish(withoutData(""));
        String renamed = withoutData(AWAY).replace("- name: db", "- name: store");
        assertThat(warnings(renamed.replace(AWAY, ""))).isEmpty();
        assertThat(warnings(renamed)).containsExactly(WarningCode.STARTS_EMPTY.of("store", "", HOME));

        federation.publish(DataFederation.read(renamed));
        assertThat(federation.decision().copiesOf("store"))
                .extracting(Copy::cluster)
                .containsExactly("fog-cost");
    }

    @Test
    void warnsOfARenamedStatefulSet() {
        assertThat(warnings(withData("").replace("{name: db}", "{name: pg}")))
                .containsExactly(WarningCode.CLAIMS_REPLACED.of("db", "data-db-*", "data-pg-*"));
    }

    @Test
    void namesTheClusterOfAClaimThatADeletionKept() {
        publish(kept(AWAY));
        assertThat(warnings(kept(""))).isEmpty();
        federation.delete(false).run(5);

        assertThat(warnings(kept("")))
                .filteredOn(Warning::code, WarningCode.CLAIM_UNMANAGED)
                .flatMap(Warning::values)
                .containsSequence("data-db-*", "fog-cost");
        assertThat(warnings(kept(AT_HOME))).hasSize(1);
        assertThat(warnings(kept(AT_HOME.replace(HOME, "fog-cost")))).isEmpty();
    }

    @Test
    void stillWarnsWhenTheDecisionsAreTrimmed() {
        publish(kept(""));
        FederationView view = federation.delete(false).run(5).view();
        view.onRecordsLost(Topics.DECISIONS);

        assertThat(warnings(kept(""), view))
                .filteredOn(Warning::code, WarningCode.CLAIM_UNMANAGED)
                .flatMap(Warning::values)
                .containsSequence("data-db-*", "its cluster");
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void anUnmarkedClaimIsLeftOnlyByAnOrphanedApplication(boolean orphan, int warnings) {
        federation.delete(orphan).run(5);

        assertThat(warnings(withData(""))).hasSize(warnings);
    }
}

package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.SealedCommand;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the lead decides and sends for an application whose Secrets are sealed, with and without the keys. */
class SealedCommandTest {
    private static final String PASSWORD = "marked-password";
    private static final String POD =
            "{metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: db, envFrom: [{secretRef: {name: db}}]}]%s}}";
    private static final String DEPLOYMENT =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: "
                    + POD.formatted("") + "}}";
    private static final String JOB = "{apiVersion: batch/v1, kind: Job, metadata: {name: db}, spec: {template: "
            + POD.formatted(", restartPolicy: Never") + "}}";
    private static final String WEB = SpreadLead.component("web", "", "web:1");
    private static final String[] SHEET = {"db a=0.9 b=0.5", "web a=0.9 b=0.5"};

    private final Keyring keys = Keyring.generate();
    private final Map<String, SealingKey> agents = new TreeMap<>();
    private final DocumentLead shop = new DocumentLead();
    private final List<Wish> wishes = new ArrayList<>();

    /** The records of all command topics, oldest first. */
    private final List<ComponentOutputRecord> topics = new ArrayList<>();

    private OutputReconciler output = new OutputReconciler();
    private int carried;

    @BeforeEach
    void giveKeys() {
        giveLeadKeys(keys);
        Stream.of("a", "b").forEach(cluster -> startAgent(cluster, SealingKey.generate()));
    }

    @Test
    void onlyItsAgentReadsACommandWithSecrets() throws SealException {
        publish(sealed(spec(PASSWORD, DEPLOYMENT)));

        assertThat(topics)
                .noneMatch(record ->
                        text(record).contains(PASSWORD) || text(record).contains("config-hash"));
        assertThat(last("web", "a").action()).isEqualTo(Command.Action.Run);
        assertThat(opened("a").objects().toString()).contains(PASSWORD);
        SealedCommand content = Objects.requireNonNull(last("db", "a").sealed());
        assertThatExceptionOfType(SealException.class)
                .isThrownBy(() -> content.open("b", LeadFixture.APP.component("db"), agent("a")));
        assertThatExceptionOfType(SealException.class)
                .isThrownBy(() -> content.open("a", LeadFixture.APP.component("web"), agent("a")));
        assertThat(content.forLeads()).isNull();
    }

    @Test
    void turningSealingOnAndOffSendsTheSameCommandAndDecidesNothing() throws SealException {
        ApplicationSpec clear = spec(PASSWORD, DEPLOYMENT);
        publish(clear);
        Command before = last("db", "a");
        int decisions = shop.lead.log.size();

        restate(sealed(clear));
        assertThat(last("db", "a").action()).isEqualTo(Command.Action.Sealed);
        assertThat(opened("a")).isEqualTo(before);

        restate(clear);
        assertThat(last("db", "a")).isEqualTo(before);
        assertThat(shop.lead.log).hasSize(decisions);
    }

    @Test
    void aNewLeadAndARotationSendNothing() throws SealException {
        publish(sealed(spec(PASSWORD, DEPLOYMENT)));
        int sent = topics.size();

        replaceLead(keys.rotated());

        assertThat(topics).hasSize(sent);
    }

    @Test
    void anAgentWithANewKeyGetsItsCommandAgain() throws SealException {
        publish(sealed(spec(PASSWORD, DEPLOYMENT)));
        Command before = opened("a");

        startAgent("a", SealingKey.generate());

        assertThat(opened("a")).isEqualTo(before);
    }

    @Test
    void withoutTheKeyNothingStopsAndTheOthersFailOver() throws SealException {
        publish(sealed(spec(PASSWORD, DEPLOYMENT)));
        Command running = last("db", "a");

        replaceLead(null);
        assertThat(shop.pending("db"))
                .contains(PendingReason.KEY_MISSING.code(), keys.newest().id());
        publish(sealed(spec("second-password", DEPLOYMENT)));
        shop.lead.pass(Duration.ofMinutes(5));
        assertThat(shop.states()).containsExactly("db@a:Serving", "web@a:Serving");

        shop.loseCluster("a");
        settle();
        assertThat(shop.states())
                .contains("db@a:Stranded", "web@b:Serving")
                .noneMatch(state -> state.startsWith("db@b"));
        assertThat(last("db", "a")).isEqualTo(running);

        giveLeadKeys(keys);
        settle();
        assertThat(opened("b").objects().toString()).contains("second-password");
        assertThat(shop.lead.decision().pending()).isEmpty();
    }

    @Test
    void aClusterWhoseAgentHasNoKeyIsPassedOver() throws SealException {
        startAgent("a", null);

        publish(sealed(spec(PASSWORD, DEPLOYMENT)));

        assertThat(shop.states()).containsExactly("db@b:Serving", "web@a:Serving");
    }

    @Test
    void aCopyUnderAnAgentWithoutAKeyKeepsItsVersionUntilTheAgentHasOne() throws SealException {
        publish(sealed(spec(PASSWORD, DEPLOYMENT)));
        startAgent("a", null);

        publish(sealed(spec("second-password", DEPLOYMENT)));
        shop.lead.pass(Duration.ofMinutes(5));
        assertThat(shop.states()).containsExactly("db@a:Serving", "web@a:Serving");
        assertThat(shop.pending("db")).contains(PendingComponent.NO_AGENT_KEY);

        startAgent("a", SealingKey.generate());
        settle();
        assertThat(opened("a").objects().toString()).contains("second-password");
        assertThat(shop.lead.decision().pending()).isEmpty();
    }

    @Test
    void aDeletionNeedsNoKey() throws SealException {
        publish(sealed(spec(PASSWORD, DEPLOYMENT)));
        replaceLead(null);

        give(Wish.builder(LeadFixture.APP, 2, ApplicationSpecHasher.DELETED)
                .deleted(true)
                .build());
        shop.lead.drain();
        carry();

        assertThat(last("db", "a").action()).isEqualTo(Command.Action.Stop);
    }

    @Test
    void aCompletedJobStaysDoneAndItsRecordHasNoUnkeyedHash() throws SealException {
        ApplicationSpec clear = spec(PASSWORD, JOB);
        publish(clear);
        shop.lead.completes("db", "a");
        String unkeyed = done();

        restate(sealed(clear));
        String keyed = done();
        assertThat(keyed).isNotEqualTo(unkeyed);

        publish(sealed(clear));
        assertThat(done()).isEqualTo(keyed);
    }

    @Test
    void aNewLeadHidesAnEntryWhoseVersionIsGone() throws SealException {
        Stream.of("a", "b")
                .forEach(cluster -> shop.lead.declare(
                        cluster, open -> open.withConnectivity(TestRecords.connectivity(null, "one", null, Map.of()))));
        publish(sealed(withEntry("", "old-key")), "web a=0.9 b=0.1");
        Wish next = new Application(
                        LeadFixture.APP, sealed(withEntry(", placement: {clusterAffinity: {exclude: [a]}}", "new-key")))
                .wish(2);
        wishes.clear();
        shop.lead.endTerm();
        give(next);
        shop.lead.sheet("web b=0.1 a=NotInAffinity");

        replaceLead(keys);
        settle();

        assertThat(opened("web-entry", "a").objects().toString())
                .contains("old-key", "controller\":\"qonnect")
                .doesNotContain("new-key");
        assertThat(topics).noneMatch(record -> text(record).contains("old-key"));
    }

    @Test
    void theBaselineIsStoredSealedAndAnEqualValueStartsNoWaves() throws SealException {
        ApplicationSpec clear = SpreadLead.spec(
                "rollout: {waves: [1], soak: 1m}",
                List.of(SpreadLead.component("db", "spread: {clusters: All}", "db:1", secret("db", PASSWORD))));
        publish(clear, "db a=0.9 b=0.5");
        shop.lead.pass(Duration.ofMinutes(3));
        assertThat(String.valueOf(shop.lead.baseline())).contains(PASSWORD);

        restate(sealed(clear));
        assertThat(String.valueOf(shop.lead.baseline()))
                .contains(SealedValue.PREFIX)
                .doesNotContain(PASSWORD);

        publish(sealed(clear), "db a=0.9 b=0.5");
        assertThat(shop.lead.decision().copies()).extracting(Copy::generation).containsOnly(2L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"spread: {clusters: All}", "spread: {clusters: 2}", "entry: Stays", "entry: Follows"})
    void aKeyThatComesBackEndsTheWaitOfEveryKindOfComponent(String fields) throws SealException {
        Stream.of("a", "b")
                .forEach(cluster -> shop.lead.declare(
                        cluster, open -> open.withConnectivity(TestRecords.connectivity(null, "one", null, Map.of()))));
        String[] sheet = {"web a=0.9 b=0.1", "web-entry a=0.9 b=0.1"};
        publish(sealed(withIngress(fields, "old-key")), sheet);
        List<String> running = shop.states();

        replaceLead(null);
        publish(sealed(withIngress(fields, "new-key")), sheet);
        int decisions = shop.lead.log.size();
        shop.lead.pass(Duration.ofMinutes(5));
        assertThat(shop.lead.log.subList(decisions, shop.lead.log.size()))
                .noneMatch(decision -> decision.kind().isChange());
        assertThat(shop.states()).isEqualTo(running);
        assertThat(shop.lead.decision().pending())
                .isNotEmpty()
                .allMatch(pending -> pending.has(PendingReason.KEY_MISSING));

        giveLeadKeys(keys);
        settle();
        assertThat(shop.states()).isEqualTo(running);
        assertThat(shop.lead.decision().pending()).isEmpty();
        assertThat(shop.lead.decision().copies()).extracting(Copy::generation).containsOnly(2L);
    }

    @Test
    void aRestoreWithoutTheKeyAdoptsTheRunningCopyOnceTheKeyIsThere() throws SealException {
        replaceLead(null);
        shop.lead.report(
                "b",
                ComponentReport.builder(LeadFixture.APP.component("db"), new Stamp(1, 1), 0, CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .build());

        publish(sealed(spec(PASSWORD, DEPLOYMENT)), "db a=0.9 b=0.9", "web a=0.9");
        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.pending("db")).contains(PendingReason.KEY_MISSING.code());

        giveLeadKeys(keys);
        settle();
        assertThat(shop.states()).containsExactly("db@b:Serving", "web@a:Serving");
    }

    private String done() {
        return Objects.requireNonNull(
                Objects.requireNonNull(shop.lead.decision().choice(Slot.first("db")))
                        .done());
    }

    private static String secret(String name, String value) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, stringData: {password: " + value + "}}";
    }

    private static ApplicationSpec spec(String password, String workload) {
        return SpreadLead.spec(
                "", List.of("{name: db, manifests: [" + workload + ", " + secret("db", password) + "]}", WEB));
    }

    private static ApplicationSpec withEntry(String placement, String key) {
        return withIngress("entry: {policy: Follows, overlap: 5m}" + placement, key);
    }

    private static ApplicationSpec withIngress(String fields, String key) {
        String ingress =
                "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {tls: [{secretName: tls}], defaultBackend: {service: {name: web, port: {number: 80}}}}}";
        return SpreadLead.spec("", List.of(SpreadLead.component("web", fields, "web:1", ingress, secret("tls", key))));
    }

    private ApplicationSpec sealed(ApplicationSpec spec) throws SealException {
        return SealedSpecs.edit(
                spec, manifest -> SecretSealer.seal(manifest, LeadFixture.APP.namespace(), keys, clear -> List.of()));
    }

    private void publish(ApplicationSpec spec, String... sheet) {
        give(new Application(LeadFixture.APP, spec).wish(wishes.isEmpty() ? 1 : shop.lead.generation() + 1));
        shop.lead.sheet(sheet.length == 0 ? SHEET : sheet);
        settle();
    }

    /** Stores the newest version in another form, as Intake does when the setting changes. */
    private void restate(ApplicationSpec spec) {
        give(new Application(LeadFixture.APP, spec).wish(shop.lead.generation()));
        shop.lead.drain();
        carry();
    }

    private void give(Wish wish) {
        wishes.add(wish);
        shop.lead.wish(wish);
        output.onWish(wish);
    }

    private void giveLeadKeys(@Nullable Keyring keyring) {
        shop.lead.give(new LeadInput.KeysRead(keyring == null ? Set.of() : Set.copyOf(keyring.keyIds())));
        if (keyring != null) {
            output.onKeys(keyring);
        }
        shop.lead.drain();
    }

    private void startAgent(String cluster, @Nullable SealingKey key) {
        agents.compute(cluster, (same, earlier) -> key);
        shop.lead.agentKeys.compute(cluster, (same, earlier) -> key == null ? null : key.publicKey());
        output.onAgentKey(cluster, shop.lead.agentKeys.get(cluster));
        shop.lead.pass(Duration.ofSeconds(1));
        carry();
    }

    private void replaceLead(@Nullable Keyring keyring) {
        shop.replaceLead();
        output = new OutputReconciler();
        giveLeadKeys(keyring);
        shop.lead.agentKeys.forEach(output::onAgentKey);
        wishes.forEach(output::onWish);
        topics.forEach(this::readBack);
        shop.lead.log.subList(0, carried).forEach(decision -> output.onDecision(decision, null));
        carry();
    }

    private void settle() {
        shop.lead.settle();
        carry();
    }

    private void carry() {
        send();
        for (; carried < shop.lead.log.size(); carried++) {
            output.onDecision(shop.lead.log.get(carried), null);
            send();
        }
    }

    private void send() {
        while (output.hasPendingWork()) {
            List<ComponentOutputRecord> commands = output.next(Integer.MAX_VALUE).stream()
                    .filter(record -> record.cluster() != null)
                    .toList();
            topics.addAll(commands);
            commands.forEach(this::readBack);
        }
    }

    private void readBack(ComponentOutputRecord record) {
        output.onCommandTail(Objects.requireNonNull(record.cluster()), record.key(), record.value());
    }

    private static String text(ComponentOutputRecord record) {
        return record.value() == null ? "" : new String(record.value(), StandardCharsets.UTF_8);
    }

    private Command last(String component, String cluster) {
        return topics.stream()
                .filter(record -> cluster.equals(record.cluster())
                        && record.key().component().equals(component))
                .reduce((first, second) -> second)
                .map(ComponentOutputRecord::value)
                .flatMap(value -> Json.tryRead(value, Command.class))
                .orElseThrow();
    }

    private SealingKey agent(String cluster) {
        return Objects.requireNonNull(agents.get(cluster));
    }

    private Command opened(String cluster) throws SealException {
        return opened("db", cluster);
    }

    private Command opened(String component, String cluster) throws SealException {
        return Objects.requireNonNull(last(component, cluster).sealed())
                .open(cluster, LeadFixture.APP.component(component), agent(cluster));
    }

    @Test
    void aPauseReachesTheAgentInTheSealedCommandAndOutlastsTheEndOfSealing() throws SealException {
        ApplicationSpec clear = spec(PASSWORD, DEPLOYMENT);
        publish(sealed(clear));

        shop.setPaused(true);
        settle();
        Command paused = opened("a");
        restate(clear);

        assertThat(paused.paused()).isTrue();
        assertThat(last("db", "a")).isEqualTo(paused);
    }
}

package io.qonnect.client.analysis.whatif;

import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.ServerDryRun;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests questions about applications that have an owner, a tenant, an entry, sealed values or a pause, or no decision yet. */
class WhatIfFeaturesTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String BY_COST = "qos: {weights: {cost: 1}}";

    private final SettledFederation federation = new SettledFederation()
            .cluster("cheap", 10, "price=1 EUR/h", "power=200 W")
            .cluster("middle", 10, "price=2 EUR/h", "power=150 W")
            .cluster("dear", 10, "price=4 EUR/h", "power=100 W");

    private WhatIfAnswer ask(WhatIfQuestion question) {
        return WhatIfEvaluator.answer(federation.state(), question, SettledFederation.NOW);
    }

    private static String web(String fields, String manifests) {
        return SettledFederation.component("shop", "web", 1000, manifests)
                .replace("{name: web,", "{name: web, " + fields);
    }

    @Test
    void printsNoCommandThatAHubWouldRefuse() {
        federation.application("shop", 1, "").settle().ownedBy("shop", "hub/main");

        WhatIfAnswer answer =
                ask(WhatIfQuestion.of(new WhatIfQuestion.Weights("shop", Map.of("cost", 0.0, "energy", 1.0))));

        assertThat(answer.moves()).extracting(WhatIfAnswer.Move::to).containsExactly("dear");
        assertThat(answer.commands()).isEmpty();
        assertThat(answer.remarks()).anySatisfy(remark -> assertThat(remark).containsSubsequence("hub", "shop"));
    }

    @Test
    void aFailoverStaysWithinTheClustersOfTheTenant() {
        federation.tenant("shop", "cheap", "dear").application("shop", 1, "").settle();

        assertThat(ask(WhatIfQuestion.ofLostClusters("cheap")).moves())
                .extracting(WhatIfAnswer.Move::to)
                .containsExactly("dear");
    }

    @Test
    void aPauseHoldsUpADrainButNoFailover() {
        federation
                .application("shop", 1, "")
                .settle()
                .decided("shop", decision -> decision.pause(new Pause(SettledFederation.NOW, "ops")));

        assertThat(ask(WhatIfQuestion.draining("cheap")).blocked())
                .singleElement()
                .extracting(WhatIfAnswer.Blocked::why)
                .asString()
                .contains("unpaused");
        assertThat(ask(WhatIfQuestion.ofLostClusters("cheap")).moves())
                .extracting(WhatIfAnswer.Move::to)
                .containsExactly("middle");
    }

    @Test
    void anEntryThatStaysHoldsUpADrain() {
        String balancer =
                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: shop-web}, ports: [{port: 80}]}},";
        federation
                .application("shop", BY_COST, List.of(web("entry: Stays,", balancer)))
                .settle();

        assertThat(ask(WhatIfQuestion.draining("cheap")).blocked())
                .anyMatch(left ->
                        left.component().equals("web-entry") && left.why().contains("address"));
    }

    @Test
    void aSealedApplicationNeedsNoPrivateKeyAndGoesOnlyToAgentsWithAKey() throws SealException {
        Keyring keys = Keyring.generate();
        ApplicationSpec clear = spec(
                BY_COST,
                web("", "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: example}},"));
        federation
                .withAgentKeys("cheap", "dear")
                .publish(
                        SHOP,
                        SealedSpecs.edit(
                                clear, manifest -> SecretSealer.seal(manifest, "shop", keys, any -> List.of())))
                .settle();

        assertThat(ask(WhatIfQuestion.ofLostClusters("cheap")).moves())
                .extracting(WhatIfAnswer.Move::from, WhatIfAnswer.Move::to)
                .containsExactly(tuple("cheap", "dear"));
    }

    @Test
    void beforeTheFirstDecisionOfARestoreTheReportsSayWhereAComponentRuns() {
        DryRunInput before = federation
                .application("shop", 1, "")
                .settle()
                .set("cheap", "price=2.01 EUR/h")
                .state()
                .situation();
        DryRunInput restored = new DryRunInput(
                before.systemId(), before.epoch(), before.clusters(), before.wishes(), Map.of(), Set.of());

        WhatIfAnswer answer = WhatIfEvaluator.answer(
                new DryRunSnapshot(restored, Map.of(), true), WhatIfQuestion.draining("cheap"), SettledFederation.NOW);

        assertThat(answer.moves())
                .extracting(WhatIfAnswer.Move::from, WhatIfAnswer.Move::to)
                .containsExactly(tuple("cheap", "middle"));
    }

    @Test
    void theDryRunOfARollbackPlacesByTheValuesOfToday() {
        Wish first = federation
                .application("shop", 1, "")
                .settle()
                .state()
                .situation()
                .wishes()
                .get(SHOP);
        federation
                .application("shop", "qos: {weights: {energy: 1}}", List.of(web("", "")))
                .settle()
                .set("cheap", "price=3 EUR/h");
        ApplicationSpec again = ApplicationChange.republishing(
                        SHOP, federation.state().written(Objects.requireNonNull(first)), ChangeHeaders.NONE)
                .orElseThrow()
                .request()
                .spec();

        DryRunResult result = new ServerDryRun(federation.state())
                .run(new Application(SHOP, Objects.requireNonNull(again)).wish(3), List.of())
                .outlook();

        assertThat(result.places()).containsExactly(new DryRunResult.Place("web", "dear", "middle", null, null));
    }
}

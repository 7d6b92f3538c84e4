package io.qonnect.admission.application;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.cronJob;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.SharedObjectFinder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectScopeTest {
    private static final String POLICY =
            "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {podSelector: %s}}";
    private static final String DATABASE =
            "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {instances: 1}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | web report db",
                "{matchLabels: {app: web}} | web",
                "{matchLabels: {app: other}} | ''",
                "{matchExpressions: [{key: app, operator: NotIn, values: [web]}]} | report db",
                "{matchLabels: {qonnect.io/component: report}} | report"
            })
    void networkPolicyGoesWhereItsPodsRun(String selector, String components) {
        assertThat(String.join(" ", receiversOf(POLICY.formatted(selector)))).isEqualTo(components);
    }

    @Test
    void budgetWithoutSelectorSelectsNothing() {
        String budget =
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: p}, spec: {minAvailable: 1%s}}";

        assertThat(receiversOf(budget.formatted(""))).isEmpty();
        assertThat(receiversOf(budget.formatted(", selector: {matchLabels: {app: web}}")))
                .containsExactly("web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Deployment", "deployment"})
    void autoscalerGoesToItsWorkload(String kind) {
        assertThat(receiversOf(
                        "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: p}, spec: {maxReplicas: 3,"
                                + " scaleTargetRef: {apiVersion: apps/v1, kind: " + kind + ", name: web}}}"))
                .containsExactly("web");
    }

    @Test
    void scaledObjectBringsItsAuthenticationAndSecret() {
        ApplicationSpec spec = application(
                "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: p}, spec: {scaleTargetRef: {name: web}, triggers: [{type: kafka, authenticationRef: {name: login}}]}}",
                "{apiVersion: keda.sh/v1alpha1, kind: TriggerAuthentication, metadata: {name: login}, spec: {secretTargetRef: [{parameter: password, name: kafka, key: k}]}}",
                "{apiVersion: v1, kind: Secret, metadata: {name: kafka}}");

        assertThat(spec.component("web").orElseThrow().shared())
                .containsExactly("ScaledObject.keda.sh/p", "Secret/kafka", "TriggerAuthentication.keda.sh/login");
    }

    @Test
    void namesThePoliciesThatAnEarlierVersionLacks() {
        ApplicationSpec spec = application(POLICY.formatted("{}"));
        SharedObjectFinder finder = new SharedObjectFinder(spec.components());
        ComponentSpec web = spec.component("web").orElseThrow();

        assertThat(finder.missingPolicies(web)).isEmpty();
        assertThat(finder.missingPolicies(web.withShared(List.of()))).containsExactly("NetworkPolicy/p");
    }

    private static List<String> receiversOf(String policy) {
        return application(policy).components().stream()
                .filter(component -> !component.shared().isEmpty())
                .map(ComponentSpec::name)
                .toList();
    }

    private static ApplicationSpec application(String... policies) {
        return spec(
                "",
                component("base", "", policies),
                component("web", "", deployment("web")),
                component("report", "", cronJob("report", "schedule: '@daily'")),
                component("db", "", DATABASE),
                component("files", "", claim("files")));
    }
}

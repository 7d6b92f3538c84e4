package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.kubernetes.client.ApiPathResolver;
import io.qonnect.agent.reconcile.api.ApiFailure;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyNamespaceCheckTest {
    /** Creation time of the namespace. */
    private static final String BEGIN = "2026-03-01T10:00:00Z";

    private static final String SOON = "2026-03-01T10:00:05Z";
    private static final String LATER = "2026-03-01T12:00:00Z";
    private static final String LONG_AGO = "2025-01-01T00:00:00Z";

    private final FakeApiServer server = new FakeApiServer();
    private final EmptyNamespaceCheck contents =
            new EmptyNamespaceCheck(server.http(), new ApiPathResolver(server.http()));

    @BeforeEach
    void createEmptyNamespace() {
        server.at("/api/v1", kinds("configmaps", "pods", "resourcequotas", "secrets", "serviceaccounts"))
                .at(
                        "/apis",
                        "{'groups': [{'name': 'networking.k8s.io', 'preferredVersion': "
                                + "{'groupVersion': 'networking.k8s.io/v1'}, 'versions': []}]}")
                .at("/apis/networking.k8s.io/v1", kinds("networkpolicies"))
                .at("/api/v1/namespaces/shop", "{'metadata': {'name': 'shop', 'creationTimestamp': '" + BEGIN + "'}}");
        for (String namespace : new String[] {"shop", "qonnect-system"}) {
            for (String plural : new String[] {"configmaps", "pods", "resourcequotas", "secrets", "serviceaccounts"}) {
                server.at("/api/v1/namespaces/" + namespace + "/" + plural, "{'items': []}");
            }
            server.at("/apis/networking.k8s.io/v1/namespaces/" + namespace + "/networkpolicies", "{'items': []}");
        }
    }

    @AfterEach
    void end() {
        server.close();
    }

    /**
     * These objects must be recognised by name, because a platform may add them to some namespaces only, and not to the
     * agent's namespace.
     */
    @ParameterizedTest
    @CsvSource({
        "configmaps, kube-root-ca.crt",
        "configmaps, istio-ca-root-cert",
        "configmaps, istio-ca-crl",
        "configmaps, openshift-service-ca.crt",
        "resourcequotas, gke-resource-quotas",
        "serviceaccounts, default",
        "serviceaccounts, builder"
    })
    void ignoresObjectsOfKnownPlatforms(String plural, String name) throws ApiFailure {
        holds("shop", plural, name, LATER);

        assertThat(contents.hasOnlyPlatformObjects("shop")).isTrue();
    }

    @Test
    void findsObjectsOfPeople() throws ApiFailure {
        holds("shop", "configmaps", "mine", SOON);

        assertThat(contents.hasOnlyPlatformObjects("shop")).isFalse();
    }

    @Test
    void ignoresObjectsCreatedWithEveryNamespace() throws ApiFailure {
        holds("shop", "resourcequotas", "of-this-company", SOON);
        holds("qonnect-system", "resourcequotas", "of-this-company", LONG_AGO);

        assertThat(contents.hasOnlyPlatformObjects("shop")).isTrue();
    }

    @Test
    void ignoresObjectsAddedToAllNamespacesAtOnce() throws ApiFailure {
        holds("shop", "configmaps", "authorities-of-this-company", LATER);
        holds("qonnect-system", "configmaps", "authorities-of-this-company", LATER);

        assertThat(contents.hasOnlyPlatformObjects("shop")).isTrue();
    }

    /**
     * A Secret of the same name in the agent's namespace does not show that the platform created it: people may copy a
     * pull secret to both namespaces.
     */
    @Test
    void findsSecretsCopiedByPeople() throws ApiFailure {
        holds("shop", "secrets", "registry", LATER);
        holds("qonnect-system", "secrets", "registry", LATER);
        assertThat(contents.hasOnlyPlatformObjects("shop")).isFalse();

        holds("shop", "secrets", "registry", SOON);
        assertThat(contents.hasOnlyPlatformObjects("shop")).isTrue();
    }

    @Test
    void ignoresOwnedObjectsExceptPods() throws ApiFailure {
        String owned = "{'items': [{'metadata': {'name': 'bundle', 'ownerReferences': [{'kind': 'Bundle'}]}}]}";
        server.at("/api/v1/namespaces/shop/configmaps", owned);
        assertThat(contents.hasOnlyPlatformObjects("shop")).isTrue();

        server.at("/api/v1/namespaces/shop/pods", owned);
        assertThat(contents.hasOnlyPlatformObjects("shop")).isFalse();
    }

    @Test
    void ignoresGeneratedSecretsOfAServiceAccount() throws ApiFailure {
        secretOfAccount("builder-dockercfg-x7p2k");
        assertThat(contents.hasOnlyPlatformObjects("shop")).isTrue();

        secretOfAccount("token-for-our-pipeline");
        assertThat(contents.hasOnlyPlatformObjects("shop")).isFalse();
    }

    private void secretOfAccount(String name) {
        server.at(
                "/api/v1/namespaces/shop/secrets",
                "{'items': [{'metadata': {'name': '" + name
                        + "', 'annotations': {'kubernetes.io/service-account.name': 'builder'}}}]}");
    }

    private void holds(String namespace, String plural, String name, String created) {
        server.at(
                "/api/v1/namespaces/" + namespace + "/" + plural,
                "{'items': [{'metadata': {'name': '" + name + "', 'creationTimestamp': '" + created + "'}}]}");
    }

    private static String kinds(String... plurals) {
        StringBuilder resources = new StringBuilder();
        for (String plural : plurals) {
            resources
                    .append(resources.isEmpty() ? "" : ",")
                    .append("{'name':'" + plural + "','kind':'K','namespaced':true,'verbs':['list']}");
        }
        return "{'resources':[" + resources + "]}";
    }
}

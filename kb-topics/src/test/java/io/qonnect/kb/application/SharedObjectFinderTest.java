package io.qonnect.kb.application;

import static io.qonnect.kb.fixture.ShopObjects.component;
import static io.qonnect.kb.fixture.ShopObjects.configMap;
import static io.qonnect.kb.fixture.ShopObjects.deployment;
import static io.qonnect.kb.fixture.ShopObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.fixture.ShopObjects;
import io.qonnect.kb.fixture.SpecBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedObjectFinderTest {
    @Test
    void sharesTheConfigMapThatAnotherComponentLists() {
        assertThat(sharedWith(
                        component("worker", deployment("worker", "settings", "unlisted")),
                        component("web", configMap("settings", "1"), configMap("other", "1"))))
                .containsExactly("ConfigMap/settings");
    }

    @Test
    void sharesAnAccountWithItsRolesAndPullSecrets() {
        ObjectNode worker = deployment("worker");
        worker.withObject("/spec/template/spec").put("serviceAccountName", "robot");
        ObjectNode account = object("v1", "ServiceAccount", "robot");
        account.putArray("imagePullSecrets").addObject().put("name", "registry");
        ObjectNode binding = object("rbac.authorization.k8s.io/v1", "RoleBinding", "leases");
        binding.putObject("roleRef").put("kind", "Role").put("name", "leases");
        binding.putArray("subjects").addObject().put("kind", "ServiceAccount").put("name", "robot");

        assertThat(sharedWith(
                        component("worker", worker),
                        component(
                                "web",
                                account,
                                binding,
                                object("rbac.authorization.k8s.io/v1", "Role", "leases"),
                                object("v1", "Secret", "registry"))))
                .containsExactly("Role/leases", "RoleBinding/leases", "Secret/registry", "ServiceAccount/robot");
    }

    @Test
    void sharesSecretsOfVolumesAndOfIngresses() {
        ObjectNode worker = deployment("worker");
        worker.withObject("/spec/template/spec")
                .putArray("volumes")
                .addObject()
                .put("name", "key")
                .putObject("secret")
                .put("secretName", "key");
        ObjectNode ingress = object("networking.k8s.io/v1", "Ingress", "shop");
        ingress.withObject("/spec").putArray("tls").addObject().put("secretName", "tls");

        assertThat(sharedWith(
                        component("worker", worker, ingress),
                        component("web", object("v1", "Secret", "key"), object("v1", "Secret", "tls"))))
                .containsExactly("Secret/key", "Secret/tls");
    }

    @Test
    void sharesNothingThatIsAmbiguousOrHasPlaceholders() {
        ComponentSpec worker = component("worker", deployment("worker", "twice", "filled"));
        List<ComponentSpec> all = List.of(
                worker,
                component("fog", configMap("twice", "1"), configMap("filled", "${edge.host}")),
                component("edge", configMap("twice", "2")));

        assertThat(SharedObjectFinder.resolve(all).get(0).shared()).isEmpty();
        assertThat(new SharedObjectFinder(all).unshareable(worker)).containsExactly("ConfigMap/filled");
    }

    @Test
    void leavesTheHashOfAWishAsItWas() {
        ComponentSpec worker = component("worker", deployment("worker", "settings"));
        ComponentSpec web = component("web", configMap("settings", "1"));

        assertThat(ApplicationSpecHasher.of(ShopObjects.spec(worker, web).build()))
                .isEqualTo(ApplicationSpecHasher.of(
                        new SpecBuilder().component(worker).component(web).build()));
    }

    private static List<String> sharedWith(ComponentSpec user, ComponentSpec owner) {
        return SharedObjectFinder.resolve(List.of(user, owner)).get(0).shared();
    }
}

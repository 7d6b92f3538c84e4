package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.application.ObjectIds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what commands say of objects and fields that QONNECT must leave alone. */
class ToolMarkCommandTest {
    private final DocumentLead shop = new DocumentLead();

    @Test
    void skippedObjectIsNamedSoThatTheAgentDoesNotDeleteIt() {
        String frozen = withMetadata(claim("data"), "annotations: {kustomize.toolkit.fluxcd.io/reconcile: disabled}");

        shop.publish(spec("", component("web", "", deployment("web"), frozen)), "web a=0.9");

        assertThat(shop.command("web", "a").skipped()).containsExactly("PersistentVolumeClaim/data");
    }

    @Test
    void deletionHookOfAnEarlierWishIsNotRunInANewCopy() {
        ApplicationSpec earlier = spec("", component("web", "", deployment("web"), job("wipe")));
        ((ObjectNode) earlier.components().get(0).manifests().get(1))
                .withObject("/metadata/annotations")
                .put("argocd.argoproj.io/hook", "PostDelete");

        shop.publish(earlier, "web a=0.9");

        assertThat(shop.command("web", "a").objects()).extracting(ObjectIds::of).containsExactly("Deployment/web");
    }

    @Test
    void ignoredFieldsTravelWithASharedObject() {
        String keys = component(
                "keys",
                "ignoreDifferences: [{kind: Secret, jsonPointers: [/data/token]}]",
                "{apiVersion: v1, kind: Secret, metadata: {name: login}}");
        String reader = deployment("web").replace("image: main", "image: main, envFrom: [{secretRef: {name: login}}]");

        shop.publish(spec("", keys, component("web", "", reader)), "keys a=0.9", "web b=0.9");

        assertThat(shop.command("web", "b").ignoreDifferences())
                .containsExactly(
                        new IgnoredFields("Secret", "login", List.of("/data/token"), IgnoredFields.OnMove.Wait));
    }
}

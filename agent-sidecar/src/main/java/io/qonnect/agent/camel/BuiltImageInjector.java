package io.qonnect.agent.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.camel.CamelTraitEditor;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BuiltImage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets an integration run the image that another cluster has built for the same manifests, as {@code kamel promote}
 * does. The image is chosen when the integration is created. An annotation records the choice, so that a running
 * integration is not changed later.
 */
final class BuiltImageInjector {
    private static final Logger LOG = LoggerFactory.getLogger(BuiltImageInjector.class);
    private static final String TAKEN = "qonnect.io/built-image";

    /** The Camel K trait properties that may be set along with an image from another cluster. */
    private static final List<String> SETTINGS =
            List.of("camel.runtime-provider", "camel.runtime-version", "jvm.classpath");

    private BuiltImageInjector() {}

    /** Returns the image from another cluster that a live object reuses; null = none. */
    static @Nullable BuiltImage reusedImage(JsonNode live) {
        String text = live.at("/metadata/annotations").path(TAKEN).asText();
        return text.isEmpty()
                ? null
                : Json.tryRead(text.getBytes(StandardCharsets.UTF_8), BuiltImage.class)
                        .orElse(null);
    }

    /**
     * Makes an integration use an image that another cluster has built, if a suitable image is among the given ones.
     *
     * @param live the live object; null = there is none
     * @param source hash of the object's manifests; an image is reused only if it was built from the same hash
     * @param offered the images that other clusters have built
     */
    static void add(
            ObjectNode object, @Nullable JsonNode live, String source, List<BuiltImage> offered, MemberClusterApi api)
            throws ApiFailure {
        ObjectRef ref = ObjectRef.of(object);
        BuiltImage image = live == null ? choose(ref, source, offered, api) : reusedImage(live);
        if (image == null || !image.source().equals(source)) {
            return;
        }
        if (live != null && cannotPull(ref, image, api)) {
            LOG.info(
                    "an image of another cluster cannot be pulled, so it is built here object={} image={}",
                    ref.text(),
                    image.image());
            return;
        }
        object.withObject("/metadata/annotations").put(TAKEN, Json.text(image));
        String ownClasspath =
                CamelTraitEditor.of(object, "jvm").path("classpath").asText();
        CamelTraitEditor.set(object, "container.image", image.image());
        image.settings().forEach((property, value) -> {
            boolean extended = property.equals("jvm.classpath") && !ownClasspath.isEmpty();
            if (SETTINGS.contains(property)) {
                CamelTraitEditor.set(object, property, extended ? value + ":" + ownClasspath : value);
            }
        });
    }

    /**
     * Returns whether a pod fails to pull the image. The pods are checked directly, because Camel K's status shows a
     * failed pull only for a while.
     */
    private static boolean cannotPull(ObjectRef ref, BuiltImage image, MemberClusterApi api) throws ApiFailure {
        return api.list("v1", "Pod", ref.namespace(), CamelKindHandler.POD_LABEL + "=" + ref.name()).stream()
                .flatMap(pod -> pod.at("/status/containerStatuses").valueStream())
                .anyMatch(container -> container.path("image").asText().equals(image.image())
                        && HealthIssue.FAILED_PULL.contains(
                                container.at("/state/waiting/reason").asText()));
    }

    /**
     * Returns an image built by another cluster that fits the object; null = none. Only images in the registry to which
     * this cluster pushes its own builds are accepted.
     */
    private static @Nullable BuiltImage choose(
            ObjectRef ref, String source, List<BuiltImage> offered, MemberClusterApi api) throws ApiFailure {
        try {
            for (BuiltImage image : offered) {
                if (image.object().equals(ref.id())
                        && image.source().equals(source)
                        && CamelInstallation.read(api).pushesTo(image.image())
                        && image.architecture().equals(IntegrationKitReader.architecture(api))) {
                    return image;
                }
            }
        } catch (ApiFailure failure) {
            if (!failure.lacksPermission()) {
                throw failure;
            }
            LOG.info(
                    "the registry of this cluster is unknown, so the image is built here object={} why={}",
                    ref.text(),
                    failure.getMessage());
        }
        return null;
    }
}

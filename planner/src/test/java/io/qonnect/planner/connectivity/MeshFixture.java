package io.qonnect.planner.connectivity;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ServedApi;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Builds applications in which productpage calls reviews. The further component {@code details} lists Istio's objects. */
public final class MeshFixture {

    public static final String INJECT = "sidecar.istio.io/inject: 'true'";
    public static final String STRICT = object("PeerAuthentication", "mtls: {mode: STRICT}");

    private MeshFixture() {}

    /** Returns an object named {@code x}. */
    public static String object(String kind, String spec) {
        String group = kind.endsWith("Route")
                ? "gateway.networking.k8s.io"
                : kind.contains("Auth") ? "security.istio.io" : "networking.istio.io";
        return "{apiVersion: %s/v1, kind: %s, metadata: {name: x}, spec: {%s}}".formatted(group, kind, spec);
    }

    /** Returns the application, with further labels for all pods. */
    public static Application application(String labels, String... objects) {
        return read("components: "
                + List.of(
                        component("productpage", labels, "connectivity: [{target: reviews}]"),
                        component("reviews", labels, ""),
                        component("ratings", labels, ""),
                        component("details", labels, "", objects)));
    }

    public static Application read(String spec) {
        return ApplicationReader.read(
                        ("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {" + spec
                                        + "}}")
                                .getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
    }

    public static String component(String name, String labels, String fields, String... objects) {
        return """
     {name: %1$s, manifests: [
       {apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{name: http, port: 9080}]}},
       {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}},
         template: {metadata: {labels: {app: %1$s, %2$s}}, spec: {containers: [{name: main, image: web}]}}}},
       %4$s], %3$s}""".formatted(name, labels, fields, String.join(", ", objects));
    }

    /** Returns an application as a release stored it that shared no mesh objects. */
    public static Application ofEarlierRelease(Application application) {
        ApplicationSpec spec = application.spec();
        return new Application(
                application.key(),
                spec.withComponents(spec.components().stream()
                        .map(component -> component.withShared(List.of()))
                        .toList()));
    }

    /** Returns the API of a cluster with Istio. */
    public static ServedApi istio(String... operators) {
        return new ServedApi(
                "v1.34.3",
                Map.of(
                        "networking.istio.io/v1",
                        List.of("DestinationRule", "VirtualService"),
                        "security.istio.io/v1",
                        List.of("AuthorizationPolicy", "PeerAuthentication")),
                List.of(operators),
                null,
                null,
                null);
    }
}

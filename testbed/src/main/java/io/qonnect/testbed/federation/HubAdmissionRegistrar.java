package io.qonnect.testbed.federation;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.gateway.hub.ChangeAuthor;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.kubernetes.ApiErrorResponseException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.process.Folders;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Gives a hub on this machine the admission policies of the chart, and its webhooks on the loopback interface. */
final class HubAdmissionRegistrar {
    private static final String API_VERSION = "admissionregistration.k8s.io/v1";
    private static final ApiResource POLICIES = new ApiResource(API_VERSION, "validatingadmissionpolicies");
    private static final ApiResource POLICY_BINDINGS =
            new ApiResource(API_VERSION, "validatingadmissionpolicybindings");
    private static final List<String> WRITES = List.of("CREATE", "UPDATE");

    private final ClusterApiClient hub;
    private final int port;
    private final CertificateAuthority authority;

    /** Creates a registrar, and the webhooks' certificate in the folder {@code tls}. */
    HubAdmissionRegistrar(ClusterApiClient hub, int port, Path tls) {
        this.hub = hub;
        this.port = port;
        authority = CertificateAuthority.create("hub", tls);
        authority.identity("tls");
    }

    /** Creates the policies with their bindings. Returns false if the hub does not serve these kinds. */
    boolean registerPolicies() {
        try {
            for (String file : List.of("orphan-policy.yaml", "author-policy.yaml")) {
                var documents = StrictDocumentParser.readAll(Folders.resource(HubAdmissionRegistrar.class, file)
                                .getBytes(StandardCharsets.UTF_8))
                        .orElseThrow();
                hub.create(POLICIES, null, documents.get(0).value());
                hub.create(POLICY_BINDINGS, null, documents.get(1).value());
            }
            return true;
        } catch (ApiErrorResponseException refused) {
            if (refused.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw refused;
            }
            return false;
        }
    }

    void registerValidatingWebhooks() {
        String specChanges =
                "object == null || oldObject == null || object.metadata.generation != oldObject.metadata.generation";
        register(
                "ValidatingWebhookConfiguration",
                List.of(
                        webhook("applications", "/validate", List.of("applications"), WRITES, specChanges),
                        webhook(
                                "tenants",
                                "/validate",
                                List.of("tenants"),
                                List.of("CREATE", "UPDATE", "DELETE"),
                                specChanges)));
    }

    void registerAuthorWebhook() {
        String note = ".metadata.?annotations[?'" + ChangeAuthor.NOTE + "']";
        String specOrNoteChanges =
                "oldObject == null || object.?spec != oldObject.?spec || object" + note + " != oldObject" + note;
        register(
                "MutatingWebhookConfiguration",
                List.of(webhook("author", "/author", List.of("applications", "tenants"), WRITES, specOrNoteChanges)));
    }

    private void register(String kind, List<Map<String, Object>> webhooks) {
        Map<String, Object> configuration = Map.of(
                "apiVersion", API_VERSION, "kind", kind, "metadata", Map.of("name", "qonnect"), "webhooks", webhooks);
        hub.create(
                new ApiResource(API_VERSION, kind.toLowerCase(Locale.ROOT) + "s"),
                null,
                Json.mapper().valueToTree(configuration));
    }

    private Map<String, Object> webhook(
            String name, String path, List<String> resources, List<String> operations, String condition) {
        Map<String, Object> rule = Map.of(
                "apiGroups",
                List.of("qonnect.io"),
                "apiVersions",
                List.of("*"),
                "resources",
                resources,
                "operations",
                operations);
        Map<String, Object> client = Map.of(
                "url",
                "https://127.0.0.1:" + port + path,
                "caBundle",
                Folders.read(authority.certificate()).getBytes(StandardCharsets.UTF_8));
        return Map.ofEntries(
                Map.entry("name", name + ".qonnect.io"),
                Map.entry("admissionReviewVersions", List.of("v1")),
                Map.entry("sideEffects", "None"),
                Map.entry("failurePolicy", "Ignore"),
                Map.entry("rules", List.of(rule)),
                Map.entry("matchConditions", List.of(Map.of("name", "changes", "expression", condition))),
                Map.entry("clientConfig", client));
    }
}

package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the needs of a SecretStore of External Secrets. Many providers fall back to the identity of the operator's pod, so a
 * store is free only if it is known to log in with a Secret or ServiceAccount of its own namespace.
 */
public final class SecretStoreScanner {
    /** Providers that have no login other than with the credentials that the store names. */
    private static final Set<String> WITHOUT_FALLBACK = Set.of("""
            barbican beyondtrust beyondtrustworkloadcredentials bitwardensecretsmanager chef cloudrusm conjur delinea doppler
            dvls fake fortanix github gitlab keepersecurity nebiusmysterybox ngrok onboardbase onepassword onepasswordSDK ovh
            passbolt passworddepot previder pulumi scaleway secretserver senhasegura webhook""".split("\\s+"));

    private static final String VAULT_REFERENCES = """
            appRole/secretRef cert/secretRef gcp/secretRef/secretAccessKeySecretRef gcp/workloadIdentity/serviceAccountRef
            iam/jwt/serviceAccountRef iam/secretRef/secretAccessKeySecretRef jwt/secretRef
            jwt/kubernetesServiceAccountToken/serviceAccountRef kubernetes/secretRef kubernetes/serviceAccountRef
            ldap/secretRef tokenSecretRef userPass/secretRef""";

    private static final String GOOGLE_REFERENCES = """
            secretRef/secretAccessKeySecretRef workloadIdentity/serviceAccountRef workloadIdentityFederation/serviceAccountRef
            workloadIdentityFederation/awsSecurityCredentials/awsCredentialsSecretRef""";

    private static final String INFISICAL_REFERENCES = """
            jwtAuthCredentials/jwt ldapAuthCredentials/ldapPassword ociAuthCredentials/privateKey
            tokenAuthCredentials/accessToken universalAuthCredentials/clientSecret""";

    private SecretStoreScanner() {}

    public static void scan(JsonNode store, NeedCollector needs) {
        JsonNode providers = store.at("/spec/provider");
        AnnotationScanner.scanAnyObject(store, needs);
        for (Map.Entry<String, JsonNode> provider : providers.properties()) {
            if (!hasOwnCredentials(provider.getKey(), provider.getValue())) {
                needs.addField(
                        "secretStore." + provider.getKey(),
                        provider.getValue(),
                        "may log in to " + SafeText.quoted(provider.getKey())
                                + " as the shared operator, instead of with a Secret or ServiceAccount of its own",
                        SharedCredentialScanner.RISK);
            }
        }
        for (JsonNode reference : providers.findParents("name")) {
            needs.addNamespace(
                    reference.path("namespace").asText(),
                    "credentials " + reference.path("name").asText(),
                    "takes credentials from");
        }
        if (providers.has("webhook")) {
            // the operator returns whatever this URL answers to its pod. The spaces are those of templates in the path
            AnnotationScanner.scanUrl(providers.at("/webhook/url").asText().replace(" ", "%20"), needs);
        }
    }

    private static boolean hasOwnCredentials(String provider, JsonNode settings) {
        JsonNode auth = settings.path("auth");
        return switch (provider) {
            // Akeyless' secretRef hides the type of access, which may be the identity of the pod
            case "akeyless" ->
                usesOnly(settings.path("authSecretRef"), "kubernetesAuth/secretRef kubernetesAuth/serviceAccountRef");
            case "aws" -> usesOnly(auth, "jwt/serviceAccountRef secretRef/secretAccessKeySecretRef");
            case "azurekv" ->
                switch (settings.path("authType").asText("ServicePrincipal")) {
                    case "ServicePrincipal" -> !settings.path("authSecretRef").isEmpty();
                    case "WorkloadIdentity" -> hasReference(settings, "serviceAccountRef");
                    default -> false;
                };
            case "crd", "kubernetes" ->
                hasReference(settings, "authRef") || usesOnly(auth, "cert/clientKey serviceAccount token/bearerToken");
            // a credConfig can name files of the operator's pod
            case "gcpsm" -> usesOnly(auth, GOOGLE_REFERENCES) && auth.findValue("credConfig") == null;
            case "ibm" -> usesOnly(auth, "secretRef/secretApiKeySecretRef");
            case "infisical" -> usesOnly(auth, INFISICAL_REFERENCES);
            case "openBao", "vault" -> usesOnly(auth, VAULT_REFERENCES);
            case "oracle" ->
                switch (settings.path("principalType").asText("")) {
                    case "", "UserPrincipal" -> usesOnly(auth, "secretRef/privatekey");
                    case "Workload" -> hasReference(settings, "serviceAccountRef");
                    default -> false;
                };
            case "volcengine" -> usesOnly(auth, "secretRef/secretAccessKey");
            case "yandexcertificatemanager", "yandexlockbox" -> usesOnly(auth, "authorizedKeySecretRef");
            default -> WITHOUT_FALLBACK.contains(provider);
        };
    }

    /**
     * Whether a store has a login method, and each of its methods has one of the references. One safe method is not enough,
     * because the operator chooses among them.
     *
     * @param references paths that begin with their method, separated by white space
     */
    private static boolean usesOnly(JsonNode auth, String references) {
        Set<String> safe = Stream.of(references.split("\\s+"))
                .filter(path -> hasReference(auth, path))
                .map(path -> path.split("/", 2)[0])
                .collect(Collectors.toSet());
        return !safe.isEmpty()
                && auth.properties().stream()
                        .filter(field -> field.getValue().isObject())
                        .allMatch(method -> safe.contains(method.getKey()));
    }

    private static boolean hasReference(JsonNode parent, String path) {
        return SpecFieldTable.isSet(parent.at("/" + path + "/name"));
    }
}

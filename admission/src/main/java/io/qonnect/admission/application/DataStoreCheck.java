package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.problem.ErrorCodes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Checks the Secret that {@code data.store} names, if the application provides it. No message quotes one of its values.
 */
final class DataStoreCheck {
    private static final String ADDRESS = "RESTIC_REPOSITORY";

    /** The beginning of the masks that stand for hidden values. Another check refuses them, and says so. */
    private static final String MASK = "***";

    private final ValueChecks checks;
    private final List<UnresolvedComponent> drafts;
    private final ApplicationSpec spec;

    DataStoreCheck(ValueChecks checks, List<UnresolvedComponent> drafts, ApplicationSpec spec) {
        this.checks = checks;
        this.drafts = drafts;
        this.spec = spec;
    }

    void check(UnresolvedComponent draft, ComponentSpec component) {
        String store = draft.data().orElseThrow().store();
        List<Manifest> own = providers(List.of(draft), store);
        List<Manifest> providers = own.isEmpty() ? providers(drafts, store) : own;
        if (providers.isEmpty()) {
            return;
        }
        Manifest provider = providers.get(0);
        boolean follows = DataObjects.of(spec, component).stream()
                .anyMatch(object -> ObjectIds.of(object).equals(provider.id()));
        if (hasPlaceholders(provider)) {
            refuse(
                    provider.at(),
                    "is the store of " + component.name() + ", and has placeholders",
                    "both clusters of a move must reach one store under one address",
                    "Write the store's address itself");
        } else if (!follows) {
            refuse(
                    provider.at(),
                    "is " + provider.id() + ", the store of " + component.name() + ", but would not go where "
                            + component.name() + " goes",
                    "components share a Secret only if it is listed once, and never an ExternalSecret",
                    "List it in " + component.name() + ", under a name of its own if others need it too");
        } else if (provider.kind() == ManifestKind.Secret) {
            checkKeys(provider, component.name());
        }
    }

    private static List<Manifest> providers(List<UnresolvedComponent> components, String store) {
        return components.stream()
                .flatMap(component -> component.manifests().stream())
                .filter(object -> DataObjects.secretOf(object.object())
                        .filter(store::equals)
                        .isPresent())
                .toList();
    }

    private boolean hasPlaceholders(Manifest provider) {
        return EndpointPlaceholderResolver.in(provider.object().toString()).stream()
                .anyMatch(placeholder -> spec.component(placeholder.component()).isPresent());
    }

    private void checkKeys(Manifest secret, String component) {
        List<String> missing = DataSpec.REQUIRED_KEYS.stream()
                .filter(key -> !secret.object().path("data").has(key)
                        && !secret.object().path("stringData").has(key))
                .toList();
        if (!missing.isEmpty()) {
            refuse(
                    secret.at(),
                    "is the store of " + component + ", and lacks " + String.join(", ", missing),
                    "a store has the keys " + String.join(", ", DataSpec.REQUIRED_KEYS),
                    "Add " + (missing.size() == 1 ? "that key" : "those keys"));
        }
        clearAddress(secret.object())
                .filter(address -> !address.startsWith("s3:") && !address.startsWith(MASK))
                .ifPresent(address -> refuse(
                        secret.at(),
                        "is the store of " + component + ", and its " + ADDRESS + " does not begin with s3:",
                        "data moves through an S3-compatible object store",
                        "Write it like s3:https://s3.example.org/bucket"));
    }

    /** Returns the store's address; empty = it is missing, sealed or no base64. */
    private static Optional<String> clearAddress(JsonNode secret) {
        JsonNode text = secret.path("stringData").path(ADDRESS);
        if (text.isTextual()) {
            return Optional.of(text.textValue());
        }
        try {
            return Optional.ofNullable(secret.path("data").path(ADDRESS).textValue())
                    .map(encoded -> Base64.getDecoder().decode(encoded.replaceAll("[\r\n]", "")))
                    .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private void refuse(LocatedValue at, String found, String why, String fix) {
        checks.add(at.problem(ErrorCodes.CANNOT_MOVE_DATA, found, why, fix));
    }
}

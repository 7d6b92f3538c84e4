package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import java.util.ArrayList;
import java.util.List;

/** Applies {@link SecretSealer} to specifications, whose manifests others share and nobody may change. */
public final class SealedSpecs {
    private SealedSpecs() {}

    /** Changes the Secrets of a manifest in place. */
    public interface SecretEditor {
        void edit(JsonNode manifest) throws SealException;
    }

    public static boolean hasSealedValues(ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .anyMatch(SealedSpecs::isSealed);
    }

    /** Whether the commands of a component carry sealed values: its own, or those of objects that it shares. */
    public static boolean hasSealedValues(ApplicationSpec spec, ComponentSpec component) {
        return component.manifests().stream().anyMatch(SealedSpecs::isSealed)
                || spec.sharedManifests(component).stream().anyMatch(SealedSpecs::isSealed);
    }

    private static boolean isSealed(JsonNode manifest) {
        return !SecretSealer.sealedValues(manifest).isEmpty();
    }

    /** Returns a copy with clear values. */
    public static ApplicationSpec open(ApplicationSpec spec, String namespace, Keyring keys) throws SealException {
        return edit(spec, manifest -> SecretSealer.open(manifest, namespace, keys));
    }

    /** Returns a copy in which an editor has changed each manifest that has a Secret. */
    public static ApplicationSpec edit(ApplicationSpec spec, SecretEditor editor) throws SealException {
        List<ComponentSpec> components = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            List<JsonNode> manifests = new ArrayList<>(component.manifests());
            for (int i = 0; i < manifests.size(); i++) {
                if (!SecretSealer.secrets(manifests.get(i)).isEmpty()) {
                    manifests.set(i, manifests.get(i).deepCopy());
                    editor.edit(manifests.get(i));
                }
            }
            components.add(component.withManifests(manifests));
        }
        return spec.withComponents(components);
    }
}

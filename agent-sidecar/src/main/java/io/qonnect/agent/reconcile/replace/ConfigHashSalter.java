package io.qonnect.agent.reconcile.replace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.fields.ConfigChangePropagator;
import io.qonnect.agent.reconcile.handover.AdoptedPodTemplatePreserver;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Salts the configuration hash on a pod template, so that the hash does not reveal a Secret. Anyone who may read the
 * workload could otherwise try passwords until the hash matches. The salt is an annotation of the Secret, so it is
 * known only to those who can read the Secret anyway.
 *
 * <p>A template that has the unsalted hash keeps it until its configuration changes, so that its pods keep running.
 */
public final class ConfigHashSalter {
    private static final String SALT = "qonnect.io/salt";
    private static final int HASH_LENGTH = 16;

    private final Command command;
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final Map<ObjectRef, JsonNode> live;

    /**
     * Creates the salter for one command.
     *
     * @param live the command's Secrets that exist
     */
    public ConfigHashSalter(
            Command command, MemberClusterApi api, OwnershipLabeler objectLabels, Map<ObjectRef, JsonNode> live) {
        this.command = command;
        this.api = api;
        this.objectLabels = objectLabels;
        this.live = live;
    }

    /**
     * Adds a salt to the Secrets among the objects, and salts the configuration hashes of the workloads. The objects
     * are changed in place.
     */
    public void salt(List<JsonNode> objects) throws ApiFailure {
        IdentityHashMap<JsonNode, String> salts = new IdentityHashMap<>();
        for (JsonNode object : objects) {
            if (ConfigChangePropagator.isSecret(ObjectRef.of(object))) {
                salts.put(object, saltOf((ObjectNode) object));
            }
        }
        for (JsonNode object : objects) {
            String path = OwnershipLabeler.template(ObjectRef.of(object));
            if (path != null && !hash(object, path).isEmpty()) {
                String salt = salts.entrySet().stream()
                        .filter(secret -> ConfigReferenceFinder.isHashed(secret.getKey(), object.at(path)))
                        .map(Map.Entry::getValue)
                        .sorted()
                        .collect(Collectors.joining(" "));
                if (!salt.isEmpty()) {
                    saltHash(object, path, salt);
                }
            }
        }
    }

    /**
     * Returns the salt of a Secret. For an existing Secret without a salt annotation, the salt is the Secret's uid. The
     * uid is random, is protected as well as the Secret's data, and is known before the annotation is written.
     */
    private String saltOf(ObjectNode secret) {
        JsonNode existing = live.get(ObjectRef.of(secret));
        JsonNode annotation = existing == null
                ? MissingNode.getInstance()
                : existing.at("/metadata/annotations").path(SALT);
        String salt = existing == null
                ? UUID.randomUUID().toString()
                : annotation.asText(existing.at("/metadata/uid").asText());
        if (existing == null || annotation.isTextual() || !objectLabels.hasStamp(existing, command.stamp())) {
            secret.withObject("/metadata/annotations").put(SALT, salt);
        }
        return salt;
    }

    private void saltHash(JsonNode workload, String path, String salt) throws ApiFailure {
        String plain = hash(workload, path);
        JsonNode existing = api.find(ObjectRef.of(workload)).orElse(MissingNode.getInstance());
        String running = hash(existing, path);
        if (running.equals(plain) || isAdoptedWith(workload, existing, path)) {
            return;
        }
        // keep the current hash if this command has already applied the workload: a deleted Secret is recreated with a
        // new salt, which must not restart the pods
        boolean applied = !running.isEmpty()
                && objectLabels.isOf(existing, command.component().application())
                && objectLabels.hasStamp(existing, command.stamp());
        String salted = Sha256.hex((plain + " " + salt).getBytes(StandardCharsets.UTF_8))
                .substring(0, HASH_LENGTH);
        ((ObjectNode) workload.at(path + "/metadata/annotations"))
                .put(ConfigReferenceFinder.CONFIG_HASH, applied ? running : salted);
    }

    /**
     * Returns whether the workload was adopted and its pod template, with the unsalted hash, is unchanged since the
     * adoption. Such a workload keeps its pods.
     */
    private boolean isAdoptedWith(JsonNode workload, JsonNode existing, String path) {
        ObjectNode marked = objectLabels.mark(workload, command.component(), command.stamp());
        AdoptedPodTemplatePreserver.keep(marked, existing);
        return hash(marked, path).isEmpty();
    }

    private static String hash(JsonNode workload, String template) {
        return workload.at(template + "/metadata/annotations")
                .path(ConfigReferenceFinder.CONFIG_HASH)
                .asText();
    }
}

package io.qonnect.gateway.hub;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the API server whether an Application resource may be stored. Only the document itself is validated:
 * callers of the webhook are not authenticated, so they must learn nothing about the federation.
 */
public final class AdmissionReviewHandler {
    private String uid = "";
    private @Nullable HubResource resource;
    private @Nullable HubResource old;

    private AdmissionReviewHandler() {}

    /** Returns the reply to an AdmissionReview of {@code admission.k8s.io/v1}. */
    public static byte[] answer(byte[] review) throws IOException {
        AdmissionReviewHandler request = new AdmissionReviewHandler();
        try (JsonParser in = ResourceParser.open(new ByteArrayInputStream(review))) {
            ResourceParser.fields(in, name -> {
                if (name.equals("request")) {
                    ResourceParser.fields(in, field -> request.read(field, in));
                }
            });
        }
        if (request.uid.isEmpty()) {
            throw new IOException("the body has no request.uid");
        }
        return Json.bytes(request.reply());
    }

    private void read(String field, JsonParser in) throws IOException {
        if (in.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        switch (field) {
            case "uid" -> uid = in.getText();
            case "object" -> resource = ResourceParser.resource(in);
            case "oldObject" -> old = ResourceParser.resource(in);
            default -> {}
        }
    }

    private ObjectNode reply() {
        List<String> problems = problems();
        ObjectNode reply = Json.mapper()
                .createObjectNode()
                .put("apiVersion", "admission.k8s.io/v1")
                .put("kind", "AdmissionReview");
        ObjectNode response = reply.putObject("response").put("uid", uid).put("allowed", problems.isEmpty());
        if (!problems.isEmpty()) {
            response.putObject("status").put("code", 400).put("message", "\n" + String.join("\n", problems));
        }
        return reply;
    }

    /**
     * Returns the problems of a new or changed spec. An update that leaves the spec unchanged is always allowed: an
     * invalid resource may have been stored while the webhook was down, and the gateway must still be able to add and
     * remove its finalizer.
     */
    private List<String> problems() {
        if (resource == null
                || resource.deletedAt() != null
                || (old != null && old.spec().equals(resource.spec()))) {
            return List.of();
        }
        return resource.read().sentences();
    }
}

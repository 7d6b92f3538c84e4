package io.qonnect.gateway.hub;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeCheck;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.reader.Problem;
import io.qonnect.kb.reader.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the API server whether an Application resource may be stored. Callers of the webhook are not
 * authenticated, so Intake's checks run without the federation's applications, and a refusal names none of a tenant's
 * limits.
 */
public final class AdmissionReviewHandler {
    private String uid = "";
    private @Nullable HubResource resource;
    private @Nullable HubResource old;
    private boolean dryRun;

    private AdmissionReviewHandler() {}

    /**
     * Returns the reply to an AdmissionReview of {@code admission.k8s.io/v1}.
     *
     * @param tenants finds the limits of a namespace
     */
    public static byte[] answer(byte[] review, Function<String, Optional<Tenant>> tenants) throws IOException {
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
        return Json.bytes(request.reply(request.problems(tenants)));
    }

    private void read(String field, JsonParser in) throws IOException {
        if (in.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        switch (field) {
            case "uid" -> uid = in.getText();
            case "dryRun" -> dryRun = in.currentToken() == JsonToken.VALUE_TRUE;
            case "object" -> resource = ResourceParser.resource(in);
            case "oldObject" -> old = ResourceParser.resource(in);
            default -> {}
        }
    }

    /**
     * Returns the reply. A resource that only exceeds its tenant's limits is stored with warnings, so that it is
     * published once an operator raises them. Its dry run fails, as the check of a pull request should.
     */
    private ObjectNode reply(List<Problem> problems) {
        boolean allowed =
                problems.isEmpty() || (!dryRun && problems.stream().allMatch(AdmissionReviewHandler::isOfTenant));
        List<String> lines = new ArrayList<>(
                problems.stream().map(AdmissionReviewHandler::sentence).toList());
        problems.stream().findFirst().ifPresent(first -> lines.add("Error code: " + first.code()));
        ObjectNode reply = Json.mapper()
                .createObjectNode()
                .put("apiVersion", "admission.k8s.io/v1")
                .put("kind", "AdmissionReview");
        ObjectNode response = reply.putObject("response").put("uid", uid).put("allowed", allowed);
        if (!allowed) {
            response.putObject("status").put("code", 400).put("message", "\n" + String.join("\n", lines));
        } else {
            lines.forEach(line -> response.withArray("warnings").add(line));
        }
        return reply;
    }

    private static boolean isOfTenant(Problem problem) {
        return ChangeCheck.TenantLimits.codes().contains(problem.code());
    }

    private static String sentence(Problem problem) {
        return isOfTenant(problem)
                ? problem.path() + " " + problem.found() + "; the tenant's limits do not allow that."
                : problem.sentence();
    }

    /**
     * Returns the problems of a new or changed spec. An update that leaves the spec unchanged is always allowed: an
     * invalid resource may have been stored while the webhook was down, and the gateway must still be able to add and
     * remove its finalizer.
     */
    private List<Problem> problems(Function<String, Optional<Tenant>> tenants) {
        if (resource == null
                || resource.deletedAt() != null
                || (old != null && old.spec().equals(resource.spec()))) {
            return List.of();
        }
        ReadResult<Application> read = resource.read();
        if (!read.isOk()) {
            return read.problems();
        }
        // the stored resource stands for the current version
        NamespaceState namespace = NamespaceState.of(Stream.ofNullable(old)
                .flatMap(stored -> stored.read().value().stream())
                .map(application -> application.wish(0)));
        return ChangeAdmission.decide(
                        ChangeRequest.publishing(read.orElseThrow(), ChangeHeaders.NONE),
                        namespace,
                        tenants.apply(resource.namespace()),
                        1,
                        null)
                .problems();
    }
}

package io.qonnect.gateway.api;

import io.qonnect.admission.cluster.ClusterReader;
import io.qonnect.client.dryrun.DryRunSnapshot;
import io.qonnect.client.publish.ClusterRegistrationEditor;
import io.qonnect.client.view.PlacementBlockers;
import io.qonnect.client.whatif.WhatIfAnswer;
import io.qonnect.client.whatif.WhatIfEvaluator;
import io.qonnect.client.whatif.WhatIfQuestion;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The API operations that change clusters, or predict what a change would do. */
final class ClusterChangeHandlers {
    private final FederationModel model;
    private final UserChangeWriter writer;

    /** The request body that changes a cluster: field names and new values, as for {@code qonnect set cluster}. */
    static final class DeclaredValues extends LinkedHashMap<String, String> {}

    ClusterChangeHandlers(FederationModel model, UserChangeWriter writer) {
        this.model = model;
        this.writer = writer;
    }

    ApiReply cordon(ApiRequest request) {
        return change(request, ClusterRegistration::asCordoned);
    }

    ApiReply uncordon(ApiRequest request) {
        return change(request, ClusterRegistrationEditor::uncordon);
    }

    ApiReply drain(ApiRequest request) {
        return change(request, request.flag("force") ? ClusterRegistration::asForced : ClusterRegistration::asDraining);
    }

    ApiReply revoke(ApiRequest request) {
        return change(request, ClusterRegistration::asRevoked);
    }

    ApiReply declare(ApiRequest request) {
        Map<String, String> values = request.body(DeclaredValues.class);
        values.replaceAll((field, value) -> Objects.requireNonNullElse(value, ""));
        return change(request, registration -> ClusterRegistrationEditor.apply(registration, values));
    }

    private ApiReply change(ApiRequest request, UnaryOperator<ClusterRegistration> change) {
        String name = request.name("cluster");
        boolean preview = request.flag("dryRun");
        if (!preview) {
            requireOperate(request);
        }
        ClusterRegistration changed = change.apply(
                model.read(state -> Optional.ofNullable(state.view().clusters().get(name)))
                        .orElseThrow(() -> ClusterQueryHandlers.missing(name)));
        ReadResult<ClusterRegistration> read = ClusterReader.read(name, Json.bytes(changed));
        if (!read.isOk()) {
            throw ApiError.refused(read.problems());
        }
        if (preview) {
            return answer(request, WhatIfEvaluator.ifRegistered(federation(), changed, request.now()));
        }
        long offset = writer.cluster(name, change, request.user().name());
        return ApiReply.accepted(new ChangeReceipt(Topics.CLUSTERS, offset, null, null));
    }

    /** Resumes the failovers that were paused because many clusters fell silent at once. */
    ApiReply resume(ApiRequest request) {
        requireOperate(request);
        if (model.read(state -> PlacementBlockers.massFailure(state.view())).isEmpty()) {
            throw new ApiError(409, "No mass-failure stop holds: there is nothing to resume.");
        }
        OperatorOrder order = new OperatorOrder(OperatorOrder.Kind.Resume, null, null, request.now(), null);
        return ApiReply.accepted(new ChangeReceipt(
                Topics.ORDERS, writer.order(order, request.user().name()), null, null));
    }

    ApiReply whatIf(ApiRequest request) {
        WhatIfQuestion question = request.body(WhatIfQuestion.class);
        boolean foreign = question.changedApplications()
                .map(application -> application.split("/", 2)[0])
                .anyMatch(namespace -> !request.rights().mayView(namespace));
        if (foreign) {
            throw new ApiError(403, "The question names a namespace that you may not view.");
        }
        return answer(request, WhatIfEvaluator.answer(federation(), question, request.now()));
    }

    private DryRunSnapshot federation() {
        return model.read(state -> DryRunSnapshot.of(state.view()));
    }

    private static ApiReply answer(ApiRequest request, WhatIfAnswer answer) {
        return ApiReply.json(answer.only(request::includes));
    }

    private static void requireOperate(ApiRequest request) {
        if (!request.rights().operate()) {
            throw new ApiError(403, "You may not operate clusters. Log in, or ask an operator for the right.");
        }
    }
}

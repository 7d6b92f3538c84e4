package io.qonnect.gateway.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.operation.ClusterOperation;
import io.qonnect.client.changes.operation.DrainCluster;
import io.qonnect.client.changes.operation.Plan;
import io.qonnect.client.changes.operation.SetCluster;
import io.qonnect.client.reason.Warning;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The API operations that change clusters, or predict what a change would do. */
final class ClusterChangeHandlers {
    private final GatewayFederation federation;

    /** The request body that changes a cluster: field names and new values, as for {@code qonnect set cluster}. */
    static final class DeclaredValues extends LinkedHashMap<String, String> {}

    /** The answer to the what-if question that a change amounts to, with the warnings of the change. */
    record ClusterChangePreview(
            @JsonUnwrapped WhatIfAnswer answer,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Warning> warnings) {}

    ClusterChangeHandlers(GatewayFederation federation) {
        this.federation = federation;
    }

    ApiReply drain(ApiRequest request) {
        return change(request, cluster -> new DrainCluster(cluster, request.flag("force")));
    }

    ApiReply declare(ApiRequest request) {
        Map<String, String> values = request.body(DeclaredValues.class);
        values.replaceAll((field, value) -> Objects.requireNonNullElse(value, ""));
        return change(request, cluster -> new SetCluster(cluster, values));
    }

    /** Runs or previews an operation on the cluster in the path. */
    ApiReply change(ApiRequest request, Function<String, ClusterOperation> onCluster) {
        ClusterOperation operation = onCluster.apply(request.name("cluster"));
        if (!request.flag("dryRun")) {
            return federation.run(request, operation, null);
        }
        Plan<ClusterRegistration> plan =
                operation.plan(federation.change(request, request.rights(), ChangeHeaders.NONE));
        DryRunSnapshot snapshot = snapshot();
        if (!snapshot.members().containsKey(operation.cluster())) {
            throw ClusterQueryHandlers.missing(operation.cluster());
        }
        WhatIfAnswer answer = WhatIfEvaluator.ifRegistered(snapshot, plan.change(), request.now());
        return ApiReply.json(new ClusterChangePreview(answer.only(request::includes), plan.warnings()));
    }

    ApiReply whatIf(ApiRequest request) {
        WhatIfQuestion question = request.body(WhatIfQuestion.class);
        boolean foreign = question.changedApplications()
                .map(application -> application.split("/", 2)[0])
                .anyMatch(namespace -> !request.rights().mayView(namespace));
        if (foreign) {
            throw new ApiError(403, "The question names a namespace that you may not view.");
        }
        return ApiReply.json(
                WhatIfEvaluator.answer(snapshot(), question, request.now()).only(request::includes));
    }

    private DryRunSnapshot snapshot() {
        return federation.model().read(state -> DryRunSnapshot.of(state.view()));
    }
}

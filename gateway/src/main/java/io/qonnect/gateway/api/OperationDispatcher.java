package io.qonnect.gateway.api;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.changes.operation.CordonCluster;
import io.qonnect.client.changes.operation.OrderOperation;
import io.qonnect.client.changes.operation.PauseApplication;
import io.qonnect.client.changes.operation.ResumeApplication;
import io.qonnect.client.changes.operation.ResumeDeletions;
import io.qonnect.client.changes.operation.ResumeFailovers;
import io.qonnect.client.changes.operation.RevokeCluster;
import io.qonnect.client.changes.operation.SteerRollout;
import io.qonnect.client.changes.operation.UncordonCluster;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.runbook.RunbookArticle;
import io.qonnect.gateway.runbook.RunbookParser;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** The operations of the API that need a known user, by their {@code operationId} in the OpenAPI file. */
public final class OperationDispatcher {
    private final Map<String, Function<ApiRequest, ApiReply>> byId = new HashMap<>();
    private final FederationModel model;
    private final JoinHandler joins;

    public OperationDispatcher(GatewayModels models, UserChangeWriter writer) {
        model = models.present();
        joins = new JoinHandler(model, writer);
        SavingsQueryHandlers savings = new SavingsQueryHandlers(models.past());
        byId.put("getSavings", savings::report);
        byId.put("exportSavings", savings::csv);
        byId.put("listAdvice", new AdviceQueryHandlers(models.advisor())::list);

        FederationQueryHandlers federation = new FederationQueryHandlers(models, savings);
        byId.put("getOverview", federation::overview);
        byId.put("listFindings", federation::findings);
        byId.put("listIncidents", federation::incidents);
        List<RunbookArticle> runbook = RunbookParser.readPackaged();
        byId.put("listRunbookEntries", request -> ApiReply.json(new ResultPage<>(runbook, runbook.size(), null)));
        byId.put("listEvents", federation::events);
        byId.put("listMoves", federation::moves);
        byId.put("search", federation::search);

        ApplicationQueryHandlers applications = new ApplicationQueryHandlers(models);
        byId.put("listApplications", applications::list);
        byId.put("listComponents", applications::components);
        byId.put("getApplication", applications::get);
        byId.put("getSpec", applications::spec);
        byId.put("listVersions", applications::versions);
        byId.put("getDiff", applications::diff);
        byId.put("getExplanation", applications::explanation);
        byId.put("getRanking", applications::ranking);
        byId.put("getComponent", new ComponentQueryHandlers(model)::get);

        GatewayFederation changes = new GatewayFederation(model, writer);
        ApplicationChangeHandlers applicationChanges = new ApplicationChangeHandlers(changes);
        byId.put("publishApplication", applicationChanges::publish);
        byId.put("replaceApplication", applicationChanges::replace);
        byId.put("deleteApplication", applicationChanges::delete);
        byId.put("setWeights", applicationChanges::setWeights);
        byId.put("rollBack", applicationChanges::rollBack);
        byId.put("getSealing", request -> applicationChanges.sealing());

        byId.put("listNamespaces", applications::namespaces);
        byId.put("resumeApplication", order(changes, ResumeApplication::new));
        byId.put("pauseApplication", order(changes, key -> new PauseApplication(key, true)));
        byId.put("unpauseApplication", order(changes, key -> new PauseApplication(key, false)));

        byId.put(
                "skipSite",
                request -> changes.run(
                        request,
                        SteerRollout.skip(request.application(), request.name("cluster")),
                        request.application()));
        byId.put(
                "promoteRollout",
                request -> changes.run(
                        request,
                        SteerRollout.promote(request.application(), request.flag("full")),
                        request.application()));
        byId.put("listHeldDeletions", new HeldDeletionHandlers(model)::list);
        byId.put(
                "resumeDeletions",
                request -> changes.run(request, new ResumeDeletions(request.name("namespace")), null));

        ClusterQueryHandlers clusters = new ClusterQueryHandlers(models);
        byId.put("listClusters", clusters::list);
        byId.put("getCluster", clusters::get);
        byId.put("getCurves", clusters::curves);
        byId.put("compareCurves", clusters::compare);
        byId.put("listClusterNames", clusters::names);
        byId.put("getChartTarget", new ChartTargetHandler(model)::get);
        PathQueryHandlers paths = new PathQueryHandlers(models);
        byId.put("getPath", paths::path);
        byId.put("getFeaturedComponent", paths::featured);
        byId.put("listTenants", new TenantQueryHandlers(model)::list);
        byId.put("listSources", new SourceQueryHandlers(models)::list);

        ClusterChangeHandlers clusterChanges = new ClusterChangeHandlers(changes);
        byId.put("listSentSecrets", clusters::sentSecrets);
        byId.put("revoke", request -> clusterChanges.change(request, RevokeCluster::new));
        byId.put("cordon", request -> clusterChanges.change(request, CordonCluster::new));
        byId.put("uncordon", request -> clusterChanges.change(request, UncordonCluster::new));
        byId.put("drain", clusterChanges::drain);
        byId.put("declareValues", clusterChanges::declare);
        byId.put("resumeFederation", request -> changes.run(request, new ResumeFailovers(), null));
        byId.put("whatIf", clusterChanges::whatIf);
    }

    private static Function<ApiRequest, ApiReply> order(
            GatewayFederation changes, Function<AppKey, OrderOperation> onApplication) {
        return request -> changes.run(request, onApplication.apply(request.application()), request.application());
    }

    /** Returns the operation {@code join}, whose sender has a token instead of a login. */
    public JoinHandler joins() {
        return joins;
    }

    /** Returns the ids of all operations. */
    public Set<String> ids() {
        return Set.copyOf(byId.keySet());
    }

    /**
     * Rejects a request before its body is read. A user without any rights gets 403. All requests get 503 until the
     * topics have been read once, and writes also get 503 while Kafka is unreachable.
     *
     * @param changes whether the request would write to Kafka
     */
    public void admit(String id, User user, boolean changes, Instant now) {
        // publishApplication is exempt from this check. The user may have rights only in a namespace that has no
        // applications yet, and those rights are looked up after the request body has been read.
        if (!user.rights().mayViewClusters() && !id.equals("publishApplication")) {
            throw new ApiError(
                    403,
                    "You are logged in, but have no rights. Ask an operator for some."
                            + (user.whyNoRights() == null ? "" : " " + user.whyNoRights()));
        }
        if (model.currentAt().isEmpty()) {
            throw new ApiError(503, "The gateway has not read the topics yet. If this lasts, see its log.");
        }
        if (changes && !model.isCurrent(now)) {
            throw new ApiError(503, "Kafka does not answer, so nothing was changed. Try again later.");
        }
    }

    /** Runs an operation; may block. */
    public ApiReply run(String id, ApiRequest request) {
        try {
            return Objects.requireNonNull(byId.get(id), id).apply(request);
        } catch (RequestFailed failed) {
            throw ApiError.of(failed);
        }
    }
}

package io.qonnect.agent.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.report.QuotaEnforcement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ResourceQuota and the LimitRange of one namespace in line with what is placed there. Objects of others are
 * never changed. A quota that cannot be written delays commands for seconds at most, because a failover matters more.
 * Not thread safe.
 */
public final class NamespaceQuotaWriter {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceQuotaWriter.class);

    /** Longest time for which commands wait for a raised quota. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    /** Time after which a quota without a status is reported as not enforced. */
    static final Duration STATUS_DEADLINE = Duration.ofMinutes(1);

    private final MemberClusterApi api;
    private final String systemId;
    private final String namespace;
    private final RefusedWorkloadWaker waker;
    private final SlippedPodTracker slippedPods = new SlippedPodTracker();
    private QuotaCalculator calculator = new QuotaCalculator();
    private @Nullable QuotaPolicy lastPolicy;
    private @Nullable Instant waitingSince;
    private @Nullable Instant withoutStatusSince;

    /**
     * The result of an update.
     *
     * @param enforcement what to report; null = the namespace has no quota, or commands are waiting
     * @param waiting whether commands must wait, because admission does not apply the new limits yet
     * @param settled false = another update is due soon, even if nothing changes
     */
    public record Result(@Nullable QuotaEnforcement enforcement, boolean waiting, boolean settled) {
        private static final Result WAITING = new Result(null, true, false);
    }

    public NamespaceQuotaWriter(MemberClusterApi api, String systemId, String namespace) {
        this.api = api;
        this.systemId = systemId;
        this.namespace = namespace;
        this.waker = new RefusedWorkloadWaker(api);
    }

    /** Returns the namespaces in which an agent of this installation has left a quota or a LimitRange. */
    public static Set<String> namespacesWithObjects(MemberClusterApi api, String systemId) throws ApiFailure {
        Set<String> namespaces = new TreeSet<>();
        for (String kind : List.of(QuotaObjects.QUOTA, QuotaObjects.LIMIT_RANGE)) {
            api.list("v1", kind, "", QuotaObjects.LABEL + "=" + systemId)
                    .forEach(object -> namespaces.add(ObjectRef.of(object).namespace()));
        }
        return namespaces;
    }

    /** Writes or removes the objects. */
    public Result update(NamespaceSnapshot snapshot, Instant now) {
        QuotaPolicy policy = snapshot.policy();
        try {
            return policy == null ? remove(snapshot, now) : enforce(snapshot, policy, now);
        } catch (ApiFailure failure) {
            if (policy != null && failure.isRetriable() && mayWait(now)) {
                return Result.WAITING;
            }
            dropOutdatedQuota();
            String problem = failure.lacksPermission()
                    ? "the agent lacks the ClusterRole " + QuotaPolicy.ROLE
                            + ", which its chart and `qonnect rbac` provide"
                    : "the agent cannot write the quota: " + failure.getMessage();
            return new Result(QuotaEnforcement.failed(problem), false, !failure.isRetriable());
        }
    }

    /** Deletes a quota that cannot be updated, as it would refuse what is placed here from now on. */
    private void dropOutdatedQuota() {
        try {
            deleteOwn(QuotaObjects.QUOTA);
        } catch (ApiFailure failure) {
            LOG.debug(
                    "a quota that is not updated cannot be deleted namespace={} why={}",
                    namespace,
                    failure.getMessage());
        }
    }

    private void deleteOwn(String kind) throws ApiFailure {
        ObjectRef ref = QuotaObjects.ref(kind, namespace);
        Optional<JsonNode> live = api.get(ref).filter(object -> QuotaObjects.isOf(object, systemId));
        if (live.isPresent()) {
            api.delete(ref, live.get());
        }
    }

    private Result enforce(NamespaceSnapshot snapshot, QuotaPolicy policy, Instant now) throws ApiFailure {
        Optional<JsonNode> live = api.get(QuotaObjects.ref(QuotaObjects.QUOTA, namespace));
        Map<Boolean, List<JsonNode>> ranges = api.list("v1", QuotaObjects.LIMIT_RANGE, namespace, "").stream()
                .collect(Collectors.partitioningBy(
                        range -> ObjectRef.of(range).name().equals(QuotaPolicy.OBJECT_NAME)));
        Optional<JsonNode> liveRange =
                ranges.getOrDefault(true, List.of()).stream().findFirst();
        if (Stream.concat(live.stream(), liveRange.stream()).anyMatch(object -> !QuotaObjects.isOf(object, systemId))) {
            // a quota of the agent that is no longer updated would block failovers
            remove(snapshot, now);
            return new Result(
                    QuotaEnforcement.failed("somebody else has made a ResourceQuota or LimitRange named "
                            + QuotaPolicy.OBJECT_NAME + " in the namespace; rename that object"),
                    false,
                    true);
        }
        QuotaAmount defaultRequest = QuotaObjects.defaultRequestBeside(ranges.getOrDefault(false, List.of()));
        QuotaCalculator.Limits limits = calculator.calculate(
                snapshot,
                policy,
                new QuotaCalculator.Facts(
                        defaultRequest,
                        api.claims(namespace),
                        live.map(QuotaObjects::kept).orElse(null),
                        live.map(QuotaObjects::used).orElse(QuotaAmount.NONE)),
                now);

        slippedPods.onLimits(snapshot, limits);

        // the defaults come first, because the quota refuses a container without requests
        write(QuotaObjects.limitRange(namespace, systemId, defaultRequest), liveRange);
        JsonNode quota = write(QuotaObjects.quota(namespace, systemId, limits), live);
        if (QuotaObjects.isStatusBehind(quota)) {
            if (mayWait(now)) {
                return Result.WAITING;
            }
            LOG.warn(
                    "the status of a quota does not follow its spec, so the quota is replaced namespace={}", namespace);
            api.delete(ObjectRef.of(quota), quota);
            quota = write(QuotaObjects.quota(namespace, systemId, limits), Optional.empty());
        }
        waitingSince = null;
        waker.onLimits(limits.hard());
        waker.wake(lastPolicy == null || policy.equals(lastPolicy) ? limits.entitled() : allRefused(snapshot), now);
        lastPolicy = policy;
        // while admission applies the higher limits, a deleted pod would come back
        if (slippedPods.isDue(limits) && !QuotaObjects.isStatusAbove(quota)) {
            deleteSlipped(slippedPods.slipped(snapshot, limits));
        }
        return new Result(
                new QuotaEnforcement(statusProblem(quota, now), limits.kept().pods(), limits.uncounted()),
                false,
                limits.entitled().isEmpty() && !slippedPods.isDue(limits));
    }

    private void deleteSlipped(List<String> names) {
        try {
            for (String name : names) {
                ObjectRef ref = new ObjectRef("v1", "Pod", namespace, name);
                Optional<JsonNode> pod = api.get(ref);
                if (pod.isPresent()) {
                    api.delete(ref, pod.get());
                    LOG.info("deleted a pod that took the quota of another workload pod={}", ref.text());
                }
            }
        } catch (ApiFailure failure) {
            LOG.info("a pod above the quota cannot be deleted namespace={} why={}", namespace, failure.getMessage());
            if (failure.isRetriable()) {
                return;
            }
        }
        slippedPods.onSettled();
    }

    private boolean mayWait(Instant now) {
        waitingSince = Objects.requireNonNullElse(waitingSince, now);
        return now.isBefore(waitingSince.plus(LONGEST_WAIT));
    }

    private @Nullable String statusProblem(JsonNode quota, Instant now) {
        withoutStatusSince =
                QuotaObjects.lacksStatus(quota) ? Objects.requireNonNullElse(withoutStatusSince, now) : null;
        return withoutStatusSince == null || now.isBefore(withoutStatusSince.plus(STATUS_DEADLINE))
                ? null
                : "the ResourceQuota has no status, so admission ignores it; check the cluster's controller manager";
    }

    /** Applies an object unless it is up to date, and returns it as stored. */
    private JsonNode write(ObjectNode rendered, Optional<JsonNode> live) throws ApiFailure {
        if (live.isPresent() && QuotaObjects.matches(live.get(), rendered)) {
            return live.get();
        }
        api.clusterRole(QuotaPolicy.ROLE).ifPresent(role -> QuotaObjects.setOwner(rendered, role));
        return api.apply(rendered, true);
    }

    private Result remove(NamespaceSnapshot snapshot, Instant now) throws ApiFailure {
        // the quota goes first, because it refuses containers that get no default requests
        deleteOwn(QuotaObjects.QUOTA);
        deleteOwn(QuotaObjects.LIMIT_RANGE);
        calculator = new QuotaCalculator();
        slippedPods.onSettled();
        waitingSince = null;
        withoutStatusSince = null;
        waker.wake(allRefused(snapshot), now);
        return new Result(null, false, true);
    }

    private static List<ObjectRef> allRefused(NamespaceSnapshot snapshot) {
        return snapshot.usage().values().stream()
                .flatMap(usage -> usage.refused().stream())
                .toList();
    }
}

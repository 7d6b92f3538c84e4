package io.qonnect.agent.kubernetes.watch;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.client.ApiPathResolver;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.views.KubeObjectViewMapper;
import io.qonnect.agent.kubernetes.views.NonWorkloadViewMapper;
import io.qonnect.agent.loop.AgentLoop;
import io.qonnect.agent.loop.AgentTaskExecutor;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.observe.ReplicaSetView;
import io.qonnect.agent.observe.WorkloadView;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.demand.nodes.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Watches all collections that the agent needs, and passes the changes to the event loop in its thread. */
public final class MemberClusterWatch implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private final List<ListWatch<?>> watches = new ArrayList<>();
    private final List<OnDemandWatch<?>> onDemandWatches = new ArrayList<>();
    private final List<Thread> running = new ArrayList<>();
    private final AgentTaskExecutor taskExecutor;
    private final AgentLoop loop;
    private final Runnable allListed;
    private final Runnable clusterRestored;
    private final ApiPathResolver kinds;
    private final KubeHttpClient http;
    private int unlisted;

    /**
     * Creates the watches without starting them.
     *
     * @param http client whose timeout is longer than a watch
     * @param allListed called in the event loop's thread once every collection has been listed
     * @param clusterRestored called when the API server has lost changes that it had sent; may be called from any
     *     thread and several times
     */
    public MemberClusterWatch(
            KubeHttpClient http,
            AgentTaskExecutor taskExecutor,
            AgentLoop loop,
            Runnable allListed,
            Runnable clusterRestored) {
        this.clusterRestored = clusterRestored;
        this.taskExecutor = taskExecutor;
        this.loop = loop;
        this.allListed = allListed;
        this.http = http;
        this.kinds = new ApiPathResolver(http);
        onWorkloads(http, "apps/v1", "Deployment", "/apis/apps/v1/deployments");
        onWorkloads(http, "apps/v1", "StatefulSet", "/apis/apps/v1/statefulsets");
        onWorkloads(http, "apps/v1", "DaemonSet", "/apis/apps/v1/daemonsets");
        onWorkloads(http, "batch/v1", "Job", "/apis/batch/v1/jobs");
        collection(
                http,
                "/apis/apps/v1/replicasets" + OnDemandWatch.MANAGED_SELECTOR,
                KubeObjectViewMapper::replicaSet,
                ReplicaSetView::id,
                this::onReplicaSet,
                (id, version) -> onReplicaSetGone(id));
        collection(
                http,
                "/api/v1/pods",
                KubeObjectViewMapper::pod,
                PodView::id,
                this::onPod,
                (id, version) -> onPodGone(id));
        collection(
                http,
                "/api/v1/nodes",
                NodeView::of,
                NodeView::name,
                loop::onNode,
                (id, version) -> loop.onNodeGone(id));
        unlisted = watches.size();
        claimOwners();
        loop.watched().onKind(this::onObjects);
    }

    /**
     * Starts the watches, each in a thread of its own. One request is sent beforehand to open the connection that the
     * watches share. Otherwise each watch would open its own connection, which costs more than listing all collections
     * of a small cluster.
     */
    public synchronized void start() {
        var _ = http.isAlive(CONNECT_TIMEOUT);
        for (ListWatch<?> watch : watches) {
            Thread thread = new Thread(watch, "watch");
            thread.setDaemon(true);
            thread.start();
            running.add(thread);
        }
    }

    private void onWorkloads(KubeHttpClient http, String apiVersion, String kind, String path) {
        collection(
                http,
                path + OnDemandWatch.MANAGED_SELECTOR,
                object -> new FingerprintedView<>(
                        KubeObjectViewMapper.workload(object, apiVersion, kind), ObjectFingerprint.of(object)),
                seen -> id(seen.view().ref()),
                seen -> {
                    WorkloadView before = loop.watched().workload(seen.view());
                    loop.onObserved(seen.view().ref(), seen.mark());
                    loop.onChanged(seen.view().owner());
                    if (before != null && !before.owner().equals(seen.view().owner())) {
                        loop.onChanged(before.owner());
                    }
                },
                (id, version) -> onWorkloadGone(ref(apiVersion, kind, id), version));
    }

    /**
     * Starts watching a kind when an application first has an object of that kind. These watches start on demand
     * because most clusters need none of them.
     */
    private synchronized void onObjects(String apiVersion, String kind) {
        ChangeForwarder<FingerprintedView<ObjectView>> relay = new ChangeForwarder<>(
                seen -> id(seen.view().ref()),
                seen -> {
                    ObjectView before = loop.watched().object(seen.view());
                    loop.onObserved(seen.view().ref(), seen.mark());
                    loop.onChanged(seen.view().owner());
                    if (before != null && !before.owner().equals(seen.view().owner())) {
                        loop.onChanged(before.owner());
                    }
                },
                (id, version) -> onObjectGone(ref(apiVersion, kind, id), version));
        loop.watched().setListing(apiVersion, kind, true);
        relay.onFirstList = () -> {
            loop.watched().setListing(apiVersion, kind, false);
            loop.onKindListed();
        };
        OnDemandWatch<FingerprintedView<ObjectView>> watch = new OnDemandWatch<>(
                http,
                kinds,
                apiVersion,
                kind,
                object -> new FingerprintedView<>(
                        NonWorkloadViewMapper.view(object, apiVersion, kind), ObjectFingerprint.of(object)),
                relay);
        onDemandWatches.add(watch);
        Thread thread = new Thread(watch, "watch");
        thread.setDaemon(true);
        thread.start();
        running.add(thread);
    }

    /**
     * Watches which claims have owners, because any object of a component may become one. The agent does not wait for
     * this list.
     */
    private void claimOwners() {
        ChangeForwarder<ClaimOwnership> relay = new ChangeForwarder<>(
                seen -> id(seen.claim()),
                seen -> loop.claimOwned(seen.claim(), seen.owned()),
                (id, version) -> loop.claimOwned(ref("v1", "PersistentVolumeClaim", id), false));
        relay.onFirstList = () -> {};
        watches.add(new ListWatch<>(http, "/api/v1/persistentvolumeclaims", ClaimOwnership::of, relay));
    }

    private record ClaimOwnership(ObjectRef claim, boolean owned) {
        static ClaimOwnership of(JsonNode claim) {
            ObjectRef ref = ObjectRef.of(claim);
            return new ClaimOwnership(
                    VolumeClaimManager.ref(ref.namespace(), ref.name()),
                    claim.at("/metadata/ownerReferences").findValuesAsText("kind").stream()
                            .anyMatch(kind -> !kind.equals("Pod")));
        }
    }

    /** The fields that the agent keeps of a watched object, with the fingerprint that reveals changes by others. */
    private record FingerprintedView<T>(T view, ObjectFingerprint mark) {}

    /**
     * Receives the id and resource version of each deleted object. The version is {@link Long#MAX_VALUE} if it is
     * unknown.
     */
    private interface DeletionListener {
        void onGone(String id, long version);
    }

    private static String id(ObjectRef ref) {
        return ref.namespace() + "/" + ref.name();
    }

    private static ObjectRef ref(String apiVersion, String kind, String id) {
        int slash = id.indexOf('/');
        return new ObjectRef(apiVersion, kind, id.substring(0, slash), id.substring(slash + 1));
    }

    private void onObjectGone(ObjectRef ref, long version) {
        ObjectView before = loop.watched().objectGone(ref);
        loop.onDeleted(ref, version);
        if (before != null) {
            loop.onChanged(before.owner());
        }
    }

    private void onWorkloadGone(ObjectRef ref, long version) {
        WorkloadView before = loop.watched().workloadGone(ref);
        loop.onDeleted(ref, version);
        if (before != null) {
            loop.onChanged(before.owner());
        }
    }

    private void onReplicaSet(ReplicaSetView set) {
        loop.watched().replicaSet(set).ifPresent(loop::onChanged);
    }

    private void onReplicaSetGone(String id) {
        loop.watched().replicaSetGone(id);
    }

    private void onPod(PodView pod) {
        PodView before = loop.watched().pod(pod);
        onPodChanged(before, loop.watched().pod(pod.id()));
        if (!pod.claims().isEmpty() && (before == null || !before.node().equals(pod.node()))) {
            loop.claimMounted(Objects.requireNonNullElse(loop.watched().pod(pod.id()), pod)
                    .owner());
        }
    }

    private void onPodGone(String id) {
        onPodChanged(loop.watched().podGone(id), null);
    }

    private void onPodChanged(@Nullable PodView before, @Nullable PodView after) {
        for (PodView pod : new PodView[] {before, after}) {
            if (pod != null) {
                loop.onChanged(pod.owner());
                loop.onNodeChanged(pod.node());
            }
        }
    }

    private <T> void collection(
            KubeHttpClient http,
            String path,
            Function<JsonNode, T> view,
            Function<T, String> id,
            Consumer<T> seen,
            DeletionListener gone) {
        watches.add(new ListWatch<>(http, path, view, new ChangeForwarder<>(id, seen, gone)));
    }

    private void onListedOnce() {
        unlisted--;
        if (unlisted == 0) {
            allListed.run();
        }
    }

    /**
     * Passes the changes of one collection to the event loop's thread. After a new list it also reports the objects
     * that have disappeared.
     */
    private final class ChangeForwarder<T> implements ListWatch.Sink<T> {
        private final Function<T, String> id;
        private final Consumer<T> seen;
        private final DeletionListener gone;
        private final Set<String> known = new HashSet<>();
        private boolean listed;
        private Runnable onFirstList = MemberClusterWatch.this::onListedOnce;

        ChangeForwarder(Function<T, String> id, Consumer<T> seen, DeletionListener gone) {
            this.id = id;
            this.seen = seen;
            this.gone = gone;
        }

        @Override
        public void listed(List<T> views) {
            taskExecutor.runInLoop(() -> {
                Set<String> missing = new HashSet<>(known);
                views.forEach(v -> missing.remove(id.apply(v)));
                missing.forEach(key -> forget(key, Long.MAX_VALUE));
                views.forEach(this::recordObservation);
                if (!listed) {
                    listed = true;
                    onFirstList.run();
                }
            });
        }

        @Override
        public void changed(T value) {
            taskExecutor.runInLoop(() -> recordObservation(value));
        }

        @Override
        public void deleted(T value, long version) {
            taskExecutor.runInLoop(() -> forget(id.apply(value), version));
        }

        @Override
        public void clusterRestored() {
            clusterRestored.run();
        }

        private void recordObservation(T value) {
            known.add(id.apply(value));
            seen.accept(value);
        }

        private void forget(String key, long version) {
            known.remove(key);
            gone.onGone(key, version);
        }
    }

    @Override
    public synchronized void close() {
        watches.forEach(ListWatch::close);
        onDemandWatches.forEach(OnDemandWatch::close);
        running.forEach(Thread::interrupt);
    }
}

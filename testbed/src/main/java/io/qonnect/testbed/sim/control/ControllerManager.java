package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.sim.api.WriteOperations;
import io.qonnect.testbed.sim.store.Kind;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.ObjectChange;
import io.qonnect.testbed.sim.store.StoredObject;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;

/**
 * All controllers of one cluster. They listen to the store and queue work for each change. Threads are shared with
 * other clusters, but the tasks of one cluster run one after the other.
 */
public final class ControllerManager {
    private final WriteOperations writes;
    private final KindRegistry kinds;
    private final WorkQueue work;
    private final Map<String, Reconciler> reconcilers = new HashMap<>();
    private final Scheduler scheduler;
    private final KubeletSimulator kubelets;
    private final GarbageCollector garbage;
    private final CustomResourceDefinitionController definitions;

    public ControllerManager(
            WriteOperations writes, KindRegistry kinds, ScheduledExecutorService threads, PodBehaviour behaviour) {
        this.writes = writes;
        this.kinds = kinds;
        this.work = new WorkQueue(threads);
        ObjectClient client = new ObjectClient(writes, "kube-controller-manager");
        this.scheduler = new Scheduler(new ObjectClient(writes, "kube-scheduler"));
        this.kubelets = new KubeletSimulator(new ObjectClient(writes, "kubelet"), work, behaviour);
        this.garbage = new GarbageCollector(client);
        this.definitions = new CustomResourceDefinitionController(client, kinds);
        reconcilers.put("Deployment", new DeploymentController(client, work));
        reconcilers.put("ReplicaSet", new ReplicaSetController(client, work));
        reconcilers.put("StatefulSet", new StatefulSetController(client));
        reconcilers.put("DaemonSet", new DaemonSetController(client));
        reconcilers.put("Job", new JobController(client));
        reconcilers.put("Namespace", new NamespaceController(client, kinds, work));
        reconcilers.put("CustomResourceDefinition", definitions);
        reconcilers.put("PersistentVolumeClaim", new VolumeProvisioner(client));
        reconcilers.put("Ingress", new IngressController(client, kinds));
        reconcilers.put("Pod", kubelets);
        writes.store().addListener(this::onChange);
    }

    /** Creates the objects that every cluster has. To be called once before the start. */
    public void createInitialObjects() {
        NamespaceController.createInitial(writes);
    }

    /** Starts the controllers, which reconcile all existing objects. */
    public void start() {
        work.start();
        for (Kind kind : kinds.all()) {
            for (StoredObject stored : writes.store().all(kind, "")) {
                onChange(new ObjectChange(stored.version(), null, stored, false));
                if (kind.is("Pod")) {
                    kubelets.resume(stored);
                }
            }
        }
    }

    /** Stops the controllers until the next start. */
    public void stop() {
        work.stop();
    }

    /** Changes how kubelets handle pods from now on. */
    public void setPodBehaviour(PodBehaviour behaviour) {
        kubelets.setPodBehaviour(behaviour);
    }

    private void onChange(ObjectChange change) {
        StoredObject stored = change.after();
        Kind kind = stored.kind();
        if (change.deleted()) {
            work.enqueue("gone/" + stored.uid(), () -> garbage.ownerGone(stored));
            if (kind.equals(KindRegistry.DEFINITION)) {
                work.enqueue("undefine/" + stored.name(), () -> definitions.gone(stored));
            }
        } else if (GarbageCollector.isWaiting(stored)) {
            work.enqueue("waits/" + stored.uid(), () -> garbage.waiting(stored));
        }
        if (!kind.has(Kind.Trait.CUSTOM)) {
            reconcile(kind.name(), stored.namespace(), stored.name());
        }
        owners(stored);
        orphan(stored);
        if (kind.equals(KindRegistry.POD)) {
            pod(change);
        } else if (kind.equals(KindRegistry.NODE)) {
            node(stored);
        } else if (kind.is("PersistentVolumeClaim")) {
            waitingPods();
        }
    }

    /** If the given object has no owner, reconciles the workloads in its namespace that might adopt the object. */
    private void orphan(StoredObject stored) {
        boolean alone = stored.metadata().path("ownerReferences").isEmpty();
        if (alone && stored.kind().equals(KindRegistry.REPLICA_SET)) {
            writes.store()
                    .all(KindRegistry.DEPLOYMENT, stored.namespace())
                    .forEach(d -> reconcile("Deployment", d.namespace(), d.name()));
        } else if (alone && stored.kind().equals(KindRegistry.POD)) {
            writes.store()
                    .all(KindRegistry.STATEFUL_SET, stored.namespace())
                    .forEach(s -> reconcile("StatefulSet", s.namespace(), s.name()));
        }
    }

    private void reconcile(String kind, String namespace, String name) {
        Reconciler reconciler = reconcilers.get(kind);
        if (reconciler != null) {
            work.enqueue(kind + "/" + namespace + "/" + name, () -> reconciler.reconcile(namespace, name));
        }
    }

    private void owners(StoredObject stored) {
        for (JsonNode owner : stored.metadata().path("ownerReferences")) {
            String kind = owner.path("kind").asText();
            String name = owner.path("name").asText();
            reconcile(kind, stored.namespace(), name);
        }
        waitingOwners(stored);
    }

    /**
     * Queues a garbage collector check for each owner of the object that is in foreground deletion. Such an owner is
     * removed only after its last dependent.
     */
    private void waitingOwners(StoredObject stored) {
        for (JsonNode owner : stored.metadata().path("ownerReferences")) {
            kinds.all().stream()
                    .filter(k -> k.is(owner.path("kind").asText()))
                    .map(k -> writes.store()
                            .get(k, stored.namespace(), owner.path("name").asText()))
                    .filter(o -> o != null && GarbageCollector.isWaiting(o))
                    .forEach(o -> work.enqueue("waits/" + o.uid(), () -> garbage.waiting(o)));
        }
    }

    private void pod(ObjectChange change) {
        StoredObject pod = change.after();
        if (change.deleted() || ObjectClient.isFinished(pod)) {
            recreating(pod);
            waitingPods();
        } else if (Scheduler.isWaiting(pod)) {
            schedule(pod);
        }
    }

    /**
     * Reconciles the Deployment that owns a pod, because a Deployment with the Recreate strategy waits until its old
     * pods are gone.
     */
    private void recreating(StoredObject pod) {
        for (JsonNode owner : pod.metadata().path("ownerReferences")) {
            StoredObject set = writes.store()
                    .get(
                            KindRegistry.REPLICA_SET,
                            pod.namespace(),
                            owner.path("name").asText());
            for (JsonNode above :
                    set == null ? owner.path("none") : set.metadata().path("ownerReferences")) {
                reconcile("Deployment", pod.namespace(), above.path("name").asText());
            }
        }
    }

    private void schedule(StoredObject pod) {
        work.enqueue("schedule/" + pod.uid(), () -> scheduler.reconcile(pod.namespace(), pod.name()));
    }

    private void waitingPods() {
        work.enqueue(
                "schedule all",
                () -> writes.store().all(KindRegistry.POD, "").stream()
                        .filter(Scheduler::isWaiting)
                        .forEach(this::schedule));
    }

    private void node(StoredObject node) {
        work.enqueue("node/" + node.name(), () -> kubelets.node(node.name()));
        waitingPods();
        work.enqueue(
                "daemons",
                () -> writes.store()
                        .all(KindRegistry.DAEMON_SET, "")
                        .forEach(set -> reconcile("DaemonSet", set.namespace(), set.name())));
    }
}

package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ImageBuildResult;
import io.qonnect.agent.observe.OperatorManagedObjectEvaluator;
import io.qonnect.agent.operators.OperatorManagedKind;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads details that the status of an operator's object lacks: the state of its build, and the log of a crashed pod.
 * Also reports the built images, so that other clusters can reuse them. Used only in the event loop's thread.
 */
final class BuildAndCrashInspector {
    private static final Logger LOG = LoggerFactory.getLogger(BuildAndCrashInspector.class);
    private static final long INTERVAL_MILLIS = 5_000;

    /**
     * Maximum number of images that a component reports for reuse. The number is limited because every decision
     * includes the images.
     */
    private static final int MAX_IMAGES = 4;

    private final MemberClusterApi api;
    private final LoopContext loop;
    private final Consumer<ComponentKey> apply;

    /** Keys of the requests that are running or ran within the last interval, and are not to be repeated yet. */
    private final Set<String> reading = new HashSet<>();

    /**
     * Creates the inspector.
     *
     * @param apply executes the newest command of a component again
     */
    BuildAndCrashInspector(LoopContext loop, Consumer<ComponentKey> apply) {
        this.loop = loop;
        this.api = loop.reconciler().api();
        this.apply = apply;
    }

    /**
     * Returns the report, with the images that the component runs added if the component is Available. Also starts
     * reading the component's unfinished builds and the logs of its crashed pods.
     */
    ComponentReport inspect(ComponentReport seen, InventoryEntry entry, @Nullable Command command) {
        List<BuiltImage> images = new ArrayList<>();
        for (OperatorManagedObjectEvaluator object : operated(entry)) {
            ImageBuildResult result = object.build();
            ObjectRef build = object.pods().build();
            if (build != null && (result == null || !result.ended())) {
                readBuild(seen.component(), object.ref(), build);
            }
            if (object.cannotPullReusedImage()) {
                giveUpImage(seen.component());
            }
            object.unexplainedCrash().ifPresent(pod -> readLog(seen.component(), object.ref(), pod));
            BuiltImage own = result == null ? null : result.image();
            if (object.pods().taken() != null) {
                images.add(object.pods().taken());
            } else if (own != null && command != null && command.stamp().equals(entry.stamp())) {
                String source =
                        OperatorManagedKinds.of(object.ref()).orElseThrow().source(object.ref(), command);
                images.add(new BuiltImage(object.ref().id(), source, own.image(), own.architecture(), own.settings()));
            }
        }
        return seen.condition() == CopyCondition.Available && !images.isEmpty()
                ? seen.withImages(images.subList(0, Math.min(MAX_IMAGES, images.size())))
                : seen;
    }

    /**
     * Executes the component's command again after an image built in another cluster could not be pulled, so that the
     * component stops using that image.
     */
    private void giveUpImage(ComponentKey key) {
        String reader = key + " image";
        if (reading.add(reader)) {
            loop.tasks().later(0, () -> apply.accept(key));
            startCooldown(key, reader);
        }
    }

    private void startCooldown(ComponentKey key, String reader) {
        loop.tasks().later(INTERVAL_MILLIS, () -> {
            reading.remove(reader);
            loop.recheck(key);
        });
    }

    private List<OperatorManagedObjectEvaluator> operated(InventoryEntry entry) {
        return entry.objects().stream()
                .filter(ref -> OperatorManagedKinds.of(ref).isPresent())
                .flatMap(ref -> OperatorManagedObjectEvaluator.of(ref, loop.observed()).stream())
                .toList();
    }

    private void readBuild(ComponentKey key, ObjectRef object, ObjectRef build) {
        OperatorManagedKind kind = OperatorManagedKinds.of(object).orElseThrow();
        read(
                key,
                build,
                () -> kind.read(build, api),
                new ImageBuildResult(build, null, null, true),
                result -> loop.observed().built(object, result));
    }

    private void readLog(ComponentKey key, ObjectRef object, ObjectRef pod) {
        OperatorManagedKind kind = OperatorManagedKinds.of(object).orElseThrow();
        read(
                key,
                pod,
                () -> kind.causeIn(api.lastLog(pod)),
                Optional.<HealthIssue>empty(),
                cause -> loop.observed().recordCrashCause(pod, cause));
    }

    private interface Request<T> {
        T send() throws ApiFailure;
    }

    /**
     * Runs a read request at most once per interval, and checks the component again afterwards.
     *
     * @param forbidden the result to store if the agent lacks the right, so that the request is not repeated
     */
    private <T> void read(ComponentKey key, ObjectRef what, Request<T> request, T forbidden, Consumer<T> store) {
        String reader = key + " " + what.text();
        if (!reading.add(reader)) {
            return;
        }
        loop.tasks().work(key.application(), () -> {
            try {
                T answer = request.send();
                loop.tasks().runInLoop(() -> store.accept(answer));
            } catch (ApiFailure failure) {
                LOG.info("an object of an operator cannot be read object={} why={}", what.text(), failure.getMessage());
                if (failure.lacksPermission()) {
                    loop.tasks().runInLoop(() -> store.accept(forbidden));
                }
            } finally {
                loop.tasks().runInLoop(() -> {
                    loop.tasks().later(0, () -> loop.recheck(key));
                    startCooldown(key, reader);
                });
            }
        });
    }
}

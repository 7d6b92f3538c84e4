package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the cache on the production threads. */
@Timeout(60)
class InventoryCacheTest {
    private static final AppKey APP = Manifests.WEB.application();
    private static final AppInventory CREATED = new AppInventory(APP, null, true, Map.of(), null);

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ThreadedAgentTaskExecutor threads = new ThreadedAgentTaskExecutor(4);
    private final InventoryCache cache =
            new InventoryCache(TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect")), threads);

    @AfterEach
    void stop() {
        threads.close();
    }

    @Test
    void refusesEveryAccessOutsideTheLoop() {
        List<Runnable> accesses = List.of(
                () -> cache.of(APP),
                () -> cache.entry(Manifests.WEB),
                () -> cache.in(APP.namespace()),
                cache::all,
                () -> cache.load(List.of(CREATED)),
                () -> cache.update(APP, known -> CREATED, () -> {}, failure -> {}));

        assertThat(accesses)
                .allSatisfy(access -> assertThatIllegalStateException().isThrownBy(access::run));
        assertThat(threads.read(cache::all)).isEmpty();
    }

    @Test
    void failsAChangeThatReadsTheCacheInItsWorker() throws Exception {
        assertThat(update(known -> cache.of(APP)).get().orElseThrow()).hasCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void givesEachChangeTheResultOfTheOneBefore() throws Exception {
        InventoryCache.Change append = known -> known.withVersion(Objects.toString(known.resourceVersion(), "") + "1");

        Stream.generate(() -> update(append)).limit(200).toList().get(199).get();

        assertThat(threads.read(() -> cache.of(APP)).resourceVersion()).hasSize(200);
    }

    @Test
    void readsTheInventoryAgainAfterAConflict() throws Exception {
        AppInventory ofAnotherAgent = api.write(CREATED);

        assertThat(update(api::write).get().orElseThrow().isConflict()).isTrue();

        assertThat(threads.read(cache::all)).containsExactly(ofAnotherAgent);
        assertThat(update(api::write).get()).isEmpty();
    }

    @Test
    void keepsTheInventoryAfterAnotherFailure() throws Exception {
        threads.runInLoop(() -> cache.load(List.of(CREATED)));
        ApiFailure outage = new ApiFailure(503, "ServiceUnavailable", "the server is down");

        assertThat(update(known -> {
                            throw outage;
                        })
                        .get())
                .contains(outage);

        assertThat(threads.read(cache::all)).containsExactly(CREATED);
    }

    @Test
    void dropsAnInventoryThatWasDeleted() throws Exception {
        threads.runInLoop(() -> cache.load(List.of(CREATED)));

        update(known -> AppInventory.none(APP)).get();

        assertThat(threads.read(cache::all)).isEmpty();
    }

    private CompletableFuture<Optional<ApiFailure>> update(InventoryCache.Change change) {
        CompletableFuture<Optional<ApiFailure>> end = new CompletableFuture<>();
        threads.runInLoop(() -> cache.update(
                APP, change, () -> end.complete(Optional.empty()), failure -> end.complete(Optional.of(failure))));
        return end;
    }
}

package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Calls every pod of some {@link MeshShop}s twice a second, from outside the mesh, and counts the answers. */
final class MeshTraffic implements AutoCloseable {

    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final ExecutorService calls = Executors.newCachedThreadPool();
    private final Map<Answer, Integer> counts = new ConcurrentHashMap<>();
    private final Future<?> listing;
    private final Future<?> calling;
    private volatile List<JsonNode> pods;

    private record Answer(String component, String text) {}

    MeshTraffic(List<MeshShop> shops) {
        pods = podsOf(shops);
        listing = timer.scheduleWithFixedDelay(() -> pods = podsOf(shops), 2, 2, TimeUnit.SECONDS);
        calling = timer.scheduleWithFixedDelay(
                () -> pods.forEach(pod -> calls.execute(() -> call(pod))), 0, 500, TimeUnit.MILLISECONDS);
    }

    private static List<JsonNode> podsOf(List<MeshShop> shops) {
        return shops.stream().flatMap(shop -> shop.pods().stream()).toList();
    }

    private void call(JsonNode pod) {
        Answer answer = new Answer(MeshShop.componentOf(pod), MeshShop.ask(pod));
        if (counts.merge(answer, 1, Integer::sum) == 1) {
            UserShell.print(Instant.now() + " first " + answer);
        }
    }

    /** Returns how often the pods of some components have given each answer. */
    Map<String, Integer> answersOf(List<String> components) {
        assertThat(List.of(listing, calling))
                .as("the tasks that make the calls")
                .noneMatch(Future::isDone);
        return counts.entrySet().stream()
                .filter(count -> components.contains(count.getKey().component()))
                .collect(Collectors.toMap(count -> count.getKey().text(), Map.Entry::getValue, Integer::sum));
    }

    /** Asserts that no provider has answered plain text, or an HTTP call of {@code guest}. */
    void assertNoForbiddenCallSucceeded() {
        assertThat(answersOf(MeshShop.PROVIDERS).keySet()).isNotEmpty().doesNotContainAnyElementsOf(MeshShop.PROVIDERS);
        assertThat(answersOf(List.of("guest")).keySet())
                .isNotEmpty()
                .noneMatch(answer -> answer.contains("[api]") || answer.contains("[canary]"));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        calls.shutdownNow();
        counts.forEach((answer, count) -> UserShell.print(count + " times " + answer));
    }
}

package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.status.calls.ServiceCallLister;
import io.qonnect.client.status.calls.ServiceCallLister.Call;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.NetworkView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The section of {@code describe} that shows which components call which Services. */
final class ServiceCallsFormatter {

    private ServiceCallsFormatter() {}

    /**
     * Returns a table of the application's calls, including the calls that it receives from other applications; empty =
     * there are no calls.
     */
    static List<String> lines(FederationView view, AppKey key) {
        List<Call> calls = new ArrayList<>(ServiceCallLister.of(view, key));
        calls.addAll(ServiceCallLister.fromOtherApplications(view, key));
        if (calls.isEmpty()) {
            return List.of();
        }
        Table table = new Table(List.of("CALLERS", "IN", "SERVICE", "ANSWERS IN", "WAY", "CONNECTION"));
        Map<List<String>, Set<String>> callers = new LinkedHashMap<>();
        for (Call call : calls) {
            String to = Objects.requireNonNullElse(call.to(), "-");
            String connection = call.unanswered()
                    ? "the called component is down"
                    : view.network()
                            .connection(call.from(), to)
                            .map(NetworkView::result)
                            .orElse("-");
            callers.computeIfAbsent(
                            List.of(
                                    call.sites().isEmpty()
                                            ? call.from()
                                            : call.sites().size() + " sites",
                                    call.service(),
                                    !call.sites().isEmpty() && to.equals(call.from())
                                            ? "each site"
                                            : DisplayFormatter.plain(to),
                                    DisplayFormatter.plain(Objects.requireNonNullElse(call.way(), "none")),
                                    connection),
                            row -> new LinkedHashSet<>())
                    .add(call.caller());
        }
        callers.forEach((row, names) -> table.row(
                Stream.concat(Stream.of(String.join(",", names)), row.stream()).toList()));
        return table.text().lines().toList();
    }
}

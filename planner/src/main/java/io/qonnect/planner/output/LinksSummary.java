package io.qonnect.planner.output;

import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.Stamp;
import java.util.List;
import java.util.stream.Stream;

/** The fields of a {@link Links} record that the planning of the next one depends on. It is read from the record's JSON. */
public record LinksSummary(Stamp stamp, List<Alternative> runnersUp) {
    /** The routes of a {@link RunnerUp}. */
    public record Alternative(List<ServiceRoute> routes) {}

    public LinksSummary {
        runnersUp = runnersUp == null ? List.of() : List.copyOf(runnersUp);
    }

    /** Returns the planned cluster and the runner-up for a component's pods of a Service; empty = there was no runner-up. */
    List<String> targets(String service, String component) {
        return runnersUp.stream()
                .flatMap(runnerUp -> runnerUp.routes().stream())
                .filter(route ->
                        route.service().equals(service) && route.component().equals(component))
                .flatMap(route ->
                        Stream.ofNullable(route.insteadOf()).flatMap(planned -> Stream.of(planned, route.cluster())))
                .toList();
    }
}

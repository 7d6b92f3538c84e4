package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import java.util.List;

/** The objects of Bookinfo's components, from which tests build other components. */
public final class Parts {
    private Parts() {}

    public static ObjectNode service(String name) {
        return (ObjectNode) Bookinfo.component(name, Tier.fog).manifests().get(1);
    }

    /** Returns a Deployment whose pods the Service of that name selects. */
    public static ObjectNode pods(String service, String deployment) {
        ObjectNode pods =
                (ObjectNode) Bookinfo.component(service, Tier.fog).manifests().get(2);
        pods.withObject("/metadata").put("name", deployment);
        return pods;
    }

    /** Returns a Deployment whose container is started with an argument. */
    public static ObjectNode caller(String argument) {
        ObjectNode pods = pods("productpage", "productpage");
        ((ObjectNode) pods.at("/spec/template/spec/containers/0"))
                .putArray("args")
                .add(argument);
        return pods;
    }

    public static ComponentSpec component(String name, JsonNode... manifests) {
        return component(name, List.of(), manifests);
    }

    public static ComponentSpec component(String name, List<Dependency> dependencies, JsonNode... manifests) {
        return ComponentSpec.builder(name, 1, Bookinfo.REQUEST)
                .connectivity(dependencies)
                .manifests(List.of(manifests))
                .build();
    }

    public static ApplicationSpec spec(ComponentSpec... components) {
        return new SpecBuilder().components(List.of(components)).build();
    }
}

package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.tenant.Allowance;

/** Finds the needs of a Service. */
public final class ServiceScanner {
    private static final String FOREIGN_ADDRESS = "the address may be a neighbour's";
    private static final String FOREIGN_PORT = "the port may be one that a neighbour's callers use";

    /** The fields of a Service's spec. */
    public static final SpecFieldTable FIELDS = new SpecFieldTable("service")
            .harmless("""
                    allocateLoadBalancerNodePorts externalTrafficPolicy internalTrafficPolicy ipFamilies ipFamilyPolicy
                    loadBalancerSourceRanges publishNotReadyAddresses selector sessionAffinity sessionAffinityConfig
                    trafficDistribution type""")
            .byList("externalName", ServiceScanner::scanExternalName)
            .byList("loadBalancerIP", ServiceScanner::scanLoadBalancerAddress)
            .byList("ports", ServiceScanner::scanPorts)
            .byName("clusterIP", FOREIGN_ADDRESS, "None")
            .byName("clusterIPs", FOREIGN_ADDRESS, "None")
            .byName("healthCheckNodePort", FOREIGN_PORT)
            .byName("loadBalancerClass", "the class may lead into a network that is reserved for others")
            .refused("externalIPs", "it would get the cluster's calls to those addresses", true);

    private ServiceScanner() {}

    public static void scan(JsonNode service, NeedCollector needs) {
        AnnotationScanner.scanByList(service, needs);
        FIELDS.scan(service.path("spec"), needs);
    }

    /** Scans the target of an alias. Through an alias, an Ingress could publish a neighbour's Service. */
    private static void scanExternalName(JsonNode name, NeedCollector needs) {
        NeedCollector target = new NeedCollector(needs.namespace());
        target.addDestination(name.asText());
        for (Need need : target.list()) {
            needs.add(need.withFound("is of the type ExternalName and " + need.found())
                    .inEveryRelease(true));
        }
    }

    private static void scanLoadBalancerAddress(JsonNode address, NeedCollector needs) {
        needs.add(Need.of(Allowance.Fields, "service.loadBalancerIP", "has a loadBalancerIP", FOREIGN_ADDRESS)
                .withValue(address)
                .inEveryRelease(true));
    }

    private static void scanPorts(JsonNode ports, NeedCollector needs) {
        for (JsonNode port : ports.findValues("nodePort")) {
            if (SpecFieldTable.isSet(port)) {
                needs.add(Need.of(Allowance.Fields, "service.nodePort", "names a nodePort", FOREIGN_PORT)
                        .withValue(port)
                        .inEveryRelease(true));
            }
        }
    }
}

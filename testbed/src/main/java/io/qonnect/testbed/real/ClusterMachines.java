package io.qonnect.testbed.real;

import java.util.HashMap;
import java.util.Map;

/**
 * The simulated machines and network links of one cluster: one machine per node, and the control plane's machine, which
 * is also the router.
 */
final class ClusterMachines {
    private final ClusterAddresses addresses;
    private final SimulatedMachine control;
    private final NetworkLink uplink;
    private final Map<Integer, NetworkLink> nodes = new HashMap<>();

    ClusterMachines(ClusterAddresses addresses, SimulatedMachine control, NetworkLink uplink) {
        this.addresses = addresses;
        this.control = control;
        this.uplink = uplink;
    }

    ClusterAddresses addresses() {
        return addresses;
    }

    SimulatedMachine control() {
        return control;
    }

    /** Returns the veth pair that carries all traffic into and out of the cluster. Cutting it isolates the cluster. */
    NetworkLink uplink() {
        return uplink;
    }

    /** Creates the machine of a node and links it to the control plane's machine. */
    synchronized NetworkLink addNode(int index, String name) {
        SimulatedMachine node =
                SimulatedMachine.create(control.name() + "." + name, control.federation(), control.groups());
        String device = "node" + index;
        NetworkLink link = NetworkLink.create(control, device, addresses.control(), node, addresses.node(index));
        control.ip("route add " + addresses.pods(index) + " via " + addresses.node(index) + " dev " + device);
        if (nodes.isEmpty()) {
            routeServicesTo(index);
        }
        nodes.put(index, link);
        return link;
    }

    /** Routes requests from outside the cluster for its Services to the given node. */
    void routeServicesTo(int node) {
        control.ip("route replace " + addresses.services() + " via " + addresses.node(node) + " dev node" + node);
    }

    /** Kills all processes on the cluster's machines and removes the machines. */
    synchronized void remove() {
        nodes.values().forEach(NetworkLink::remove);
        uplink.remove();
    }
}

package io.qonnect.testbed.real;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The IP addresses of one federation: a /16 range that no other federation on this host uses.
 *
 * <p>The range is split into 16 blocks of size /20. The first block has the addresses of the host and of the network
 * namespace in which Kafka and etcd run. Each other block belongs to one cluster.
 *
 * @param number second byte of the range: 128 to 250 give {@code 10.<number>.0.0/16}, and 64 to 127 give
 *     {@code 100.<number>.0.0/16}
 */
record AddressPlan(int number) {
    /** Maximum number of clusters in a federation. */
    static final int CLUSTERS = 15;

    private static final int FIRST_OF_TEN = 128;
    private static final int LAST = 250;
    private static final int FIRST_SHARED = 64;

    AddressPlan {
        if (number < FIRST_SHARED || number > LAST) {
            throw new IllegalArgumentException("no address range has the number " + number);
        }
    }

    /**
     * Returns all address ranges in order of preference. Ranges in the private network 10.0.0.0/8 come first. Ranges in
     * 100.64.0.0/10 follow, for hosts whose routes already cover all of 10.0.0.0/8.
     */
    static List<AddressPlan> all() {
        return IntStream.concat(IntStream.rangeClosed(FIRST_OF_TEN, LAST), IntStream.range(FIRST_SHARED, FIRST_OF_TEN))
                .mapToObj(AddressPlan::new)
                .toList();
    }

    /** Returns the common prefix of the federation's namespaces, control groups and interfaces. */
    String prefix() {
        return "qn" + number;
    }

    Subnet range() {
        return subnet(0, 16);
    }

    /** Returns the IP address of the central network namespace, in which Kafka and etcd run. */
    String core() {
        return address(0, 1);
    }

    /** Returns the IP address of the host's end of the veth pair that leads to the namespace of Kafka and etcd. */
    String host() {
        return address(0, 2);
    }

    /** Returns the addresses of a cluster, by its index from 0. */
    ClusterAddresses cluster(int index) {
        if (index < 0 || index >= CLUSTERS) {
            throw new IllegalArgumentException("a federation with real nodes has room for " + CLUSTERS + " clusters");
        }
        return new ClusterAddresses(this, index);
    }

    String address(int third, int fourth) {
        return (number < FIRST_OF_TEN ? "100." : "10.") + number + "." + third + "." + fourth;
    }

    Subnet subnet(int third, int bits) {
        return Subnet.parse(address(third, 0) + "/" + bits);
    }
}

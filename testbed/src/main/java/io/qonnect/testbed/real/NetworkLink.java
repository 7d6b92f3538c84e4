package io.qonnect.testbed.real;

/**
 * A veth pair between two network namespaces. When cut, it drops all packets silently, like a remote network failure.
 *
 * @param upper the machine that is the default gateway of {@code lower}
 * @param upperDevice name of the upper machine's interface
 */
record NetworkLink(SimulatedMachine upper, String upperDevice, SimulatedMachine lower) {
    private static final String LOWER_DEVICE = "eth0";

    /** Connects two machines; the upper one becomes the default gateway of the lower one. */
    static NetworkLink create(
            SimulatedMachine upper, String device, String upperAddress, SimulatedMachine lower, String lowerAddress) {
        SystemCommandRunner.run(
                "ip",
                "link",
                "add",
                device,
                "netns",
                upper.name(),
                "type",
                "veth",
                "peer",
                "name",
                LOWER_DEVICE,
                "netns",
                lower.name());
        upper.ip("addr add " + upperAddress + " peer " + lowerAddress + " dev " + device, "link set " + device + " up");
        lower.ip(
                "addr add " + lowerAddress + " peer " + upperAddress + " dev " + LOWER_DEVICE,
                "link set " + LOWER_DEVICE + " up",
                "route add default via " + upperAddress);
        return new NetworkLink(upper, device, lower);
    }

    /** Deletes the veth pair and the machine {@code lower} behind it, killing that machine's processes. */
    void remove() {
        lower.kill();
        upper.ip("link delete " + upperDevice);
        lower.remove();
    }

    void cut() {
        restore();
        rule("-I");
    }

    /** Lets packets pass again after {@link #cut}; does nothing if the link is not cut. */
    void restore() {
        if (upper.run("iptables", "-w", "-t", "raw", "-S", "PREROUTING").contains("-i " + upperDevice + " ")) {
            rule("-D");
        }
    }

    private void rule(String change) {
        upper.run("iptables", "-w", "-t", "raw", change, "PREROUTING", "-i", upperDevice, "-j", "DROP");
        lower.run("iptables", "-w", "-t", "raw", change, "PREROUTING", "-i", LOWER_DEVICE, "-j", "DROP");
    }
}

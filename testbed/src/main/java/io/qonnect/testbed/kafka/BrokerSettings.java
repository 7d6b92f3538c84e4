package io.qonnect.testbed.kafka;

import io.qonnect.testbed.access.KafkaUsers;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Server properties of a broker that restarts fast. */
final class BrokerSettings {
    private static final int MAX_RECORD_BYTES = 5 * 1024 * 1024;

    private BrokerSettings() {}

    /**
     * Returns the server properties.
     *
     * @param address address that clients connect to
     * @param users accepted users; null for plain text without authentication
     * @param proxyPorts ports of additional listeners, each with its advertised port
     */
    static Map<String, String> of(
            String address,
            int port,
            KraftQuorum quorum,
            int nodeId,
            Path data,
            @Nullable KafkaUsers users,
            Map<Integer, Integer> proxyPorts) {
        Map<String, String> all = new TreeMap<>();
        all.put("process.roles", "broker,controller");
        all.put("node.id", Integer.toString(nodeId));
        all.put("controller.quorum.voters", quorum.voters());
        all.put("controller.listener.names", "CONTROLLER");
        StringBuilder listeners =
                new StringBuilder("CLIENTS://" + address + ":" + port + ",CONTROLLER://" + quorum.controller(nodeId));
        StringBuilder advertised = new StringBuilder("CLIENTS://" + address + ":" + port);
        StringBuilder protocols =
                new StringBuilder("CLIENTS:" + (users == null ? "PLAINTEXT" : "SASL_SSL") + ",CONTROLLER:PLAINTEXT");
        proxyPorts.forEach((own, advertisedPort) -> {
            String name = "DETOUR" + own;
            listeners.append("," + name + "://127.0.0.1:" + own);
            advertised.append("," + name + "://127.0.0.1:" + advertisedPort);
            protocols.append("," + name + ":PLAINTEXT");
        });
        all.put("listeners", listeners.toString());
        all.put("advertised.listeners", advertised.toString());
        all.put("listener.security.protocol.map", protocols.toString());
        all.put("inter.broker.listener.name", "CLIENTS");
        all.put("log.dirs", data.toString());
        if (users != null) {
            all.putAll(users.brokerSettings("CLIENTS", address));
        }
        all.putAll(Map.of(
                "auto.create.topics.enable", "false",
                "num.partitions", "1",
                "default.replication.factor", "1",
                "min.insync.replicas", "1",
                "unclean.leader.election.enable", "false",
                "message.max.bytes", Integer.toString(MAX_RECORD_BYTES),
                "replica.fetch.max.bytes", Integer.toString(MAX_RECORD_BYTES)));
        all.putAll(Map.of(
                "offsets.topic.num.partitions", "1",
                "offsets.topic.replication.factor", Integer.toString(quorum.size()),
                "transaction.state.log.num.partitions", "1",
                "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1",
                "share.coordinator.state.topic.replication.factor", "1",
                "share.coordinator.state.topic.min.isr", "1"));
        all.putAll(Map.of(
                "group.initial.rebalance.delay.ms", "0",
                // allows the consumer session timeout of 1 s that QONNECT uses with QONNECT_PROFILE=fast
                "group.min.session.timeout.ms", "500",
                // The timeout is short, because a killed broker cannot start again until its old session has expired.
                // The timeout must not be too short either: a broker that gets no CPU time for longer is fenced, and
                // all partitions lose their leader at once.
                "broker.session.timeout.ms", "3000",
                "broker.heartbeat.interval.ms", "500"));
        all.putAll(Map.of(
                // turns off the no-op records that show that a controller is alive: the testbed does not monitor
                // them, and each costs a disk write
                "metadata.max.idle.interval.ms",
                "0",
                "num.network.threads",
                "2",
                "num.io.threads",
                "4",
                "num.recovery.threads.per.data.dir",
                "2",
                "background.threads",
                "2",
                "log.cleaner.dedupe.buffer.size",
                "2097152",
                "log.segment.delete.delay.ms",
                "1000"));
        return all;
    }
}

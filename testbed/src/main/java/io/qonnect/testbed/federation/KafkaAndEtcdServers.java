package io.qonnect.testbed.federation;

import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.process.ServerLocation;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Starts a federation's Kafka, and the etcd for its leader election. Each is one server or a cluster of several. */
final class KafkaAndEtcdServers {
    private final FederationOptions options;
    private final ServerLocation location;
    private final Consumer<AutoCloseable> closeAtEnd;
    private volatile List<Broker> brokers = List.of();
    private volatile List<Etcd> etcds = List.of();

    KafkaAndEtcdServers(FederationOptions options, ServerLocation location, Consumer<AutoCloseable> closeAtEnd) {
        this.options = options;
        this.location = location;
        this.closeAtEnd = closeAtEnd;
    }

    void startKafka() {
        if (options.servers() > 1) {
            brokers = Broker.start(options.servers(), options.folder(), location, closeAtEnd::accept);
        } else {
            brokers = List.of(Broker.start("broker", options.folder().resolve("broker"), location));
            brokers.forEach(closeAtEnd);
        }
    }

    void startEtcd(Path binary) {
        Etcd.Options leads = Etcd.Options.LEADS.at(location);
        etcds = options.servers() > 1
                ? Etcd.start(options.servers(), binary, options.folder(), leads)
                : List.of(Etcd.start("etcd", binary, options.folder().resolve("etcd"), leads));
        etcds.forEach(closeAtEnd);
    }

    /** Returns the brokers started here; empty if the federation uses an existing Kafka. */
    List<Broker> brokers() {
        return brokers;
    }

    List<Etcd> etcds() {
        return etcds;
    }

    String bootstrapServers() {
        return brokers.stream().map(Broker::bootstrapServers).collect(Collectors.joining(","));
    }

    String etcdEndpoints() {
        return etcds.stream().map(Etcd::endpoint).collect(Collectors.joining(","));
    }
}

package io.qonnect.it.lead;

import io.qonnect.connections.etcd.EtcdConnectionSettings;
import io.qonnect.routes.etcd.EtcdLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs several leases in this JVM that compete for the leader key. */
final class Contenders implements AutoCloseable {
    static final Duration TTL = Duration.ofSeconds(2);

    private final List<LeaseRecorder> all = new ArrayList<>();

    /** Starts a lease that uses the given etcd endpoints. */
    LeaseRecorder start(String name, String... endpoints) {
        return start(name, TTL, endpoints);
    }

    LeaseRecorder start(String name, Duration ttl, String... endpoints) {
        LeaseRecorder recorder = new LeaseRecorder();
        EtcdLease lease = new EtcdLease(EtcdConnectionSettings.open(List.of(endpoints)), "it", name, ttl, recorder);
        all.add(recorder);
        recorder.lease = lease;
        lease.warmUp();
        lease.start();
        return recorder;
    }

    @Override
    public void close() {
        all.forEach(LeaseRecorder::revive);
        all.forEach(recorder -> recorder.lease().close());
    }
}

package io.qonnect.testbed.simulation.data;

import io.qonnect.agent.data.Claim;
import io.qonnect.agent.data.ClaimMark;
import io.qonnect.agent.data.DataCluster;
import io.qonnect.agent.data.DataRecord;
import io.qonnect.agent.data.JobProgress;
import io.qonnect.agent.data.MoverJob;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The port through which the production code of the agent reaches a {@link SimComponent}. The agent may crash before any write. */
final class SimDataCluster implements DataCluster {
    static final String SECRET_MISSED = "a destination found that it lacks a Secret";
    static final String CLAIM_DELETED = "an old claim was deleted";

    private static final long CAPACITY = 50_000_000;

    private final SimComponent site;

    SimDataCluster(SimComponent site) {
        this.site = site;
    }

    @Override
    public Optional<DataRecord> read() {
        return Optional.ofNullable(site.record);
    }

    @Override
    public void write(DataRecord record) {
        site.cluster.beforeWrite();
        site.record = record;
    }

    @Override
    public void remove() {
        site.cluster.beforeWrite();
        site.record = null;
    }

    @Override
    public List<Claim> claims() {
        return site.volumes.values().stream()
                .map(volume -> new Claim(
                        volume.name,
                        volume.uid,
                        volume.bound,
                        volume.mark,
                        volume.name.startsWith(SimVolume.SINGLE_POD_CLAIM),
                        CAPACITY,
                        volume.deleting,
                        false,
                        site.pods.usersOf(volume.name)))
                .toList();
    }

    @Override
    public Map<String, String> foreignWorkloads(List<Claim> claims) {
        return Map.of();
    }

    @Override
    public Map<String, List<String>> outsideObjects() {
        return Map.of("Secret/by-hand", List.of());
    }

    @Override
    public List<String> lacking(Map<String, List<String>> objects) {
        if (objects.isEmpty() || site.cluster.startFault() != StartFault.MissingSecret) {
            return List.of();
        }
        site.world.note(SECRET_MISSED, site);
        return List.copyOf(objects.keySet());
    }

    @Override
    public void createClaim(String name) {
        site.cluster.beforeWrite();
        site.ensureVolume(name).mark = ClaimMark.RESTORING;
    }

    @Override
    public void mark(Claim claim, @Nullable ClaimMark mark) {
        site.cluster.beforeWrite();
        site.volume(claim.name()).mark = mark;
    }

    @Override
    public void delete(Claim claim) {
        site.cluster.beforeWrite();
        SimVolume volume = site.volume(claim.name());
        if (!site.isBeingRemoved()) {
            site.ledger.onDiscard(site, volume);
        }
        site.world.note(CLAIM_DELETED, claim.name() + " of " + site);
        volume.deleting = true;
    }

    @Override
    public List<JobProgress> run(List<MoverJob> jobs) {
        return site.jobs.run(jobs, site.cluster::beforeWrite);
    }

    @Override
    public boolean stopJobs() {
        run(List.of());
        return site.jobs.isEmpty();
    }

    @Override
    public void closeStore() {}
}

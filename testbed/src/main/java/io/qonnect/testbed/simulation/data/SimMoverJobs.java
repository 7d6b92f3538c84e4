package io.qonnect.testbed.simulation.data;

import io.qonnect.agent.data.JobProgress;
import io.qonnect.agent.data.MoverJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The Jobs that work on one component's data in one cluster. A deleted Job may go on for a while. */
final class SimMoverJobs {
    static final String TORN_BACKUP = "a backup was torn";
    static final String WRONG_RESTORE = "a restore changed files unnoticed";
    static final String SNAPSHOTS_DELETED = "old snapshots were deleted";

    private final SimComponent site;
    private final SimWorld world;
    private final List<Job> jobs = new ArrayList<>();

    private static final class Job {
        final MoverJob spec;
        final int createdAt;

        /** The files when the Job began; null = it has not begun. */
        @Nullable
        Map<String, VolumeContent> before;

        boolean metPod;
        boolean deleted;
        JobProgress progress = new JobProgress.Running(null);

        Job(MoverJob spec, int createdAt) {
            this.spec = spec;
            this.createdAt = createdAt;
        }

        boolean runs() {
            return progress instanceof JobProgress.Running;
        }
    }

    SimMoverJobs(SimComponent site, SimWorld world) {
        this.site = site;
        this.world = world;
    }

    /** Does what {@code DataCluster.run} says, and calls {@code onWrite} before each change. */
    List<JobProgress> run(List<MoverJob> wanted, Runnable onWrite) {
        List<String> ids = wanted.stream().map(MoverJob::id).toList();
        for (Job job : jobs) {
            if (!job.deleted && !ids.contains(job.spec.id())) {
                onWrite.run();
                job.deleted = true;
            }
        }
        jobs.removeIf(job -> job.deleted && !job.runs());
        boolean othersRun = jobs.stream().anyMatch(job -> job.deleted);
        List<JobProgress> states = new ArrayList<>();
        for (MoverJob spec : wanted) {
            Optional<Job> existing = jobs.stream()
                    .filter(job -> !job.deleted && job.spec.id().equals(spec.id()))
                    .findFirst();
            if (existing.isEmpty() && !othersRun) {
                onWrite.run();
                jobs.add(new Job(spec, world.tick));
            }
            states.add(existing.map(job -> job.progress).orElse(new JobProgress.Running(null)));
        }
        return states;
    }

    boolean isEmpty() {
        return jobs.isEmpty();
    }

    boolean mounts(String claim) {
        return jobs.stream().anyMatch(job -> job.spec.group().claims().contains(claim));
    }

    void vanish() {
        jobs.clear();
    }

    void advance() {
        jobs.removeIf(job -> job.deleted && !world.mishap(0.4));
        for (Job job : jobs) {
            if (job.runs()) {
                job.progress = advance(job);
            }
        }
    }

    private JobProgress advance(Job job) {
        MoverJob spec = job.spec;
        List<String> claims = spec.group().claims();
        if (!site.volumes.keySet().containsAll(claims)) {
            return new JobProgress.Failed("a claim of the Job does not exist");
        }
        if (!claims.stream().map(site::volume).allMatch(site::canBind)) {
            return new JobProgress.Failed("the Job gets no volume");
        }
        if (job.before == null && claims.stream().anyMatch(claim -> site.volume(claim).deleting)) {
            return new JobProgress.Failed("a claim of the Job is being deleted");
        }
        if (job.before == null) {
            job.before = contents(claims);
            claims.forEach(claim -> begin(spec, site.volume(claim)));
        }
        job.metPod |= claims.stream().anyMatch(site.pods::writesTo);
        if (site.cluster.killsJobs()) {
            return new JobProgress.Failed("the Job was killed");
        } else if (site.cluster.isDiskFull() && spec.action().usesStore()) {
            return new JobProgress.Failed("no space left on device");
        } else if (world.tick < world.storeDownUntil && spec.action().usesStore()) {
            return world.dice.chance(0.3) ? new JobProgress.Failed("the store cannot be used") : job.progress;
        }
        return world.mishap(0.3) ? new JobProgress.Running(50) : finish(job);
    }

    private void begin(MoverJob spec, SimVolume volume) {
        volume.bound = true;
        if (spec.action() == MoverJob.Action.Restore) {
            site.ledger.onDestroy(site, volume, "overwritten");
            if (volume.overtaken && !volume.content.torn()) {
                world.count(WriteLedger.OVERWRITTEN);
            }
            volume.content = volume.content.asTorn();
            volume.resting = true;
        }
    }

    private JobProgress finish(Job job) {
        return switch (job.spec.action()) {
            case Measure, Check, Pull -> done(job, "");
            case Open -> {
                world.repositories.putIfAbsent(repository(job.spec.transfers().get(0)), new TreeMap<>());
                yield done(job, "");
            }
            case Backup -> backUp(job);
            case Restore -> restore(job);
            case Forget -> {
                job.spec.transfers().forEach(transfer -> snapshots(transfer).clear());
                world.count(SNAPSHOTS_DELETED);
                yield done(job, "");
            }
        };
    }

    private JobProgress backUp(Job job) {
        MoverJob spec = job.spec;
        Map<String, VolumeContent> files = contents(spec.group().claims());
        if (!world.repositories.containsKey(repository(spec.transfers().get(0)))) {
            return new JobProgress.Failed("the repository does not exist");
        } else if (spec.last() && !files.equals(job.before)) {
            return new JobProgress.Failed("the files have changed during the last backup");
        }
        if (job.metPod) {
            world.count(TORN_BACKUP);
        }
        for (String claim : spec.group().claims()) {
            SimVolume volume = site.volume(claim);
            if (spec.unreadable().contains(claim)) {
                files.put(claim, VolumeContent.EMPTY);
            } else if (job.metPod) {
                files.put(claim, volume.content.asTorn());
            } else {
                volume.unsaved = false;
                volume.resting |= spec.last();
            }
        }
        String id = String.format(Locale.ROOT, "%08x", world.nextNumber());
        snapshots(spec.transfers().get(0)).put(id, files);
        return done(job, id);
    }

    private JobProgress restore(Job job) {
        Map<String, VolumeContent> files = snapshots(job.spec.transfers().get(0))
                .get(Objects.requireNonNull(job.spec.snapshot()).id());
        if (files == null) {
            return new JobProgress.Failed("the snapshot does not exist");
        }
        // few last restores end while faults go on, and many of their moves are given up for another reason
        boolean wrong = job.spec.last() && world.mishap(0.1);
        if (wrong) {
            world.note(WRONG_RESTORE, site);
        }
        files.forEach((claim, content) -> {
            SimVolume volume = site.volume(claim);
            site.ledger.onDestroy(site, volume, "overwritten");
            volume.content = wrong ? content.asTorn() : content;
            volume.overtaken = false;
        });
        return done(job, "");
    }

    private JobProgress done(Job job, String snapshot) {
        Map<String, VolumeContent> files = contents(job.spec.group().claims());
        Map<String, String> checksums = new TreeMap<>();
        if (job.spec.last() || job.spec.action() == MoverJob.Action.Check) {
            files.forEach((claim, content) -> checksums.put(claim, content.checksum()));
        }
        return new JobProgress.Done(
                snapshot,
                files.values().stream().mapToLong(VolumeContent::bytes).sum(),
                checksums,
                (world.tick - job.createdAt) * SimWorld.TICK.toSeconds(),
                null);
    }

    private Map<String, VolumeContent> contents(List<String> claims) {
        Map<String, VolumeContent> files = new TreeMap<>();
        claims.forEach(claim -> files.put(claim, site.volume(claim).content));
        return files;
    }

    private String repository(String transfer) {
        return site.key + "/" + transfer;
    }

    private Map<String, Map<String, VolumeContent>> snapshots(String transfer) {
        return world.repositories.getOrDefault(repository(transfer), new TreeMap<>());
    }
}

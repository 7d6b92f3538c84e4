package io.qonnect.kb.decision;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ReportPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a {@link Copy} field by field. Fields that are not set are empty, 0 or false. */
public final class CopyBuilder {
    private final String component;
    private final String cluster;
    private final CopyState state;
    private final Stamp stamp;
    private long generation;
    private int replicas;
    private Resources request = Resources.ZERO;
    private List<ProviderBinding> bindings = List.of();
    private boolean wasAvailable;
    private String reason = "";
    private @Nullable Integer graceSeconds;
    private @Nullable ReportPosition position;
    private boolean forGood;
    private @Nullable ComponentSize previousSize;
    private boolean claims;
    private boolean stray;
    private boolean unannounced;
    private boolean paused;
    private @Nullable String jobs;
    private List<String> usedClaims = List.of();
    private List<BuiltImage> images = List.of();
    private @Nullable CronJobHandover schedules;

    CopyBuilder(String component, String cluster, CopyState state, Stamp stamp) {
        this.component = component;
        this.cluster = cluster;
        this.state = state;
        this.stamp = stamp;
    }

    public CopyBuilder generation(long generation) {
        this.generation = generation;
        return this;
    }

    public CopyBuilder size(int replicas, Resources request) {
        this.replicas = replicas;
        this.request = request;
        return this;
    }

    public CopyBuilder bindings(List<ProviderBinding> bindings) {
        this.bindings = bindings;
        return this;
    }

    public CopyBuilder wasAvailable(boolean wasAvailable) {
        this.wasAvailable = wasAvailable;
        return this;
    }

    public CopyBuilder reason(String reason) {
        this.reason = reason;
        return this;
    }

    public CopyBuilder exclusive(@Nullable Integer graceSeconds, @Nullable ReportPosition position) {
        this.graceSeconds = graceSeconds;
        this.position = position;
        return this;
    }

    public CopyBuilder forGood(boolean forGood) {
        this.forGood = forGood;
        return this;
    }

    public CopyBuilder previousSize(@Nullable ComponentSize previousSize) {
        this.previousSize = previousSize;
        return this;
    }

    public CopyBuilder claims(boolean claims) {
        this.claims = claims;
        return this;
    }

    public CopyBuilder stray(boolean stray) {
        this.stray = stray;
        return this;
    }

    public CopyBuilder schedules(@Nullable CronJobHandover schedules) {
        this.schedules = schedules;
        return this;
    }

    public CopyBuilder unannounced(boolean unannounced) {
        this.unannounced = unannounced;
        return this;
    }

    public CopyBuilder images(List<BuiltImage> images) {
        this.images = images;
        return this;
    }

    public CopyBuilder usedClaims(List<String> usedClaims) {
        this.usedClaims = usedClaims;
        return this;
    }

    public CopyBuilder paused(boolean paused) {
        this.paused = paused;
        return this;
    }

    public CopyBuilder jobs(@Nullable String jobs) {
        this.jobs = jobs;
        return this;
    }

    public Copy build() {
        return new Copy(
                component,
                cluster,
                state,
                stamp,
                generation,
                replicas,
                request,
                bindings,
                wasAvailable,
                reason,
                graceSeconds,
                position,
                forGood,
                previousSize,
                claims,
                stray,
                schedules,
                unannounced,
                images,
                usedClaims,
                paused,
                jobs);
    }
}

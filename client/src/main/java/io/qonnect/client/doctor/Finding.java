package io.qonnect.client.doctor;

import org.jspecify.annotations.Nullable;

/**
 * The result of one check.
 *
 * @param area the part of the federation that was checked
 * @param level the severity
 * @param found what was found, as a sentence with names and values
 * @param action what to do; null = nothing
 * @param runbook the entry in the runbook; null = none
 */
public record Finding(
        Area area,
        Level level,
        String found,
        @Nullable String action,
        @Nullable RunbookEntry runbook) {
    /**
     * The parts of a federation, in the order in which their findings are shown. Each part comes after the parts that
     * it depends on.
     */
    public enum Area {
        kafka,
        log,
        etcd,
        lead,
        scoring,
        signals,
        clusters,
        connections,
        applications,
        versions
    }

    /** The severity of a finding. */
    public enum Level {
        /** Everything is in order. */
        ok,
        /** The part works, but needs attention. */
        warning,
        /** A guarantee does not hold, or will not hold after the next failure. */
        problem
    }

    static Finding ok(Area area, String found) {
        return new Finding(area, Level.ok, found, null, null);
    }

    static Finding warning(Area area, String found, String action, @Nullable RunbookEntry runbook) {
        return new Finding(area, Level.warning, found, action, runbook);
    }

    static Finding problem(Area area, String found, String action, @Nullable RunbookEntry runbook) {
        return new Finding(area, Level.problem, found, action, runbook);
    }
}

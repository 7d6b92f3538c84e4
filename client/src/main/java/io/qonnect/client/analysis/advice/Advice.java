package io.qonnect.client.analysis.advice;

import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One piece of advice, for the applications that its reader may see.
 *
 * @param title one sentence that says what is at stake
 * @param detail the amounts or the reason
 * @param size the share, from 0 to 1, of the reader's money, energy, carbon or components that is at stake
 * @param components the number of components that would move or be down, or whose weight has no effect
 * @param applications the first {@link #MAX_LISTED} applications of those components
 * @param cluster the cluster that is lost or uncordoned; null for other kinds
 * @param saving null = the advice is not about a saving
 * @param change what to do, as a sentence with commands and fields between backticks
 * @param commands the first {@link #MAX_LISTED} commands that do it; {@code change} says if there are more
 * @param question the what-if question that gives the preview; null = there is nothing to ask
 * @param preview its answer, with at most {@link #MAX_LISTED} components in each list
 */
public record Advice(
        Kind kind,
        String title,
        String detail,
        double size,
        int components,
        List<AppKey> applications,
        @Nullable String cluster,
        @Nullable Saving saving,
        String change,
        List<String> commands,
        @Nullable WhatIfQuestion question,
        WhatIfAnswer preview,
        Instant examinedAt) {
    public static final int MAX_LISTED = 20;

    /** The subject of a piece of advice. */
    public enum Kind {
        /** Components would be down if one cluster were lost. */
        ClusterLoss,
        /** A cordoned cluster would be a better place. */
        Uncordon,
        /** The tiers of components keep them from a better place. */
        Tier,
        /** The affinity of components keeps them from a better place. */
        Affinity,
        /** A constraint keeps an application from a better place. */
        Constraint,
        /** No cluster has a value for an objective that applications weigh. */
        IdleWeight
    }

    public Advice {
        applications = applications.stream().distinct().limit(MAX_LISTED).toList();
        commands = commands.stream().distinct().toList();
        if (commands.size() > MAX_LISTED) {
            change += " These are the first " + MAX_LISTED + " of " + commands.size()
                    + " commands. Run them, and the advice lists the next.";
            commands = List.copyOf(commands.subList(0, MAX_LISTED));
        }
        preview = preview.shortened(MAX_LISTED);
    }

    /** Returns the advice for a document that a hub owns, which refuses commands and must be changed at its source. */
    Advice forOwnedDocument() {
        return new Advice(
                kind,
                title,
                detail,
                size,
                components,
                applications,
                cluster,
                saving,
                change + " A hub owns the document, so change it at its source.",
                List.of(),
                question,
                preview,
                examinedAt);
    }
}

package io.qonnect.client.analysis.advice;

import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** A question that may lead to advice. Equal questions have the same answer while the federation stays as it is. */
sealed interface AdviceQuestion permits ClusterLossQuestion, UncordonQuestion, LiftedRuleQuestion, IdleWeightQuestion {
    /** An answer from which the advice for any reader can be derived without another dry run. */
    @FunctionalInterface
    interface Answer {
        /** The answer of a question that gives nobody advice. */
        Answer NONE = scope -> Optional.empty();

        Optional<Advice> adviceFor(AdviceScope scope);
    }

    Advice.Kind kind();

    /** Returns the cluster, application or objective that the question is about. */
    String subject();

    /**
     * Runs the dry runs.
     *
     * @param concerned the applications for which the answer may have advice
     * @throws RequestFailed if the change that is asked about would be refused
     */
    Answer examine(AdviceInput input, Set<AppKey> concerned, Instant now);
}

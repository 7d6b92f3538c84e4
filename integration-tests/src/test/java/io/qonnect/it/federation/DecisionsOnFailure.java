package io.qonnect.it.federation;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Prints the decisions made during a test that fails, because the logs of the federation do not outlive the run. */
final class DecisionsOnFailure implements BeforeEachCallback, TestExecutionExceptionHandler {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(DecisionsOnFailure.class);

    @Override
    public void beforeEach(ExtensionContext context) {
        context.getStore(STORE).put(Instant.class, Instant.now());
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        Instant began = Objects.requireNonNull(context.getStore(STORE).get(Instant.class, Instant.class));
        Fleet.shared().read(Topics.DECISIONS, 0).stream()
                .flatMap(value -> Json.tryRead(value, Decision.class).stream())
                .filter(decision -> decision.kind().isChange() && decision.at().isAfter(began))
                .forEach(decision -> System.out.println("[decision] " + line(decision)));
        throw failure;
    }

    private static String line(Decision decision) {
        return decision.at() + " " + decision.application() + ", generation " + decision.generation() + ": "
                + decision.copies().stream()
                        .map(copy -> copy.component() + " " + copy.state() + " in " + copy.cluster() + " ("
                                + copy.reason() + ")")
                        .collect(Collectors.joining("; "));
    }
}

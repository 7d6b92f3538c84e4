package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;

/** Gives up the ownership of an application, which keeps running. The request's headers name the owner. */
public record ReleaseApplication(AppKey application) implements ApplicationOperation {
    @Override
    public ApplicationChange change(ChangeContext context) {
        return ApplicationChange.releasing(application, context.headers());
    }

    /** Returns the release for a Streams that has refused {@link #change} as unknown: the owned version again, without an owner. */
    public ReadResult<ApplicationChange> asNewVersion(ChangeContext context, Wish owned) {
        ChangeHeaders headers = ChangeHeaders.by(context.headers().author())
                .takingOver(true)
                .expecting(ExpectedGeneration.of(owned.generation()));
        return ApplicationChange.republishing(
                application, StoredSpecReader.written(context.applications(), owned), headers);
    }
}

package io.qonnect.kb.report;

import io.qonnect.kb.name.AppKey;
import java.time.Instant;

/**
 * A PersistentVolumeClaim that no application has any more, and that its agent keeps for a while as a safety net. An
 * application that lists a claim of this name in this cluster gets the data.
 *
 * @param application the application that had the claim, in whose namespace the claim is
 * @param name name of the claim
 * @param expires when the agent deletes the claim
 */
public record ExpiringClaim(AppKey application, String name, Instant expires) {}

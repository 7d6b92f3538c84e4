package io.qonnect.agent.inventory;

import org.jspecify.annotations.Nullable;

/**
 * Inventory record of a Job that the agent has created. The cluster may delete a finished Job
 * ({@code ttlSecondsAfterFinished}), and this record keeps the agent from creating and running the Job again.
 *
 * @param generation version of the application in the command that last applied the Job
 * @param manifest hash that identifies the Job's manifest
 * @param end result of the Job; null = the Job was not seen to finish
 */
public record CreatedJob(
        long generation, String manifest, @Nullable JobResult end) {}

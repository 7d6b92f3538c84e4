package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.report.BuiltImage;
import org.jspecify.annotations.Nullable;

/**
 * What the status of an object says of the pods that its operator creates.
 *
 * @param owner owner of these pods
 * @param wanted number of pods that the object wants
 * @param permanent whether these pods run all the time, unlike those of a schedule, so that each must prove itself
 * @param revision identifies the pods of the newest version; empty = unknown
 * @param detail object of the operator that has the real status; null = this one has
 * @param hint a likely cause if a pod crashes; null = none
 * @param build object of the operator that builds the image; null = none
 * @param taken image that was built in another cluster and runs here; null = none
 */
public record OperatedPods(
        Owner owner,
        int wanted,
        boolean permanent,
        String revision,
        @Nullable ObjectRef detail,
        @Nullable String hint,
        @Nullable ObjectRef build,
        @Nullable BuiltImage taken) {}

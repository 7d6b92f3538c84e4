package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.report.BuiltImage;
import org.jspecify.annotations.Nullable;

/**
 * The pods that an operator creates for an object, according to the object's status.
 *
 * @param owner owner of these pods
 * @param wanted number of pods that the object wants
 * @param permanent whether these pods run all the time rather than on a schedule, so that every wanted pod must exist
 *     and be stable
 * @param revision identifies the pods of the newest version; empty = unknown
 * @param detail another object of the operator that holds the real status; null = the object holds its own status
 * @param hint a likely cause if a pod crashes; null = none
 * @param build object of the operator that builds the image; null = none
 * @param taken image that was built in another cluster and runs here; null = none
 */
public record OperatorManagedPods(
        ObjectOwner owner,
        int wanted,
        boolean permanent,
        String revision,
        @Nullable ObjectRef detail,
        @Nullable String hint,
        @Nullable ObjectRef build,
        @Nullable BuiltImage taken) {}

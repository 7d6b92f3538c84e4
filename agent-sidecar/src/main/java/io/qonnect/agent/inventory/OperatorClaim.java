package io.qonnect.agent.inventory;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * A volume claim that no manifest names, but that belongs to one of a component's objects.
 *
 * @param object the component's object, as {@code ObjectIds} names it
 * @param owned whether Kubernetes would delete the claim with that object; false = the object's pods only mount it
 */
public record OperatorClaim(
        String object,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean owned) {}

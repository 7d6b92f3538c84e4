package io.qonnect.admission.tenant;

import io.qonnect.kb.problem.Problem;

/**
 * One place where an application uses what its tenant does not allow. An application that has the use already may keep
 * it, so a violation says what is used in a form that can be compared between versions.
 *
 * @param refusedByEveryRelease true = the first release with tenants refused this too; false = a version that an
 *     earlier release accepted for this tenant may contain it
 * @param amount how many uses this place counts for, such as its number of pods
 */
public record TenantViolation(Problem problem, Use use, boolean refusedByEveryRelease, long amount) {

    /** Returns the object and what it uses, as a sentence without its full stop. */
    public String summary() {
        return problem.path() + " " + problem.found();
    }

    /**
     * The identity of what is used. Two uses are equal only if whoever has the one gains nothing by the other. An
     * identity never contains a message's wording, an image, a number of replicas or the name of the object.
     *
     * @param rule the tenant's list that would allow the use, by its field name, such as {@code priorityClasses},
     *     {@code hosts} or {@code kinds}; or another stable word, if no list can allow it
     * @param name the entry that this list would need, such as {@code high}
     * @param value what else decides how far the use reaches, such as an annotation's value; empty = nothing
     */
    public record Use(String rule, String name, String value) {}
}

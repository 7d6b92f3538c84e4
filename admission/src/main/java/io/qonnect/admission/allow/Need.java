package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;

/**
 * Something that an object uses and that no built-in list allows.
 *
 * @param rule the tenant's list that can allow the use, by its field name; or {@link #REFUSED}
 * @param name the entry that this list needs
 * @param value what else decides how far the use reaches; empty = nothing
 * @param found what the object does, as the end of a sentence that begins with the object's name
 * @param risk why a tenant needs permission, as a clause
 * @param refusedByEveryRelease whether the first release with tenants checked this too
 */
public record Need(String rule, String name, String value, String found, String risk, boolean refusedByEveryRelease) {
    public static final String HOSTS = "hosts";
    public static final String KINDS = "kinds";
    public static final String POD_SECURITY = "podSecurity";

    /** The rule of a use that no operator can allow. */
    public static final String REFUSED = "refused";

    /** The name that stands for every entry of a list, as a selector of all namespaces needs them. */
    public static final String ALL = "*";

    public static Need of(Allowance list, String name, String found, String risk) {
        return new Need(list.field(), name, "", found, risk, false);
    }

    public static Need refused(String name, String found, String risk) {
        return new Need(REFUSED, name, "", found, risk, false);
    }

    /** Returns the need to serve a host name. Text that is no DNS name is still a host name that the tenant lacks. */
    public static Need host(String host) {
        String found = host.equals(ALL) ? "takes every host name" : "takes the host name " + SafeText.quoted(host);
        return new Need(HOSTS, host, "", found, "", false);
    }

    public static Need kind(String kind) {
        return new Need(
                KINDS,
                kind,
                "",
                "is of the kind " + SafeText.quoted(kind),
                "its effect on neighbours is not known",
                false);
    }

    public Need withValue(String other) {
        return new Need(rule, name, other, found, risk, refusedByEveryRelease);
    }

    public Need withValue(JsonNode other) {
        return withValue(other.toString());
    }

    public Need withFound(String other) {
        return new Need(rule, name, value, other, risk, refusedByEveryRelease);
    }

    /** Returns this need, marked by whether the first release with tenants checked it too. */
    public Need inEveryRelease(boolean checked) {
        return new Need(rule, name, value, found, risk, checked);
    }
}

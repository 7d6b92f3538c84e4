package io.qonnect.planner.connectivity;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.Arrays;

/** Decides whether a Service may be linked for another application, by the annotation {@link CrossAppServiceRef#CALLERS} of the Service. */
public final class AllowedCallers {

    private AllowedCallers() {}

    /**
     * Whether a Service may be linked for a caller.
     *
     * @param needsConsent whether a Service without the annotation is closed to the caller, as it is between tenants
     */
    public static boolean allows(ProvidedService service, AppKey caller, boolean needsConsent) {
        if (!isAnnotated(service)) {
            return !needsConsent;
        }
        return Arrays.stream(annotation(service).asText().split(","))
                .map(String::strip)
                .anyMatch(entry -> matches(entry, caller));
    }

    /** Whether the owner of a Service has said who may call it. */
    public static boolean isAnnotated(ProvidedService service) {
        return !annotation(service).isMissingNode();
    }

    private static JsonNode annotation(ProvidedService service) {
        return service.manifest().at("/metadata/annotations").path(CrossAppServiceRef.CALLERS);
    }

    /** Whether an entry names a caller. An entry without a namespace, such as {@code shop}, means {@code shop/shop}. */
    private static boolean matches(String entry, AppKey caller) {
        return entry.equals("*")
                || entry.equals(caller.namespace() + "/*")
                || (entry.contains("/") ? entry : entry + "/" + entry).equals(caller.toString());
    }
}

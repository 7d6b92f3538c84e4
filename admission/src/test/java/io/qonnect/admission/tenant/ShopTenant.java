package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.allow.HostNames;
import io.qonnect.admission.allow.Need;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The tenant {@code shop}, whose neighbour is {@code bank}, with helpers that check objects against it. */
final class ShopTenant {
    static final Tenant DEFAULT_LIMITS = with(List.of(), Map.of());

    private static final Pattern PRINTED_OPTION =
            Pattern.compile("`qonnect set tenant shop --(?:allow (\\w+)=|(hosts|kinds) )'?([^`']+)'?`");

    private ShopTenant() {}

    static Tenant with(List<String> kinds, Map<String, List<String>> allow) {
        return tenant(List.of("shop.example.org", "*.shop.example.org"), kinds, allow);
    }

    private static Tenant tenant(List<String> hosts, List<String> kinds, Map<String, List<String>> allow) {
        return new Tenant("shop", 1, false, List.of(), hosts, kinds, Tenant.Quota.NONE, allow, null, false, false);
    }

    /** Reads an application with one component, which is limited to a cluster so that it may select nodes. */
    static ReadResult<Application> read(String manifests) {
        String text = """
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components: [
                 {name: web, placement: {clusterAffinity: {clusterNames: [fog-1]}}, manifests: [%s]}]}}""";
        return ApplicationReader.read(text.formatted(manifests).getBytes(StandardCharsets.UTF_8));
    }

    static List<TenantViolation> violations(Tenant tenant, String manifests) {
        ReadResult<Application> application = read(manifests);
        assertThat(application.sentences()).isEmpty();
        return TenantObjectCheck.violations(tenant, application.orElseThrow().spec());
    }

    /**
     * Asserts which entries an object needs, and that the commands in the refusals get it accepted.
     *
     * @param expected entries such as {@code priorityClasses=high}, separated by spaces; null = the object is accepted
     */
    static void assertNeeds(String manifest, @Nullable String expected) {
        List<TenantViolation> violations = violations(DEFAULT_LIMITS, manifest);
        assertThat(violations.stream()
                        .map(violation ->
                                violation.use().rule() + "=" + violation.use().name())
                        .distinct())
                .containsExactlyInAnyOrder(expected == null ? new String[0] : expected.split(" "));

        Tenant extended = DEFAULT_LIMITS;
        for (int i = 0; i < violations.size(); i++) {
            Tenant before = extended;
            extended = violations(before, manifest).stream()
                    .map(violation -> PRINTED_OPTION.matcher(violation.problem().fix()))
                    .filter(Matcher::find)
                    .findFirst()
                    .map(option -> apply(option, before))
                    .orElse(before);
        }
        assertThat(violations(extended, manifest))
                .allMatch(left -> left.use().rule().equals(Need.REFUSED)
                        || (left.use().rule().equals(Need.HOSTS)
                                && !HostNames.isPlain(left.use().name())));
    }

    /** Sets a list as {@code set tenant} does, and passes the result through the reader of tenants. */
    private static Tenant apply(Matcher option, Tenant tenant) {
        List<String> entries = List.of(option.group(3).split(","));
        Map<String, List<String>> allow = new HashMap<>(tenant.allow());
        if (option.group(1) != null) {
            allow.put(option.group(1), entries);
        }
        Tenant changed = tenant(
                "hosts".equals(option.group(2)) ? entries : tenant.hosts(),
                "kinds".equals(option.group(2)) ? entries : tenant.kinds(),
                allow);
        return TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(TenantDocumentCodec.of(changed))), 1)
                .orElseThrow();
    }

    /** Returns an object named {@code web}. The type is the apiVersion and the kind, separated by a space. */
    static String object(String type, @Nullable String annotations, String body) {
        String[] versionAndKind = type.split(" ", 2);
        return "{apiVersion: %s, kind: %s, metadata: {name: web, annotations: {%s}}, %s}"
                .formatted(versionAndKind[0], versionAndKind[1], Objects.toString(annotations, ""), body);
    }

    static String deployment(String podFields) {
        return object(
                "apps/v1 Deployment",
                null,
                "spec: {selector: {matchLabels: {app: web}}, %s}".formatted(template(podFields)));
    }

    static String template(String podFields) {
        return "template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}], %s}}"
                .formatted(podFields);
    }
}

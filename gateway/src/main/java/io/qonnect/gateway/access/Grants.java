package io.qonnect.gateway.access;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rights that a file grants to the users and groups of an OpenID provider. Rights are additive, and there are no
 * default rights.
 */
public final class Grants {
    private static final String WILDCARD = "*";

    private record Grant(Set<String> users, Set<String> groups, Set<String> view, Set<String> change, boolean operate) {
        boolean appliesTo(Predicate<String> isUser, Collection<String> groupsOfUser) {
            return users.stream().anyMatch(isUser)
                    || users.contains(WILDCARD)
                    || groupsOfUser.stream().anyMatch(groups::contains);
        }
    }

    private final List<Grant> grants;

    private Grants(List<Grant> grants) {
        this.grants = grants;
    }

    /** Returns the grants of a YAML text, or all of its problems. */
    public static ReadResult<Grants> read(String text) {
        return StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8)).then(document -> {
            ValueChecks checks = new ValueChecks(new ProblemCollector());
            List<Grant> grants = new ArrayList<>();
            if (checks.isObject(document)) {
                checks.fields(document, List.of("grants"), List.of());
                checks
                        .required(document, "grants", "List under it who may do what")
                        .map(checks::items)
                        .orElse(List.of())
                        .stream()
                        .filter(checks::isObject)
                        .forEach(item -> grants.add(grant(item, checks)));
            }
            return checks.problems().isEmpty()
                    ? ReadResult.ok(new Grants(List.copyOf(grants)))
                    : ReadResult.refused(checks.problems().list());
        });
    }

    private static Grant grant(LocatedValue at, ValueChecks checks) {
        int earlier = checks.problems().size();
        checks.fields(at, List.of("users", "groups", "view", "change", "operate"), List.of());
        Function<LocatedValue, Optional<String>> namespace =
                item -> item.value().asText().equals(WILDCARD) ? Optional.of(WILDCARD) : checks.dnsLabel(item);
        Optional<LocatedValue> operate = at.field("operate");
        operate.filter(field -> !field.value().isBoolean())
                .ifPresent(field -> checks.add(
                        field.wrong(ErrorCodes.TYPE, "it must be true or false", "Write it without quotes")));
        Grant grant = new Grant(
                texts(at, "users", checks, checks::text),
                texts(at, "groups", checks, checks::text),
                texts(at, "view", checks, namespace),
                texts(at, "change", checks, namespace),
                operate.filter(field -> field.value().booleanValue()).isPresent());
        if (checks.problems().size() > earlier) {
            return grant;
        }
        if (grant.groups().contains(WILDCARD)) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "names the group *",
                    "groups are matched by their exact names",
                    "Write users: [\"*\"] for everybody who can log in"));
        }
        if (grant.users().isEmpty() && grant.groups().isEmpty()) {
            checks.add(at.problem(
                    ErrorCodes.MISSING, "names nobody", "it must have users or groups", "Write groups: [NAME]"));
        }
        if (grant.view().isEmpty() && grant.change().isEmpty() && !grant.operate()) {
            checks.add(at.problem(
                    ErrorCodes.MISSING,
                    "allows nothing",
                    "it must have view, change or operate",
                    "Write view: [NAMESPACE]"));
        }
        return grant;
    }

    private static Set<String> texts(
            LocatedValue at, String field, ValueChecks checks, Function<LocatedValue, Optional<String>> read) {
        return at.field(field).map(checks::items).orElse(List.of()).stream()
                .flatMap(item -> read.apply(item).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the sum of the grants that apply to a user. The right to change a namespace includes viewing it. */
    public Rights of(String user, Collection<String> groups) {
        return of(user::equals, groups);
    }

    /** Returns the sum of the grants for a user who has several names, or several spellings of one. */
    public Rights of(Predicate<String> isUser, Collection<String> groups) {
        List<Grant> own =
                grants.stream().filter(grant -> grant.appliesTo(isUser, groups)).toList();
        return new Rights(
                namespaces(
                        own.stream().flatMap(grant -> Stream.concat(grant.view().stream(), grant.change().stream()))),
                namespaces(own.stream().flatMap(grant -> grant.change().stream())),
                own.stream().anyMatch(Grant::operate));
    }

    private static NamespaceSet namespaces(Stream<String> listed) {
        Set<String> names = listed.collect(Collectors.toSet());
        return new NamespaceSet(names.contains(WILDCARD), names);
    }

    /** Whether any grant depends on groups. */
    public boolean mentionsGroups() {
        return grants.stream().anyMatch(grant -> !grant.groups().isEmpty());
    }

    /** Whether a grant names a group. */
    public boolean mentions(String group) {
        return grants.stream().anyMatch(grant -> grant.groups().contains(group));
    }
}

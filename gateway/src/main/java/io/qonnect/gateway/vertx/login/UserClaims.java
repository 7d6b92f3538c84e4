package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.problem.SafeText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The claims about one user: those of a verified token, and those that the UserInfo endpoint adds to them. */
final class UserClaims {
    static final String EMAIL = "email";
    /** Begins the name of a user who is known only by the claim {@code sub}. */
    static final String SUBJECT_PREFIX = "sub:";

    private static final String EMAIL_VERIFIED = "email_verified";
    /** Entra ID never sends {@code email_verified}. Its optional claim says that the owner of the domain is verified. */
    private static final String ENTRA_EMAIL_VERIFIED = "xms_edov";
    /** The length at which lists are cut in a description, which must fit into the cookie. */
    private static final int MAX_LIST_LENGTH = 250;

    private final JsonNode claims;
    private final ClaimSettings settings;

    UserClaims(JsonNode claims, ClaimSettings settings) {
        this.claims = claims;
        this.settings = settings;
    }

    String subject() {
        return claims.path("sub").asText();
    }

    /** Returns the user's name, which is made from the subject if the claim for it is missing or cannot be trusted. */
    String name() {
        String name = claimedName();
        boolean trusted = !settings.namesUsersByEmail() || emailVerified().orElse(!settings.requireVerifiedEmail());
        return trusted && !name.isBlank() && !name.startsWith(SUBJECT_PREFIX) ? name : SUBJECT_PREFIX + subject();
    }

    private String claimedName() {
        JsonNode name = claims.path(settings.userClaim());
        return name.isTextual() ? name.asText() : "";
    }

    boolean hasName() {
        return !claimedName().isBlank();
    }

    private Optional<Boolean> emailVerified() {
        return Stream.of(EMAIL_VERIFIED, ENTRA_EMAIL_VERIFIED)
                .filter(claims::has)
                .findFirst()
                .map(claim -> claims.path(claim).asBoolean());
    }

    /** Whether the name is an address of which the provider does not say whether it is verified. */
    boolean lacksVerification() {
        return settings.namesUsersByEmail() && hasName() && emailVerified().isEmpty();
    }

    boolean hasGroups() {
        return claims.hasNonNull(settings.groupsClaim());
    }

    List<String> groups() {
        JsonNode groups = claims.path(settings.groupsClaim());
        return (groups.isArray() ? groups.valueStream() : Stream.of(groups))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .distinct()
                .toList();
    }

    /** Whether the provider has left the groups out because they are too many, as Entra ID does above 200. */
    boolean hasGroupOverage() {
        return !hasGroups()
                && (claims.path("_claim_names").has(settings.groupsClaim())
                        || (settings.groupsClaim().equals("groups")
                                && claims.path("hasgroups").asBoolean()));
    }

    /**
     * Whether UserInfo may have a claim that is missing here.
     *
     * @param groupsCount whether any grant names a group
     */
    boolean isIncomplete(boolean groupsCount) {
        return !hasName()
                || (settings.requireVerifiedEmail() && lacksVerification())
                || (groupsCount && !hasGroups() && !hasGroupOverage());
    }

    /** Returns these claims with the missing ones taken from a reply of UserInfo. The token's own claims always win. */
    UserClaims completedBy(JsonNode userInfo) {
        ObjectNode all = claims.deepCopy();
        if (!hasGroups() && userInfo.hasNonNull(settings.groupsClaim())) {
            all.set(settings.groupsClaim(), userInfo.get(settings.groupsClaim()));
        }
        UserClaims added = new UserClaims(userInfo, settings);
        if (!hasName() && added.hasName()) {
            all.put(settings.userClaim(), added.claimedName());
            if (settings.namesUsersByEmail()) {
                all.put(EMAIL_VERIFIED, added.emailVerified().orElse(false));
            }
        } else if (settings.requireVerifiedEmail()
                && lacksVerification()
                && claimedName().equals(added.claimedName())) {
            added.emailVerified().ifPresent(verified -> all.put(EMAIL_VERIFIED, verified));
        }
        return new UserClaims(all, settings);
    }

    /** Says which claims arrived, for a user to whom no grant applies. Only the values of name and groups are shown. */
    String describe() {
        return "The provider sent the claims "
                + list(claims.propertyStream().map(Map.Entry::getKey).sorted().toList()) + ". " + describeName() + " "
                + describeGroups();
    }

    private String describeName() {
        if (!hasName()) {
            return "The claim " + settings.userClaim() + " with your name is missing.";
        }
        String name = SafeText.quoted(claimedName());
        return name().equals(claimedName())
                ? "Your name is " + name + "."
                : "The provider does not confirm that " + name + " is yours, so grants for that name do not count.";
    }

    String describeGroups() {
        String claim = settings.groupsClaim();
        if (hasGroupOverage()) {
            return "The provider left out the claim " + claim
                    + ", because the groups are too many. Let it send only the groups that are assigned to the application, or app roles.";
        }
        if (!hasGroups()) {
            return "The claim " + claim + " with your groups is missing.";
        }
        return groups().isEmpty()
                ? "The claim " + claim + " names no group."
                : "The claim " + claim + " names " + groups().size() + ": " + list(groups()) + ".";
    }

    private static String list(List<String> items) {
        return SafeText.plain(String.join(", ", items), MAX_LIST_LENGTH);
    }
}

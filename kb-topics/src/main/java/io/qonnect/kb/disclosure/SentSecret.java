package io.qonnect.kb.disclosure;

import io.qonnect.kb.application.ComponentSecrets;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Record of the topic {@code commands.secrets.sent}: a decision has given a cluster a Secret. The record has no value of the
 * Secret, and is never deleted.
 *
 * @param object the Secret, or the custom resource that has one as a template, as {@link ObjectIds} names it
 */
public record SentSecret(String cluster, AppKey application, String object) {
    /** Returns the key in the topic. */
    public String key() {
        return cluster + "/" + application + "/" + object;
    }

    /**
     * Returns the Secrets that a decision lists for its copies.
     *
     * @param carriers the application's custom resources that have a Secret as a template
     */
    public static List<SentSecret> listedBy(Decision decision, Set<String> carriers) {
        AppKey application = decision.application();
        List<SentSecret> found = new ArrayList<>();
        if (application != null) {
            for (CopyObjects objects : decision.objects()) {
                for (String id : objects.all()) {
                    if (ComponentSecrets.isSecret(id) || carriers.contains(id)) {
                        found.add(new SentSecret(objects.cluster(), application, id));
                    }
                }
            }
        }
        return found;
    }

    /** Returns the objects of a wish that are no Secrets, and have one as a template. */
    public static Set<String> carriersOf(Wish wish) {
        return wish.wanted().stream()
                .flatMap(spec -> spec.components().stream())
                .flatMap(component -> ComponentSecrets.ids(component).stream())
                .filter(id -> !ComponentSecrets.isSecret(id))
                .collect(Collectors.toSet());
    }
}

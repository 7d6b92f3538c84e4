package io.qonnect.client.publish;

import io.qonnect.client.view.TopicRecord;
import io.qonnect.client.view.View;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.reading.ApplicationReader;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Optional;

/**
 * Finds the newest spec of an application in the inbox topic, accepted or not. Streams may lag or be down, and Intake
 * accepts all records in order. A change must therefore start from the newest record, or it would revert changes that
 * are not accepted yet.
 */
public final class Inbox {
    private Inbox() {}

    /**
     * Returns the first offset that may have a record of the application that is not accepted yet.
     *
     * @param view contains the accepted wishes
     */
    public static long open(View view, AppKey key) {
        Wish wish = view.wishes().get(key);
        return wish != null
                ? wish.generation() + 1
                : view.wishes().values().stream()
                                .mapToLong(Wish::generation)
                                .max()
                                .orElse(-1)
                        + 1;
    }

    /**
     * Returns the newest spec of the application; empty when there is none or it was deleted.
     *
     * @param view contains the accepted wishes and the refused records
     * @param records records of the inbox from {@link #open} on, oldest first
     */
    public static Optional<ApplicationSpec> newest(View view, AppKey key, List<TopicRecord> records) {
        for (int i = records.size() - 1; i >= 0; i--) {
            TopicRecord entry = records.get(i);
            byte[] value = entry.value();
            if (view.refusedSpec(entry.offset()).isPresent() || !mayBeOf(key, entry)) {
                continue;
            }
            if (value == null) {
                return Optional.empty();
            }
            Optional<Application> read = ApplicationReader.read(value).value();
            if (read.isPresent() && read.get().key().equals(key)) {
                return read.map(Application::spec);
            }
        }
        return Optional.ofNullable(view.wishes().get(key)).flatMap(Wish::wanted);
    }

    /** Whether a record may belong to the application. One without a key may belong to any. */
    private static boolean mayBeOf(AppKey application, TopicRecord entry) {
        String key = entry.key();
        if (key == null || key.isEmpty()) {
            return entry.value() != null;
        }
        return key.equals(application.toString())
                || (key.equals(application.name()) && application.namespace().equals(application.name()));
    }
}

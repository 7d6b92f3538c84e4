package io.qonnect.client.changes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of users to the topics. Each method returns the offset of its record once the brokers have confirmed
 * it, and throws if they have not.
 */
public interface UserChangeWriter {
    /** Writes an application, or its deletion if the value is null, to {@code specs}. */
    long spec(AppKey application, byte @Nullable [] value, ChangeHeaders headers);

    /** Writes the document of a tenant, or of its deletion, to {@code specs}. */
    long tenant(String name, JsonNode document, ChangeHeaders headers);

    /** Changes the newest registration of a cluster. */
    long cluster(String name, UnaryOperator<ClusterRegistration> change, @Nullable String author);

    /** Replaces the registration of a cluster, or removes it if the value is null. */
    long registration(String name, byte @Nullable [] value);

    long reading(String source, byte[] value);

    long order(OperatorOrder order, @Nullable String author);

    /** Writes an event, by which the hub tells those who read only Kafka what waits in the hub. */
    long event(Event event);

    /** Writes the claim of an agent that has shown the token of an invitation. */
    long invitation(InvitationRecord claim);
}

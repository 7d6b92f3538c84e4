package io.qonnect.routes.camel;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.time.Duration;
import java.util.Properties;
import org.apache.camel.component.kafka.DefaultKafkaClientFactory;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Creates the Kafka clients of all routes, including users' routes. The clients use the credentials of this replica, so
 * that routes need not contain passwords, which Camel would log with the endpoint addresses. Routes that use other
 * brokers or set {@code securityProtocol} are not changed.
 */
final class RouteClientFactory extends DefaultKafkaClientFactory {
    private final KafkaConnectionSettings access;
    private final String logGroupId;
    private final AuthFailureListener refused;

    /** Called when the reader of the decision log fails authentication or authorization. */
    interface AuthFailureListener {
        void by(KafkaException refusal);
    }

    /**
     * Creates the factory.
     *
     * @param logGroupId group id of the reader of the decision log
     * @param refused called when Kafka denies that reader access, because Camel then stops the reader silently
     */
    RouteClientFactory(KafkaConnectionSettings access, String logGroupId, AuthFailureListener refused) {
        this.access = access;
        this.logGroupId = logGroupId;
        this.refused = refused;
    }

    @Override
    @SuppressWarnings("rawtypes") // the overridden Camel method uses a raw type
    public Producer getProducer(Properties settings) {
        return super.getProducer(withCredentials(settings));
    }

    @Override
    @SuppressWarnings("rawtypes") // the overridden Camel method uses a raw type
    public Consumer getConsumer(Properties settings) {
        Properties all = withCredentials(settings);
        return logGroupId.equals(all.get(ConsumerConfig.GROUP_ID_CONFIG))
                ? new LogConsumer(all)
                : super.getConsumer(all);
    }

    private final class LogConsumer extends KafkaConsumer<byte[], byte[]> {
        LogConsumer(Properties settings) {
            super(settings);
        }

        @Override
        public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            try {
                return super.poll(timeout);
            } catch (AuthenticationException | AuthorizationException refusal) {
                refused.by(refusal);
                throw refusal;
            }
        }
    }

    Properties withCredentials(Properties settings) {
        String protocol = settings.getProperty(
                CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, CommonClientConfigs.DEFAULT_SECURITY_PROTOCOL);
        if (!protocol.equals(CommonClientConfigs.DEFAULT_SECURITY_PROTOCOL)
                || !access.bootstrapServers().equals(settings.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG))) {
            return settings;
        }
        Properties all = new Properties();
        all.putAll(settings);
        all.putAll(access.security());
        return all;
    }
}

package io.qonnect.routes.kafka;

import io.qonnect.admission.cluster.ClusterReader;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.routes.process.LeadLoopMessage;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes Kafka records into {@link LeadLoopMessage} items for the lead's main loop. */
final class RecordDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(RecordDecoder.class);

    private RecordDecoder() {}

    /** Like {@link #decode}, but logs and skips an unreadable record. */
    static Optional<LeadLoopMessage> decodeOrSkip(
            ConsumerRecord<byte[], byte[]> record, long nanos, Instant at, boolean old) {
        try {
            return decode(record, nanos, at, old);
        } catch (UnreadableRecordException e) {
            LOG.warn(
                    "An unreadable record is skipped. topic={} partition={} offset={} why={}",
                    record.topic(),
                    record.partition(),
                    record.offset(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Decodes a record for the main loop; empty = the record is irrelevant, such as an unexpected tombstone.
     *
     * @param old whether the record existed before this process started to read
     * @throws UnreadableRecordException when the record does not match its topic
     */
    static Optional<LeadLoopMessage> decode(ConsumerRecord<byte[], byte[]> record, long nanos, Instant at, boolean old)
            throws UnreadableRecordException {
        String topic = record.topic();
        byte[] value = record.value();
        if (topic.equals(Topics.PLACEMENTS)) {
            return Optional.of(new LeadLoopMessage.PlacementTail(componentKey(record), value));
        }
        if (topic.equals(Topics.SENT_SECRETS)) {
            return Optional.of(new LeadLoopMessage.SentSecretTail(record.offset(), key(record), value));
        }
        if (topic.equals(Topics.TENANTS) && value != null) {
            return Optional.of(new LeadLoopMessage.TenantRead(Json.read(value, Tenant.class)));
        }
        Optional<String> commanded = Topics.clusterOfCommands(topic);
        Optional<String> enforced = commanded.isPresent() ? QuotaPolicy.namespaceOf(key(record)) : Optional.empty();
        if (commanded.isPresent() && enforced.isPresent()) {
            return Optional.of(new LeadLoopMessage.QuotaTail(commanded.get(), enforced.get(), value));
        }
        if (commanded.isPresent() && isLinkKey(key(record))) {
            return Optional.of(new LeadLoopMessage.LinkTail(commanded.get(), key(record), value));
        }
        if (commanded.isPresent()) {
            return Optional.of(new LeadLoopMessage.CommandTail(commanded.get(), componentKey(record), value));
        }
        LeadInput input = value == null ? tombstone(record) : input(record, value, old);
        String trace = RecordHeaders.trace(record.headers()).orElse(null);
        return Optional.ofNullable(input)
                .map(i -> new LeadLoopMessage.CoreInput(new InputArrival(nanos, at, trace), i));
    }

    private static @Nullable LeadInput tombstone(ConsumerRecord<byte[], byte[]> record)
            throws UnreadableRecordException {
        if (record.topic().equals(Topics.CLUSTERS)) {
            return new LeadInput.RegistrationRead(key(record), null);
        }
        if (record.topic().equals(Topics.BASELINES)) {
            return new LeadInput.BaselineRead(application(key(record)), null);
        }
        Optional<String> cluster = Topics.clusterOfReports(record.topic());
        if (cluster.isPresent() && key(record).startsWith(Report.LINKS_KEY)) {
            return new LeadInput.LinksForgotten(
                    cluster.get(), application(key(record).substring(Report.LINKS_KEY.length())));
        }
        return cluster.isPresent() && key(record).startsWith(Report.COMPONENT_KEY)
                ? new LeadInput.ReportForgotten(
                        cluster.get(), component(key(record).substring(Report.COMPONENT_KEY.length())))
                : null;
    }

    private static @Nullable LeadInput input(ConsumerRecord<byte[], byte[]> record, byte[] value, boolean old)
            throws UnreadableRecordException {
        return switch (record.topic()) {
            case Topics.APPLICATIONS -> new LeadInput.WishRead(record.partition(), Json.read(value, Wish.class));
            case Topics.BASELINES -> baseline(application(key(record)), Json.read(value, Wish.class));
            case Topics.CLUSTERS -> registration(key(record), value);
            case Topics.CLUSTER_PROFILES -> new LeadInput.ProfileRead(Json.read(value, ClusterProfile.class));
            case Topics.ORDERS ->
                order(
                        Json.read(value, OperatorOrder.class),
                        RecordHeaders.change(record.headers()).author());
            case Topics.SCORE_SHEETS -> new LeadInput.SheetRead(Json.read(value, ScoreSheet.class));
            case Topics.SERVICE_LEVELS -> new LeadInput.ServiceLevelRead(Json.read(value, ServiceReading.class));
            default -> report(record, value, old);
        };
    }

    /**
     * Parses a record of the topic {@code clusters}. Uses the same {@link ClusterReader} as the Streams process, so
     * that both agree on which registrations are valid. Validation errors are not reported here, because that process
     * already writes them to a dead letter topic.
     */
    private static LeadInput registration(String cluster, byte[] value) throws UnreadableRecordException {
        if (!DnsLabel.is(cluster)) {
            throw new UnreadableRecordException("the key is no name of a cluster", null);
        }
        return ClusterReader.read(cluster, value)
                .value()
                .<LeadInput>map(registration -> new LeadInput.RegistrationRead(cluster, registration))
                .orElseGet(() -> new LeadInput.RegistrationRefused(cluster));
    }

    private static LeadInput baseline(AppKey key, Wish baseline) throws UnreadableRecordException {
        if (baseline.deleted() || !key.equals(baseline.application())) {
            throw new UnreadableRecordException("the value is no version of " + key, null);
        }
        return new LeadInput.BaselineRead(key, baseline);
    }

    private static @Nullable LeadInput order(OperatorOrder order, @Nullable String author) {
        AppKey application = order.application();
        Stamp seen = order.seen();
        return switch (order.kind()) {
            case Resume -> new LeadInput.ResumeRequested(application, seen, author);
            case SkipSite, Promote, PromoteFully ->
                application == null || (order.cluster() != null && !DnsLabel.is(order.cluster()))
                        ? null
                        : new LeadInput.RolloutSteered(application, order, author);
            case Pause, Unpause ->
                application == null || seen == null
                        ? null
                        : new LeadInput.PauseRequested(
                                application,
                                seen,
                                order.kind() == OperatorOrder.Kind.Pause ? new Pause(order.at(), author) : null);
            default -> null;
        };
    }

    private static @Nullable LeadInput report(ConsumerRecord<byte[], byte[]> record, byte[] value, boolean old)
            throws UnreadableRecordException {
        Optional<String> cluster = Topics.clusterOfReports(record.topic());
        return cluster.isPresent()
                ? new LeadInput.ReportRead(
                        cluster.get(), Json.read(value, Report.class), old, Instant.ofEpochMilli(record.timestamp()))
                : null;
    }

    private static boolean isLinkKey(String key) throws UnreadableRecordException {
        return key.equals(ProbePeers.KEY)
                || (key.startsWith(Links.KEY)
                        && key.equals(Links.KEY + application(key.substring(Links.KEY.length()))));
    }

    private static AppKey application(String text) throws UnreadableRecordException {
        try {
            return AppKey.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UnreadableRecordException(String.valueOf(e.getMessage()), e);
        }
    }

    private static ComponentKey componentKey(ConsumerRecord<byte[], byte[]> record) throws UnreadableRecordException {
        return component(key(record));
    }

    private static ComponentKey component(String text) throws UnreadableRecordException {
        try {
            return ComponentKey.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UnreadableRecordException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String key(ConsumerRecord<byte[], byte[]> record) throws UnreadableRecordException {
        if (record.key() == null) {
            throw new UnreadableRecordException("the record has no key", null);
        }
        return new String(record.key(), StandardCharsets.UTF_8);
    }
}

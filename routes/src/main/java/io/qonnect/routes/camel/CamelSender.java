package io.qonnect.routes.camel;

import io.qonnect.planner.output.LeadOutputRecord;
import io.qonnect.routes.process.LeadLoopAdapters;
import io.qonnect.routes.process.LeadLoopMessage;
import io.qonnect.routes.process.Mailbox;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.AsyncProducer;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes lists of records to the Camel route that writes to Kafka, one after the other, without waiting for their
 * acknowledgement. Uses a separate thread, because a producer may block on an unknown topic.
 */
final class CamelSender implements LeadLoopAdapters.Output, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CamelSender.class);

    private final Mailbox mailbox;
    private final String source;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> new Thread(task, "output"));
    private volatile @Nullable AsyncProducer route;

    CamelSender(Mailbox mailbox, String source) {
        this.mailbox = mailbox;
        this.source = source;
    }

    /** Connects to the output route of a started context. */
    void start(CamelContext context) throws Exception {
        AsyncProducer producer = context.getEndpoint(InternalRoutes.OUT).createAsyncProducer();
        producer.start();
        route = producer;
    }

    @Override
    public void send(List<LeadOutputRecord> list) {
        try {
            thread.execute(() -> doSend(list));
        } catch (RejectedExecutionException e) {
            LOG.debug("A list of records is not sent, because the sender is stopping.", e);
        }
    }

    private void doSend(List<LeadOutputRecord> list) {
        AsyncProducer producer = route;
        if (producer == null) {
            mailbox.post(new LeadLoopMessage.SendResult(list, "the output route has not started"));
            return;
        }
        Exchange exchange = producer.getEndpoint().createExchange();
        List<Message> messages = new ArrayList<>(list.size());
        list.forEach(outgoing -> messages.add(OutgoingMessageFactory.of(exchange.getContext(), outgoing, source)));
        exchange.getMessage().setBody(messages);
        producer.process(exchange, doneSync -> done(list, exchange.getException()));
    }

    private void done(List<LeadOutputRecord> list, @Nullable Exception failure) {
        if (failure != null) {
            LOG.warn(
                    "A list of records was not sent completely; missing records will be sent again. why={}",
                    failure.toString());
        }
        mailbox.post(new LeadLoopMessage.SendResult(list, failure == null ? null : failure.toString()));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

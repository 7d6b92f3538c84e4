package io.qonnect.client.changes;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.topic.Topics;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** A federation without kept versions, whose topic {@code specs} stores every record at offset 20. */
record InMemoryAccess(FederationView view, List<TopicRecord> pending, List<TopicRecord> sent) implements ChangeAccess {
    ApplicationChangeService service() {
        return new ApplicationChangeService(
                new ChangeContext(this, ChangeHeaders.NONE, new SuggestedCommandFormatter("qonnect", "")));
    }

    @Override
    public FederationView view(Predicate<String> topics) {
        return view;
    }

    @Override
    public void readKeptVersions(ApplicationVersionCollector collector) {}

    @Override
    public void require(Right right) {}

    @Override
    public String author() {
        return "ada";
    }

    @Override
    public Instant now() {
        return Instant.EPOCH;
    }

    @Override
    public Optional<List<TopicRecord>> pendingSpecs(FederationView known, AppKey application) {
        return Optional.of(pending);
    }

    @Override
    public long write(ToLongFunction<UserChangeWriter> record) {
        return record.applyAsLong((UserChangeWriter) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {UserChangeWriter.class}, (proxy, spec, arguments) -> {
                    sent.add(TopicRecord.withoutHeaders(
                            Topics.SPECS, 0, 20, 0, arguments[0].toString(), (byte[]) arguments[1]));
                    return 20L;
                }));
    }
}

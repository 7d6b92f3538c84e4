package io.qonnect.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.cli.console.Terminal;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Runs command lines in a {@link RecordedGateway} without HTTP, and collects what they write. Each change takes effect at once. */
final class CommandUsers implements UserChangeWriter {
    static final NamespaceSet OWN = NamespaceSet.of(Set.of(RecordedGateway.OWN));
    static final Rights TEAM = new Rights(OWN, OWN, false);
    static final Rights TEAM_OPERATOR = new Rights(OWN, OWN, true);
    static final Terminal PIPE = new Terminal("qonnect", 0, false, false, false);
    static final String NAME = "ada@example.org";

    final List<RecordedGateway.Written> written = new CopyOnWriteArrayList<>();
    final CommandRunner runner;
    private final RecordedGateway gateway;
    private final AtomicLong offsets = new AtomicLong(50_000);

    record Result(int code, String out, String err) {
        Result is(int expected) {
            assertThat(code).as(toString()).isEqualTo(expected);
            return this;
        }
    }

    CommandUsers(RecordedGateway gateway) {
        this.gateway = gateway;
        runner = new CommandRunner(
                gateway.models(),
                this,
                clusters -> new DiagnosisInput.Kafka("kafka:9092", null, false, 1, List.of(), -1, null, List.of()),
                gateway::now);
    }

    Result run(Rights rights, String line) {
        return run(rights, line, null);
    }

    Result run(Rights rights, String line, @Nullable String document) {
        return run(rights, any -> rights, new CommandRequest(List.of(line.split(" ")), PIPE, document));
    }

    Result run(Rights rights, Function<String, Rights> rightsIn, CommandRequest request) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = runner.run(request, new User(NAME, rights, null, null), rightsIn, out, err);
        return new Result(code, out.toString(), err.toString());
    }

    @Override
    public long spec(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
        long offset = collect(application.toString(), value, headers);
        gateway.add(
                Topics.APPLICATIONS,
                application.toString(),
                Optional.ofNullable(value)
                        .flatMap(bytes -> ApplicationReader.read(bytes).value())
                        .map(read -> read.wish(offset))
                        .orElse(Wish.builder(application, offset, ApplicationSpecHasher.DELETED)
                                .deleted(true)
                                .build()));
        return offset;
    }

    @Override
    public long tenant(String name, JsonNode document, ChangeHeaders headers) {
        long offset = collect(TenantDocumentCodec.key(name), Json.bytes(document), headers);
        gateway.add(Topics.TENANTS, name, Tenant.builder(name, offset).build());
        return offset;
    }

    @Override
    public long cluster(String name, UnaryOperator<ClusterRegistration> change, @Nullable String author) {
        ClusterRegistration changed =
                change.apply(gateway.read(state -> ClusterRegistrationEditor.find(state.view(), name)));
        gateway.add(Topics.CLUSTERS, name, changed);
        return collect(name, Json.bytes(changed), ChangeHeaders.by(author));
    }

    @Override
    public long order(OperatorOrder order, @Nullable String author) {
        return collect(String.valueOf(order.application()), Json.bytes(order), ChangeHeaders.by(author));
    }

    @Override
    public long event(Event event) {
        throw new AssertionError("no command writes an event");
    }

    @Override
    public long registration(String name, byte @Nullable [] value) {
        throw new AssertionError("a gateway joins and removes no cluster");
    }

    @Override
    public long reading(String source, byte[] value) {
        throw new AssertionError("a gateway publishes no reading");
    }

    @Override
    public long invitation(InvitationRecord record) {
        throw new AssertionError("no served command invites");
    }

    private long collect(String key, byte @Nullable [] value, ChangeHeaders headers) {
        written.add(new RecordedGateway.Written(
                key, value == null ? "" : new String(value, StandardCharsets.UTF_8), headers));
        return offsets.incrementAndGet();
    }
}

package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.tenant.Allowance;
import io.qonnect.kb.tenant.Tenant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantDocumentCodecTest {
    private static ReadResult<Tenant> read(String name, String spec) {
        String document =
                "{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: %s}, spec: %s}".formatted(name, spec);
        return TenantDocumentCodec.read(StrictDocumentParser.inspect(document.getBytes(StandardCharsets.UTF_8)), 1);
    }

    @Test
    void keepsEveryFieldInDocumentAndRecord() throws UnreadableRecordException {
        Tenant tenant = read(
                        Tenant.DEFAULT,
                        "{quota: {storage: 10Gi, enforce: true, rolloutRoom: 0%}, allow: {priorityClasses: [high, 'batch-*'], volumes: []}}")
                .orElseThrow();

        assertThat(tenant.quota()).isEqualTo(new Tenant.Quota(null, null, null, 10L << 30, true, 0));
        assertThat(List.of("high", "batch-1", "higher", "batch"))
                .filteredOn(name -> tenant.allows(Allowance.PriorityClasses, name))
                .containsExactly("high", "batch-1");
        assertThat(TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(TenantDocumentCodec.of(tenant))), 1)
                        .orElseThrow())
                .isEqualTo(tenant);
        assertThat(Json.read(Json.bytes(tenant), Tenant.class)).isEqualTo(tenant);
    }

    @Test
    void writesNoNewFieldForATenantThatUsesNone() {
        Tenant tenant = read("shop", "{quota: {cpu: 1, enforce: false}}").orElseThrow();

        assertThat(TenantDocumentCodec.of(tenant).path("spec"))
                .hasToString("{\"clusters\":[],\"hosts\":[],\"kinds\":[],\"quota\":{\"cpu\":\"1\"}}");
        assertThat(Json.text(tenant)).endsWith("\"quota\":{\"cpuMillis\":1000}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            other.name | {}                                  | metadata.name
            shop       | {quota: {enforce: 'true'}}          | spec.quota.enforce
            shop       | {quota: {rolloutRoom: 25}}          | spec.quota.rolloutRoom
            shop       | {quota: {rolloutRoom: 1001%}}       | spec.quota.rolloutRoom
            shop       | {quota: {storage: -1}}              | spec.quota.storage
            shop       | {allow: {volumes: ['a*b']}}         | spec.allow.volumes[0]
            shop       | {allow: {volumes: 'a'}}             | spec.allow.volumes
            shop       | {allow: {volume: [a]}}              | spec.allow.volume
            shop       | {deletionPolicy: Keep}              | spec.deletionPolicy
            """)
    void refusesAtTheWrongField(String name, String spec, String path) {
        assertThat(read(name, spec).problems()).extracting(Problem::path).containsExactly(path);
    }

    @Test
    void theDefinitionOfTheResourceDescribesEveryList() throws IOException {
        JsonNode definition = StrictDocumentParser.readAll(
                        Files.readAllBytes(Path.of("../charts/qonnect-control/files/tenant-crd.yaml")))
                .orElseThrow()
                .get(0)
                .value();

        assertThat(definition
                        .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/allow/properties")
                        .fieldNames())
                .toIterable()
                .containsAll(Allowance.fields());
    }
}

package io.qonnect.client.changes.operation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.kubernetes.ManifestValueConverter;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.input.generated.GeneratedValueNotes;
import io.qonnect.client.changes.warning.DataWarnings;
import io.qonnect.client.changes.warning.PublishWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.calls.UnroutedCallDetector;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.versions.SecretValueMasker;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Publishes a document, which has been read as {@code content}. */
@SuppressWarnings("ArrayRecordComponent") // the array holds bytes for Kafka and is never compared
public record PublishApplication(Application content, byte[] document) implements ApplicationOperation {
    @Override
    public AppKey application() {
        return content.key();
    }

    /** Needs the right to change if the document has Secrets: a preview shows whether their values differ, so a viewer could test guesses. */
    @Override
    public Right previewRight() {
        return SecretValueMasker.hidesAnything(application(), content.spec())
                ? right()
                : ApplicationOperation.super.previewRight();
    }

    @Override
    public ApplicationChange change(ChangeContext context) {

        return ApplicationChange.publishing(content, document, context.headers());
    }

    @Override
    public List<Warning> warnings(ChangeContext context, AdmissionResult admitted) {
        List<Warning> warnings = new ArrayList<>(PublishWarnings.ofDocument(content.spec()));
        if (context.applicationsIfAllowed().isEmpty()) {
            warnings.add(WarningCode.DELETIONS_UNKNOWN.of("this version deletes"));
        }
        return warnings;
    }

    /** Runs the guards, and returns the warnings, that hold in any federation that does not know the application yet. */
    public List<Warning> checkWithoutFederation() {
        ApplicationChange change = ApplicationChange.publishing(content, document, ChangeHeaders.NONE);
        ChangeRefusal.require(
                ChangeAdmission.decide(change.request(), new NamespaceState(), Optional.empty(), 0, null));
        List<Warning> warnings = new ArrayList<>(PublishWarnings.ofDocument(content.spec()));
        warnings.addAll(UnroutedCallDetector.unlinked(application(), content.spec(), Map.of()));
        warnings.addAll(DataWarnings.ofVersion(content.wish(0), List.of(), List.of(), new FederationView()));
        change.documentWithGeneratedValues()
                .ifPresent(parsed -> warnings.addAll(GeneratedValueNotes.withoutFederation(parsed.value())));
        return warnings;
    }

    /**
     * Returns an edited document with the values of the version in force in place of its masks. The reader cannot come first,
     * because a mask under {@code data} is not base64.
     */
    public static byte[] withStoredSecrets(ChangeContext context, AppKey key, byte[] edited) {
        DocumentParseResult parsed = StrictDocumentParser.inspect(edited);
        Optional<LocatedValue> masked =
                parsed.document().filter(document -> SecretValueMasker.hasMasks(document.value()));
        if (masked.isEmpty()
                || !parsed.problems().isEmpty()
                || !ApplicationReader.keyOf(parsed).equals(Optional.of(key))) {
            return edited;
        }
        context.access().require(Right.change(key.namespace()));
        ObjectNode document =
                ManifestValueConverter.inApplication(masked.get()).value().deepCopy();
        SecretValueMasker.unmask(document, key, context.written(key));
        return Json.bytes(document);
    }
}

package io.qonnect.admission.tenant;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.allow.AnnotationScanner;
import io.qonnect.admission.allow.BuiltInLists;
import io.qonnect.admission.allow.CertificateScanner;
import io.qonnect.admission.allow.CustomResourceScanner;
import io.qonnect.admission.allow.GatewayRouteScanner;
import io.qonnect.admission.allow.IngressScanner;
import io.qonnect.admission.allow.MonitorScanner;
import io.qonnect.admission.allow.Need;
import io.qonnect.admission.allow.NeedCollector;
import io.qonnect.admission.allow.PodScanner;
import io.qonnect.admission.allow.RoleScanner;
import io.qonnect.admission.allow.SecretStoreScanner;
import io.qonnect.admission.allow.ServiceScanner;
import io.qonnect.admission.allow.SharedCredentialScanner;
import io.qonnect.admission.allow.VolumeScanner;
import io.qonnect.admission.camel.CamelScanner;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.istio.IstioRouteScanner;
import io.qonnect.admission.keda.KedaIdentityScanner;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.data.DataPermit;
import java.util.List;

/** Finds the needs of any object by passing it to the scanners of its kind. */
final class ObjectScanner {
    private ObjectScanner() {}

    static List<Need> needs(JsonNode object, String namespace) {
        NeedCollector needs = new NeedCollector(namespace);
        String apiVersion = object.path("apiVersion").asText();
        String name = object.path("kind").asText();
        ManifestKind kind = ManifestKind.of(apiVersion, name).orElse(ManifestKind.Custom);
        if (kind.isThirdParty()) {
            scanCustom(name + "." + ManifestKind.group(apiVersion), object, needs);
        } else {
            scanBuiltIn(kind, object, needs);
        }
        return needs.list();
    }

    private static void scanBuiltIn(ManifestKind kind, JsonNode object, NeedCollector needs) {
        switch (kind) {
            case Service -> ServiceScanner.scan(object, needs);
            case Ingress -> IngressScanner.scan(object, needs);
            case PersistentVolumeClaim -> VolumeScanner.scanClaim(object, needs);
            default -> AnnotationScanner.scanAnyObject(object, needs);
        }
        switch (kind) {
            case Role -> RoleScanner.scanRole(object, needs);
            case RoleBinding -> RoleScanner.scanBinding(object, needs);
            case StatefulSet ->
                object.at("/spec/volumeClaimTemplates").forEach(claim -> VolumeScanner.scanClaim(claim, needs));
            default -> {}
        }
        kind.templatePath()
                .flatMap(LocatedValue.withoutPosition(object)::descendant)
                .ifPresent(template -> PodScanner.scan(template.value(), needs));
    }

    private static void scanCustom(String kind, JsonNode object, NeedCollector needs) {
        needs.add(Need.kind(kind).inEveryRelease(true));
        // an operator may take the labels of its pods from any field, where the reader does not look for reserved ones
        if (object.toString().contains(DataPermit.MOVER_LABEL)) {
            needs.add(Need.refused(
                    "moverLabel",
                    "mentions the label " + DataPermit.MOVER_LABEL,
                    "pods with that label would pass for the Jobs that move data, and get their NetworkPolicy"));
        }
        switch (kind) {
            case "HTTPRoute.gateway.networking.k8s.io",
                    "GRPCRoute.gateway.networking.k8s.io",
                    "TLSRoute.gateway.networking.k8s.io" -> GatewayRouteScanner.scan(object, needs);
            case "VirtualService.networking.istio.io" -> IstioRouteScanner.scanVirtualService(object, needs);
            case "DestinationRule.networking.istio.io" -> IstioRouteScanner.scanDestinationRule(object, needs);
            case "Integration.camel.apache.org", "Pipe.camel.apache.org" -> CamelScanner.scan(object, needs);
            case "ServiceMonitor.monitoring.coreos.com", "PodMonitor.monitoring.coreos.com" -> {
                AnnotationScanner.scanAnyObject(object, needs);
                MonitorScanner.scan(object, needs);
            }
            case "Certificate.cert-manager.io" -> CertificateScanner.scanCertificate(object, needs);
            case "ManagedCertificate.networking.gke.io" -> CertificateScanner.scanManagedCertificate(object, needs);
            case "TriggerAuthentication.keda.sh" -> KedaIdentityScanner.scanAuthentication(object, needs);
            case "ScaledObject.keda.sh" -> {
                AnnotationScanner.scanAnyObject(object, needs);
                scanTriggers(object, needs);
            }
            case "ScaledJob.keda.sh" -> {
                CustomResourceScanner.scan(object, needs);
                scanTriggers(object, needs);
            }
            case "SecretStore.external-secrets.io" -> SecretStoreScanner.scan(object, needs);
            case "PushSecret.external-secrets.io" -> {
                CustomResourceScanner.scan(object, needs);
                SharedCredentialScanner.scan(object, needs);
            }
            case "ExternalSecret.external-secrets.io" -> {
                AnnotationScanner.scanAnyObject(object, needs);
                AnnotationScanner.scanAnyObject(object.at("/spec/target/template"), needs);
                SharedCredentialScanner.scan(object, needs);
            }
            case "SealedSecret.bitnami.com" -> {
                AnnotationScanner.scanAnyObject(object, needs);
                AnnotationScanner.scanAnyObject(object.at("/spec/template"), needs);
            }
            default -> {
                if (BuiltInLists.entries(Need.KINDS).contains(kind)) {
                    AnnotationScanner.scanAnyObject(object, needs);
                } else {
                    CustomResourceScanner.scan(object, needs);
                }
            }
        }
    }

    private static void scanTriggers(JsonNode scaler, NeedCollector needs) {
        SharedCredentialScanner.scan(scaler, needs);
        KedaIdentityScanner.scanTriggers(scaler.at("/spec/triggers"), needs);
    }
}

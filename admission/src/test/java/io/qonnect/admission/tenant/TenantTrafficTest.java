package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.tenant.Tenant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks where a tenant's Services, entries and monitors may lead, and which names they may take. */
class TenantTrafficTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            | type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30080 | fields=service.healthCheckNodePort
            | type: LoadBalancer, loadBalancerClass: bank.example.org/private | fields=service.loadBalancerClass
            | type: LoadBalancer, loadBalancerIP: 192.0.2.1 | fields=service.loadBalancerIP
            | type: LoadBalancer, loadBalancerIP: '', externalIPs: [], loadBalancerSourceRanges: [192.0.2.0/24] |
            | externalIPs: [192.0.2.1] | refused=service.externalIPs
            | clusterIP: None, clusterIPs: [None], publishNotReadyAddresses: true |
            | type: ExternalName, externalName: db.bank.svc.cluster.local. | namespaces=bank
            | type: ExternalName, externalName: db.bank | destinations=db.bank
            | type: ExternalName, externalName: db.shop.svc.example.net | destinations=db.shop.svc.example.net
            | type: ExternalName, externalName: db.shop.svc.cluster.local |
            metallb.io/loadBalancerIPs: 192.0.2.1 | type: LoadBalancer | annotations=metallb.io/loadBalancerIPs
            service.beta.kubernetes.io/aws-load-balancer-eip-allocations: a | type: LoadBalancer | annotations=service.beta.kubernetes.io/aws-load-balancer-eip-allocations
            lb.of-next-year.example/address: a | type: LoadBalancer | annotations=lb.of-next-year.example/address
            service.beta.kubernetes.io/azure-load-balancer-internal: 'true' | type: LoadBalancer |
            prometheus.io/scrape: 'true', team: a, checksum/config: b | type: ClusterIP |
            """)
    void judgesAService(@Nullable String annotations, String fields, @Nullable String needs) {
        ShopTenant.assertNeeds(
                ShopTenant.object("v1 Service", annotations, "spec: {ports: [{port: 80}], " + fields + "}"), needs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            NGINX/server-alias: '~^pay|.shop.example.org' ! hosts=~^pay|.shop.example.org
            NGINX/server-alias: '.shop.example.org' ! hosts=.shop.example.org
            NGINX/server-alias: 'a*.shop.example.org' ! hosts=a*.shop.example.org
            NGINX/server-alias: 'b.shop.example.org, *.c.shop.example.org' !
            NGINX/auth-url: 'http://sso.bank.svc.cluster.local:4180/auth' ! namespaces=bank
            NGINX/auth-url: 'https://sso.example.net/auth' ! destinations=sso.example.net
            NGINX/auth-url: 'http://sso.shop.svc@db.bank.svc/' ! destinations=*
            NGINX/auth-url: 'http://$http_x_target/' ! destinations=*
            NGINX/auth-url: 'https://$host/oauth2/auth', NGINX/auth-signin: 'https://$host/oauth2/start?rd=$escaped_request_uri' !
            NGINX/auth-url: 'http://sso.shop.svc.cluster.local/auth' !
            NGINX/auth-url: 'https://sso.shop.example.org/auth' !
            NGINX/mirror-target: 'http://db.bank.svc$request_uri' ! namespaces=bank
            NGINX/upstream-vhost: 'db.bank.svc.cluster.local:80' ! namespaces=bank
            NGINX/auth-secret: bank/users ! namespaces=bank
            NGINX/proxy-ssl-secret: bank/client ! namespaces=bank
            NGINX/auth-secret: users, NGINX/auth-tls-secret: shop/ca !
            NGINX/rewrite-target: '/a"; return 200; #' ! fields=nginx.rewrite-target
            NGINX/rewrite-target: /$2, NGINX/proxy-body-size: 8m, cert-manager.io/cluster-issuer: acme !
            NGINX/configuration-snippet: 'return 200;' ! annotations=nginx.ingress.kubernetes.io/configuration-snippet
            NGINX/enable-global-auth: 'false' ! annotations=nginx.ingress.kubernetes.io/enable-global-auth
            NGINX/from-to-www-redirect: 'true' !
            cert-manager.io/common-name: bank.example.org ! hosts=bank.example.org
            alb.ingress.kubernetes.io/group.name: bank ! annotations=alb.ingress.kubernetes.io/group.name
            traefik.ingress.kubernetes.io/router.middlewares: bank-auth@kubernetescrd ! annotations=traefik.ingress.kubernetes.io/router.middlewares
            """)
    void judgesTheAnnotationsOfAnIngress(String annotations, @Nullable String needs) {
        ShopTenant.assertNeeds(ingress(annotations, "a.shop.example.org"), needs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pay.example.org a.shop.example.org", "pay.example.org\\na.shop.example.org"})
    void refusesTwoNamesInOne(String alias) {
        assertThat(ShopTenant.violations(
                        ShopTenant.DEFAULT_LIMITS,
                        ingress("NGINX/server-alias: \"" + alias + "\"", "shop.example.org")))
                .singleElement()
                .satisfies(
                        violation -> assertThat(violation.problem().allowed()).contains("only plain DNS names"));
    }

    @Test
    void countsTheNameThatARedirectFromWwwTakes() {
        Tenant onlyWww =
                Tenant.builder("shop", 1).hosts(List.of("www.example.org")).build();

        assertThat(ShopTenant.violations(onlyWww, ingress("NGINX/from-to-www-redirect: 'true'", "www.example.org")))
                .extracting(TenantViolation::use)
                .containsExactly(new TenantViolation.Use("hosts", "example.org", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            http: [{route: [{destination: {host: db.bank.svc.cluster.local}}]}] | namespaces=bank
            http: [{route: [{destination: {host: db.bank}}]}] | destinations=db.bank
            http: [{route: [{destination: {host: web}}], mirror: {host: db.bank.svc.cluster.local}}] | namespaces=bank
            http: [{mirrors: [{destination: {host: db.bank.svc.cluster.local}}]}] | namespaces=bank
            http: [{delegate: {name: api, namespace: bank}}] | namespaces=bank
            tls: [{match: [{sniHosts: [bank.example.org]}], route: [{destination: {host: web}}]}] | hosts=bank.example.org
            tcp: [{match: [{port: 5432}], route: [{destination: {host: web}}]}] | namespaces=istio-system
            exportTo: ['.', istio-system], http: [{route: [{destination: {host: web}}, {destination: {host: web.shop.svc.cluster.local}}]}] |
            """)
    void judgesAVirtualServiceAtASharedGateway(String fields, @Nullable String needs) {
        String spec = "spec: {hosts: [a.shop.example.org], gateways: [istio-system/public], " + fields + "}";

        ShopTenant.assertNeeds(ShopTenant.object("networking.istio.io/v1 VirtualService", null, spec), needs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            backendRefs: [{name: web}, {name: api, namespace: shop}] |
            backendRefs: [{name: db, namespace: bank}] | namespaces=bank
            backendRefs: [{group: networking.istio.io, kind: Hostname, name: db.bank.svc.cluster.local}] | namespaces=bank
            filters: [{type: RequestMirror, requestMirror: {backendRef: {name: db, namespace: bank}}}] | namespaces=bank
            backendRefs: [{name: web, filters: [{requestMirror: {backendRef: {name: db, namespace: bank}}}]}] | namespaces=bank
            """)
    void judgesARouteAtASharedGateway(String rule, @Nullable String needs) {
        String spec =
                "spec: {parentRefs: [{name: public, namespace: infra}], hostnames: [shop.example.org], rules: [{%s}]}"
                        .formatted(rule);

        ShopTenant.assertNeeds(ShopTenant.object("gateway.networking.k8s.io/v1 HTTPRoute", null, spec), needs);
        ShopTenant.assertNeeds(ShopTenant.object("gateway.networking.k8s.io/v1 GRPCRoute", null, spec), needs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            monitoring.coreos.com/v1 ServiceMonitor | | spec: {namespaceSelector: {any: true}} | namespaces=*
            monitoring.coreos.com/v1 PodMonitor | | spec: {namespaceSelector: {matchNames: [shop, bank]}} | namespaces=bank
            monitoring.coreos.com/v1 ServiceMonitor | | spec: {namespaceSelector: {any: false, matchNames: [shop]}, endpoints: [{relabelings: [{action: labelmap, regex: a(.+)}]}]} |
            monitoring.coreos.com/v1 ServiceMonitor | | spec: {endpoints: [{relabelings: [{targetLabel: __address__, replacement: db.bank}]}]} | fields=monitor.address
            monitoring.coreos.com/v1 ServiceMonitor | | spec: {endpoints: [{bearerTokenFile: /token}]} | fields=monitor.bearerTokenFile
            monitoring.coreos.com/v1 PodMonitor | | spec: {podMetricsEndpoints: [{proxyUrl: 'http://db.bank.svc'}]} | namespaces=bank
            networking.k8s.io/v1 NetworkPolicy | | spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {}}]}]} |
            security.istio.io/v1 AuthorizationPolicy | | spec: {rules: [{from: [{source: {namespaces: [bank]}}]}]} |
            networking.istio.io/v1 DestinationRule | | spec: {host: web, trafficPolicy: {tunnel: {targetHost: db.bank.svc}}} | namespaces=bank
            gateway.networking.k8s.io/v1alpha2 TCPRoute | | spec: {rules: [{backendRefs: [{name: db, namespace: bank}]}]} | kinds=TCPRoute.gateway.networking.k8s.io namespaces=bank
            route.openshift.io/v1 Route | | spec: {host: bank.example.org} | kinds=Route.route.openshift.io hosts=bank.example.org
            traefik.io/v1alpha1 IngressRoute | | spec: {routes: [{services: [{name: db, namespace: bank}]}]} | kinds=IngressRoute.traefik.io namespaces=bank
            external-secrets.io/v1 ExternalSecret | | spec: {secretStoreRef: {kind: SecretStore, name: vault}} |
            external-secrets.io/v1 ExternalSecret | | spec: {secretStoreRef: {kind: ClusterSecretStore, name: vault}} | fields=ClusterSecretStore/vault
            keda.sh/v1alpha1 ScaledObject | | spec: {scaleTargetRef: {name: web}, triggers: [{authenticationRef: {kind: ClusterTriggerAuthentication, name: kafka}}]} | fields=ClusterTriggerAuthentication/kafka
            v1 Secret | replicator.v1.mittwald.de/replicate-from: bank/db | type: Opaque | annotations=replicator.v1.mittwald.de/replicate-from
            v1 ConfigMap | docs.example.net/owner: shop | data: {a: b} |
            """)
    void judgesOtherKinds(String type, @Nullable String annotations, String body, @Nullable String needs) {
        ShopTenant.assertNeeds(ShopTenant.object(type, annotations, body), needs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            NGINX/server-alias: bank.example.org ! true
            NGINX/server-alias: '~^pay|.shop.example.org' ! false
            NGINX/server-snippet: a ! true
            NGINX/auth-secret: bank/users ! false
            cert-manager.io/common-name: bank.example.org ! false
            """)
    void knowsWhatTheFirstReleaseAccepted(String annotations, boolean wasRefused) {
        assertThat(ShopTenant.violations(ShopTenant.DEFAULT_LIMITS, ingress(annotations, "shop.example.org")))
                .extracting(TenantViolation::refusedByEveryRelease)
                .containsExactly(wasRefused);
    }

    private static String ingress(String annotations, String host) {
        return ShopTenant.object(
                "networking.k8s.io/v1 Ingress",
                annotations.replace("NGINX", "nginx.ingress.kubernetes.io"),
                "spec: {rules: [{host: " + host + "}]}");
    }
}

package io.qonnect.testbed.real;

import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.access.CertificateAuthority.Identity;
import java.nio.file.Path;
import java.time.Duration;
import javax.security.auth.x500.X500Principal;

/**
 * The certificates of a cluster's Kubernetes components, each with the permissions that Kubernetes intends for that
 * component.
 */
final class KubernetesClientCertificates {
    private static final Duration VALIDITY = Duration.ofDays(365);

    private final Path folder;
    private final String cluster;
    private final String apiUrl;
    private final Path apiCertificate;
    private final CertificateAuthority authority;

    /**
     * Creates the certificate authority (CA) that signs the certificates.
     *
     * @param apiCertificate trusted certificate of the API server
     */
    KubernetesClientCertificates(Path folder, String cluster, String apiUrl, Path apiCertificate) {
        this.folder = folder;
        this.cluster = cluster;
        this.apiUrl = apiUrl;
        this.apiCertificate = apiCertificate;
        this.authority = CertificateAuthority.create(cluster, folder, VALIDITY);
    }

    /** Returns the CA certificate with which the API server and kubelets verify clients. */
    Path authority() {
        return authority.certificate();
    }

    /** Returns the certificate with which the API server authenticates to kubelets, for pod logs and shells. */
    Identity apiServer() {
        return authority.identity("kubelet-client", new X500Principal("CN=kube-apiserver,O=system:masters"));
    }

    /** Returns the kubeconfig of a node's kubelet. */
    Path kubelet(String node) {
        return kubeconfig("kubelet-" + node, "CN=system:node:" + node + ",O=system:nodes");
    }

    Path proxy() {
        return kubeconfig("kube-proxy", "CN=system:kube-proxy");
    }

    Path dns() {
        return kubeconfig("coredns", "CN=" + CoreDnsConfig.USER);
    }

    private Path kubeconfig(String name, String subject) {
        Identity identity = authority.identity(name, new X500Principal(subject));
        Path file = folder.resolve(name + ".kubeconfig");
        ConfigFiles.write(
                file, """
                apiVersion: v1
                kind: Config
                clusters:
                - name: %1$s
                  cluster: {server: "%2$s", certificate-authority: "%3$s"}
                users:
                - name: %4$s
                  user: {client-certificate: "%5$s", client-key: "%6$s"}
                contexts:
                - name: %1$s
                  context: {cluster: %1$s, user: %4$s}
                current-context: %1$s
                """.formatted(cluster, apiUrl, apiCertificate, name, identity.certificate(), identity.key()));
        return file;
    }
}

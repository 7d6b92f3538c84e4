package io.qonnect.testbed.federation;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.Kubeconfig;
import io.qonnect.testbed.kubernetes.TlsContextFactory;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/** Copies the log of a QONNECT pod to a local file. When the pod is replaced, copying continues with the new pod. */
final class PodLogCopier implements AutoCloseable {
    private static final long RETRY_SECONDS = 2;

    private final QonnectPodProcess part;
    private final String namespace;
    private final Kubeconfig kubeconfig;
    private final HttpClient client;
    private final Thread copier = new Thread(this::copy, "pod-logs");
    private String pod = "";
    private String since = "";

    private PodLogCopier(QonnectPodProcess part, String namespace, Path kubeconfig) {
        this.part = part;
        this.namespace = namespace;
        this.kubeconfig = Kubeconfig.read(kubeconfig);
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TlsContextFactory.contextFor(this.kubeconfig.authority()))
                .build();
    }

    static PodLogCopier follow(QonnectPodProcess part, String namespace, Path kubeconfig) {
        PodLogCopier logs = new PodLogCopier(part, namespace, kubeconfig);
        Folders.create(part.log().toAbsolutePath().resolveSibling(""));
        try {
            Files.writeString(part.log(), "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw new TestbedException("the log of " + part.name() + " cannot be written", failed);
        }
        logs.copier.setDaemon(true);
        logs.copier.start();
        return logs;
    }

    private void copy() {
        try {
            while (true) {
                copyOnce();
                TimeUnit.SECONDS.sleep(RETRY_SECONDS);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Copies the log until the container ends or the API server fails. */
    private void copyOnce() throws InterruptedException {
        try {
            String now = part.podName();
            if (!now.equals(pod)) {
                pod = now;
                since = "";
            }
            URI uri = URI.create(kubeconfig.server() + "/api/v1/namespaces/" + namespace + "/pods/" + pod
                    + "/log?follow=true" + since);
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .header("Authorization", "Bearer " + kubeconfig.token())
                    .build();
            if (client.send(request, this::appendToLog).statusCode() == 200) {
                since = "&sinceSeconds=" + (RETRY_SECONDS + 1);
            }
        } catch (TestbedException | IOException unavailable) {
            // the caller retries the copy after a pause
        }
    }

    /** Appends the body of a successful answer to the log, and drops any other body. */
    private BodySubscriber<Path> appendToLog(ResponseInfo answer) {
        return answer.statusCode() == 200
                ? BodySubscribers.ofFile(part.log(), StandardOpenOption.WRITE, StandardOpenOption.APPEND)
                : BodySubscribers.replacing(part.log());
    }

    @Override
    public void close() {
        copier.interrupt();
    }
}

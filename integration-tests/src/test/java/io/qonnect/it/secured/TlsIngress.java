package io.qonnect.it.secured;

import io.qonnect.connections.PemLoader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;

/** A process that ends TLS in front of a gateway, as an ingress controller does. */
public final class TlsIngress {
    private TlsIngress() {}

    /** Arguments: the own address and port, the gateway's port, a file with key and certificate, and the gateway's address. */
    public static void main(String[] args) throws Exception {
        byte[] pem = Files.readAllBytes(Path.of(args[3]));
        byte[] certificate = new String(pem, StandardCharsets.US_ASCII)
                .replaceFirst("(?s).*?(?=-----BEGIN CERTIFICATE)", "")
                .getBytes(StandardCharsets.US_ASCII);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(PemLoader.identity(certificate, pem).getKeyManagers(), null, null);
        try (ServerSocket server = tls.getServerSocketFactory()
                .createServerSocket(Integer.parseInt(args[1]), 0, InetAddress.getByName(args[0]))) {
            while (true) {
                Socket client = server.accept();
                Socket gateway = new Socket(args[4], Integer.parseInt(args[2]));
                new Thread(() -> copy(client, gateway)).start();
                new Thread(() -> copy(gateway, client)).start();
            }
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            System.out.println("a connection ended: " + ended.getMessage());
        }
    }
}

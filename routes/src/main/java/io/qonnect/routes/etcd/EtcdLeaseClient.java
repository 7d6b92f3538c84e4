package io.qonnect.routes.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Txn;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.qonnect.connections.etcd.EtcdConnectionSettings;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Makes the etcd calls that the lease needs. Each call may block until its timeout, so it must not be made from an
 * event loop. After a failed call the connection is closed, because the failed channel would wait up to two minutes
 * before it reconnects. Not thread safe.
 */
final class EtcdLeaseClient implements AutoCloseable {
    /** The timeout of the first call is multiplied by this factor, because that call loads hundreds of classes. */
    private static final int FIRST_CALL_FACTOR = 10;

    private final EtcdConnectionSettings access;
    private final TlsFailureProbe tlsDiagnosis;
    private final Duration timeout;
    private @Nullable Client client;
    private int connection;
    private boolean answered;

    EtcdLeaseClient(EtcdConnectionSettings access, Duration timeout) {
        this.access = access;
        this.tlsDiagnosis = new TlsFailureProbe(access);
        this.timeout = timeout;
    }

    /** Grants a lease and returns its id. */
    long grant(Duration ttl) throws EtcdUnavailable {
        return await("grant", client().getLeaseClient().grant(Math.max(1, ttl.toSeconds())))
                .getID();
    }

    /** Renews a lease; false = etcd does not know the lease (any more). */
    boolean renew(long lease) throws EtcdUnavailable {
        try {
            return await("renew", client().getLeaseClient().keepAliveOnce(lease))
                            .getTTL()
                    > 0;
        } catch (EtcdUnavailable e) {
            if (isNotFound(e)) {
                return false;
            }
            throw e;
        }
    }

    /** Revokes a lease, which deletes its keys. An unknown lease is no error. */
    void revoke(long lease) throws EtcdUnavailable {
        try {
            await("revoke", client().getLeaseClient().revoke(lease));
        } catch (EtcdUnavailable e) {
            if (!isNotFound(e)) {
                throw e;
            }
        }
    }

    Optional<KeyValue> get(ByteSequence key) throws EtcdUnavailable {
        return read(key).value();
    }

    GetResult read(ByteSequence key) throws EtcdUnavailable {
        GetResponse answer = await("get", client().getKVClient().get(key));
        return new GetResult(
                answer.getKvs().stream().findFirst(), answer.getHeader().getRevision());
    }

    /**
     * The result of reading a key.
     *
     * @param revision revision of the whole store at the time of the read
     */
    record GetResult(Optional<KeyValue> value, long revision) {}

    /** Writes a key bound to a lease. */
    void put(ByteSequence key, String value, long lease) throws EtcdUnavailable {
        PutOption bound = PutOption.builder().withLeaseId(lease).build();
        await("put", client().getKVClient().put(key, EtcdKeys.bytes(value), bound));
    }

    /**
     * Creates a key that is bound to a lease, unless the key exists. If the key is created, {@code alsoRead} is read in
     * the same transaction and returned in the result.
     */
    CreateResult create(ByteSequence key, String value, long lease, ByteSequence alsoRead) throws EtcdUnavailable {
        Txn txn = client().getKVClient()
                .txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.createRevision(0)))
                .Then(
                        Op.put(
                                key,
                                EtcdKeys.bytes(value),
                                PutOption.builder().withLeaseId(lease).build()),
                        Op.get(key, GetOption.DEFAULT),
                        Op.get(alsoRead, GetOption.DEFAULT));
        TxnResponse answer = await("campaign", txn.commit());
        if (!answer.isSucceeded()) {
            return new CreateResult(false, 0, Optional.empty());
        }
        List<KeyValue> own = answer.getGetResponses().get(0).getKvs();
        List<KeyValue> read = answer.getGetResponses().get(1).getKvs();
        return new CreateResult(
                true, own.get(0).getCreateRevision(), read.isEmpty() ? Optional.empty() : Optional.of(read.get(0)));
    }

    /**
     * The result of a conditional create.
     *
     * @param created false = the key existed
     * @param createRevision create revision of the key; 0 = not created
     * @param read the entry of the key {@code alsoRead}; empty = it does not exist, or nothing was created
     */
    record CreateResult(boolean created, long createRevision, Optional<KeyValue> read) {}

    /** Returns the value of a key as a number; throws {@link NumberFormatException} for anything else. */
    static long number(KeyValue kv) {
        return Long.parseLong(kv.getValue().toString(StandardCharsets.UTF_8).trim());
    }

    /**
     * Watches a key, and calls back when the key is deleted or the watch ends. Callbacks run on an event loop and must
     * not block.
     *
     * @param after the revision at which the caller read the key. The watch starts from this revision, so that it also
     *     reports a deletion that happens while the watch is being set up
     */
    void watchGone(ByteSequence key, long after, Runnable gone, Runnable ended) throws EtcdUnavailable {
        client().getWatchClient()
                .watch(
                        key,
                        WatchOption.builder().withRevision(after + 1).build(),
                        response -> {
                            if (response.getEvents().stream()
                                    .anyMatch(e -> e.getEventType() == WatchEvent.EventType.DELETE)) {
                                gone.run();
                            }
                        },
                        error -> ended.run(),
                        ended);
    }

    /**
     * Returns a number that identifies the current connection. When the number changes, the watches of the previous
     * connection have ended.
     */
    int connection() {
        return connection;
    }

    private Client client() throws EtcdUnavailable {
        Client current = client;
        if (current == null) {
            ClientBuilder builder = builder();
            Vertx vertx = Vertx.vertx(new VertxOptions()
                    .setEventLoopPoolSize(1)
                    .setWorkerPoolSize(1)
                    .setBlockedThreadCheckInterval(10_000)
                    .setInternalBlockingPoolSize(1)
                    .setFileSystemOptions(
                            new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
            current = builder.connectTimeout(timeout).vertx(vertx).build();
            client = current;
            connection++;
        }
        return current;
    }

    /**
     * Returns a client builder with the endpoints and credentials of etcd. Certificate, key and password files are read
     * on every call, because they may have been rotated since the last connection.
     */
    private ClientBuilder builder() throws EtcdUnavailable {
        ClientBuilder builder = Client.builder().endpoints(access.endpoints().toArray(String[]::new));
        try {
            if (access.isSecured()) {
                Optional<TrustManagerFactory> trust = access.trust();
                Optional<KeyManagerFactory> identity = access.identity();
                builder.sslContext(tls -> {
                    trust.ifPresent(tls::trustManager);
                    identity.ifPresent(tls::keyManager);
                });
            }
            access.login()
                    .ifPresent(login ->
                            builder.user(EtcdKeys.bytes(login.user())).password(EtcdKeys.bytes(login.password())));
            return builder;
        } catch (IOException | GeneralSecurityException e) {
            throw new EtcdUnavailable("certificates, key or password for etcd cannot be read: " + e.getMessage(), e);
        }
    }

    private <T> T await(String call, CompletableFuture<T> answer) throws EtcdUnavailable {
        Duration callTimeout = answered ? timeout : timeout.multipliedBy(FIRST_CALL_FACTOR);
        try {
            T value = answer.get(callTimeout.toNanos(), TimeUnit.NANOSECONDS);
            answered = true;
            return value;
        } catch (TimeoutException e) {
            answer.cancel(true);
            close();
            tlsDiagnosis.explain();
            throw new EtcdUnavailable(call + " was not answered within " + callTimeout.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (!isNotFound(cause)) {
                close();
            }
            throw new EtcdUnavailable(call + " failed: " + cause.getMessage(), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EtcdUnavailable(call + " was interrupted", e);
        }
    }

    private static boolean isNotFound(Throwable failure) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (String.valueOf(t.getMessage()).contains("lease not found")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        Client old = client;
        client = null;
        if (old != null) {
            old.close();
        }
    }
}

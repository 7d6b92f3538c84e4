package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.qonnect.testbed.traffic.StallMeter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Calls Services in turn at a steady rate, using gRPC's own xDS client instead of a sidecar proxy. Failed calls are not
 * retried. Calls are asynchronous: on a busy machine, one thread per pending call would take the processor from gRPC's
 * event loop, and calls would time out inside this client.
 */
final class MeshCaller implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 10;
    private static final MethodDescriptor<Empty, Empty> ASK = MethodDescriptor.<Empty, Empty>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("book.Book/Ask")
            .setRequestMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .build();

    private final List<ManagedChannel> channels;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Queue<CompletableFuture<CallResult>> calls = new ConcurrentLinkedQueue<>();
    private final EventLoopGroup eventLoop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final StallMeter stalls = StallMeter.of(eventLoop);
    private final AtomicInteger turn = new AtomicInteger();

    /** The outcome of one call, with the time from its start to its end, and the part of that time in which this client's event loop stalled. */
    record CallResult(String service, Instant started, Duration duration, Duration stalled, Status status) {
        boolean failed() {
            return !status.isOk();
        }

        /** Whether the call timed out, and the event loop did not run for most of that time. */
        boolean lostInStall() {
            return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                    && stalled.multipliedBy(2).compareTo(duration) > 0;
        }
    }

    /**
     * Creates a caller that makes no calls until it is started.
     *
     * @param services each as {@code HOST:PORT}
     */
    MeshCaller(Istiod istiod, List<String> services) {
        System.setProperty("io.grpc.xds.bootstrapConfig", istiod.bootstrap());
        channels = services.stream()
                .map(service -> NettyChannelBuilder.forTarget("xds:///" + service, InsecureChannelCredentials.create())
                        .eventLoopGroup(eventLoop)
                        .channelType(NioSocketChannel.class)
                        .build())
                .toList();
    }

    /** Starts the calls once every Service has answered. */
    void start(int perSecond) {
        await("every Service answers")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                channels.stream().map(channel -> call(channel).join()))
                        .noneMatch(CallResult::failed));
        var _ = clock.scheduleAtFixedRate(this::next, 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    private void next() {
        calls.add(call(channels.get(turn.getAndIncrement() % channels.size())));
    }

    private CompletableFuture<CallResult> call(ManagedChannel channel) {
        long startNanos = System.nanoTime();
        Instant started = Instant.now();
        CompletableFuture<Status> ended = new CompletableFuture<>();
        CallOptions options = CallOptions.DEFAULT
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .withExecutor(Runnable::run);
        ClientCalls.asyncUnaryCall(channel.newCall(ASK, options), Empty.getDefaultInstance(), new StreamObserver<>() {
            private Status status = Status.INTERNAL.withDescription("the call ended without an answer");

            @Override
            public void onNext(Empty answer) {
                status = Status.OK;
            }

            @Override
            public void onError(Throwable failure) {
                ended.complete(Status.fromThrowable(failure));
            }

            @Override
            public void onCompleted() {
                ended.complete(status);
            }
        });
        return ended.thenApply(status -> new CallResult(
                channel.authority(),
                started,
                Duration.between(started, Instant.now()),
                stalls.between(startNanos, System.nanoTime()),
                status));
    }

    /** Keeps the event loop from running until calls have passed their deadline, as a machine without a free processor does. */
    void stall() {
        eventLoop
                .submit(() -> {
                    // The sleep is the fault that the test injects, and awaits nothing.
                    TimeUnit.SECONDS.sleep(TIMEOUT_SECONDS + 1);
                    return null;
                })
                .syncUninterruptibly();
    }

    /** Ends the calls, waits for those under way, and returns the results of all. */
    List<CallResult> finish() throws InterruptedException {
        clock.shutdown();
        assertThat(clock.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        return calls.stream()
                .map(call ->
                        call.orTimeout(2L * TIMEOUT_SECONDS, TimeUnit.SECONDS).join())
                .toList();
    }

    @Override
    public void close() {
        clock.shutdownNow();
        stalls.close();
        channels.forEach(ManagedChannel::shutdownNow);
        eventLoop.shutdownGracefully().syncUninterruptibly();
    }
}

package io.qonnect.agent.loop;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Thread pools for blocking calls. Idle threads end after a short time, since each one takes memory. */
public final class WorkerPools {
    private static final long IDLE_SECONDS = 10;

    private WorkerPools() {}

    /**
     * Creates a pool.
     *
     * @param count maximum number of tasks that run at once; further tasks wait
     * @param name name of the threads
     */
    public static ExecutorService of(int count, String name) {

        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count, count, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemons(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Creates a pool whose caller runs a task itself while all threads are busy. The slow tasks of one caller thus never
     * block another caller.
     */
    public static ExecutorService withoutQueue(int count, String name) {
        return new ThreadPoolExecutor(
                0,
                count,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                daemons(name),
                new ThreadPoolExecutor.CallerRunsPolicy());
    }

    private static ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}

package io.qonnect.testbed.command.federation;

import io.qonnect.cli.command.TestbedCommand;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.Spinner;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.FederationContext;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.testbed.federation.RealMemberClusters;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Ends a federation that {@code qonnect up} left running. */
@Command(footer = {"", "Example:", "  qonnect down"})
public final class DownCommand extends TestbedCommand.Down {
    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Which federation (default: $QONNECT_CONTEXT, else \"default\").")
    @Nullable
    String context;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Console console = console();
        String name = FederationContext.name(context, System.getenv());
        // the name becomes the path of the folder that is deleted
        if (!DnsLabel.is(name)) {
            throw RequestFailed.usage("The context is " + SafeText.quoted(name)
                    + "; it must be the name that `up` was given, which is a DNS label. Nothing was deleted.");
        }
        FederationContext federation = FederationContext.read(name, System.getenv());
        if (!federation.content().has("keeper")) {
            throw RequestFailed.notAccepted(
                    federation.file()
                            + " was not written by `up`, so nothing was ended or deleted. If you no longer need its folder, delete it yourself.");
        }
        Spinner spinner = console.spinner("ending \"" + name + "\"");
        try {
            end(federation);
        } finally {
            spinner.close();
        }
        console.data("The federation \"" + name + "\" is down.");
        console.suggestNext("up");
        return ExitCode.OK;
    }

    private static void end(FederationContext federation) throws InterruptedException {
        Optional<ProcessHandle> supervisor = federation.supervisor();
        if (supervisor.isPresent()) {
            supervisor.get().destroy();
            if (!ended(supervisor.get(), 60)) {
                supervisor.get().destroyForcibly();
                ended(supervisor.get(), 10);
            }
            // The federation's processes end together with the background process that started them. Look up all their
            // process ids at once, before the system can reuse any of them.
            List<ProcessHandle> left = federation.processIds().stream()
                    .flatMap(pid -> ProcessHandle.of(pid).stream())
                    .toList();
            for (ProcessHandle part : left) {
                if (!ended(part, 10)) {
                    throw RequestFailed.unknown("Process " + part.pid() + " is still there; end it by hand.");
                }
            }
        }
        Path folder = federation.file().toAbsolutePath().getParent();
        if (folder != null) {
            if (federation.content().has("network")) {
                RealMemberClusters.remove(folder); // remove the pods, which survive a killed keeper process
            }
            Folders.delete(folder);
        }
    }

    private static boolean ended(ProcessHandle process, int seconds) throws InterruptedException {
        try {
            process.onExit().get(seconds, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException e) {
            return !process.isAlive();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}

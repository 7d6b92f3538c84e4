package io.qonnect.gateway.vertx;

import io.qonnect.cli.served.CommandRequest;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import java.io.Writer;
import java.util.function.Function;

/** Runs a user's command line on the calling thread, until the command ends or the thread is interrupted. */
public interface CommandHandler {
    /**
     * Returns the exit code.
     *
     * @param rightsIn looks up the user's rights again, including those in a namespace; may block
     */
    int run(CommandRequest request, User user, Function<String, Rights> rightsIn, Writer out, Writer err);
}

package io.qonnect.gateway.vertx.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The environment variables of the logins. Each method adds what is wrong with a variable to the list of problems. */
final class LoginSettings {
    /** The length below which a token or key could be guessed. {@code openssl rand -hex 16} prints 32 characters. */
    static final int SHORTEST_SECRET = 32;

    private final Map<String, String> environment;
    private final List<String> problems;

    LoginSettings(Map<String, String> environment, List<String> problems) {
        this.environment = environment;
        this.problems = problems;
    }

    void refuse(String problem) {
        problems.add(problem);
    }

    Optional<String> optional(String variable) {
        return Optional.of(environment.getOrDefault(variable, "").strip()).filter(value -> !value.isEmpty());
    }

    /** @param meaning completes the sentence "it must be" */
    Optional<String> required(String variable, String meaning) {
        if (optional(variable).isEmpty()) {
            refuse(variable + " is not set; it must be " + meaning + ".");
        }
        return optional(variable);
    }

    /** Returns the text of the file that a variable names, without the white space around it. */
    Optional<String> fileText(String variable) {
        return optional(variable).flatMap(file -> {
            try {
                return Optional.of(Files.readString(Path.of(file)).strip());
            } catch (IOException | InvalidPathException unreadable) {
                refuse(variable + " names " + file + ", which cannot be read: " + unreadable);
                return Optional.empty();
            }
        });
    }

    /** Returns a secret that the operator has made up, from the file that a variable names. */
    Optional<String> secret(String variable) {
        String advice =
                "a file with at least " + SHORTEST_SECRET + " random characters, as `openssl rand -hex 32` prints them";
        Optional<String> secret = required(variable, "the path of " + advice).flatMap(file -> fileText(variable));
        if (secret.isPresent() && secret.get().length() < SHORTEST_SECRET) {
            refuse(variable + " names a file whose text is too short; it must name " + advice + ".");
            return Optional.empty();
        }
        return secret;
    }
}

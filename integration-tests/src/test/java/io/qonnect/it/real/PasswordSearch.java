package io.qonnect.it.real;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;

/** Searches bytes for a password as it is, in hex, and in base64 at each of the three positions that it can have in a longer text. */
final class PasswordSearch {
    private final List<String> forms = new ArrayList<>();

    PasswordSearch(String password) {
        addForms(password);
        // the base64 of a Secret's data may itself lie inside base64, as in an unencrypted JWE
        addForms(Base64.getEncoder().encodeToString(password.getBytes(StandardCharsets.UTF_8)));
    }

    private void addForms(String text) {
        forms.add(text);
        forms.add(HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)));
        for (String shift : List.of("", "x", "xx")) {
            for (Base64.Encoder encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
                String encoded = encoder.encodeToString((shift + text).getBytes(StandardCharsets.UTF_8));
                // the first and last four characters depend on what surrounds the text
                forms.add(encoded.substring(4, encoded.length() - 4));
            }
        }
    }

    boolean isIn(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        return forms.stream().anyMatch(text::contains);
    }

    /** Returns the records of all topics that have the password, Streams' own topics included, and prints how many were read. */
    List<String> inTopics(KafkaConnectionSettings kafka) {
        List<TopicRecord> records = new ArrayList<>();
        try (TopicFollower follower = new TopicFollower(kafka, topic -> topic.startsWith("qonnect"), records::add)) {
            follower.readToEnd();
        }
        System.out.println("[sealing] searched " + records.size() + " records of "
                + records.stream().map(TopicRecord::topic).distinct().count() + " topics");
        return records.stream()
                .filter(record -> record.value() != null && isIn(record.value()))
                .map(record -> record.topic() + "@" + record.offset())
                .toList();
    }

    /** Returns those of the selected files below a folder that have the password, and prints how many were read. */
    List<Path> inFiles(Path folder, Predicate<Path> selected) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && selected.test(file)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                // the servers still run, and delete files meanwhile
                return failure instanceof NoSuchFileException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, failure);
            }
        });
        List<Path> found = new ArrayList<>();
        for (Path file : files) {
            if (isIn(Files.readAllBytes(file))) {
                found.add(file);
            }
        }
        System.out.println("[sealing] searched " + files.size() + " files in " + folder);
        return found;
    }
}

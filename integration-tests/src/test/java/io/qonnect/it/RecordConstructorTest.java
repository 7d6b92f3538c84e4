package io.qonnect.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.Heartbeat;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A shorter constructor gives a new field its default in silence, also where the caller meant to copy the field. */
class RecordConstructorTest {
    @Test
    void noRecordHasAShorterConstructorOrASecondOneBesideItsBuilder() throws IOException, ClassNotFoundException {
        Set<String> classes = mainClasses();
        List<Class<?>> records = new ArrayList<>();
        for (String name : classes) {
            Class<?> type = Class.forName(name, false, getClass().getClassLoader());
            if (type.isRecord()) {
                records.add(type);
            }
        }

        assertThat(records)
                .filteredOn(type -> classes.contains(type.getPackageName() + "." + type.getSimpleName() + "Builder"))
                .contains(Heartbeat.class)
                .filteredOn(type -> type.getDeclaredConstructors().length > 1)
                .as("records with a builder and a second constructor")
                .isEmpty();
        assertThat(records)
                .filteredOn(type -> Stream.of(type.getDeclaredConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() < type.getRecordComponents().length))
                .as("records with a shorter constructor; write a builder or a named factory instead")
                .isEmpty();
    }

    private static Set<String> mainClasses() throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            for (Path root : modules.map(module -> module.resolve("target/classes"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(root)) {
                    files.map(file -> root.relativize(file).toString())
                            .filter(name -> name.endsWith(".class"))
                            .forEach(
                                    name -> names.add(name.replace(".class", "").replace(File.separatorChar, '.')));
                }
            }
        }
        return names;
    }
}

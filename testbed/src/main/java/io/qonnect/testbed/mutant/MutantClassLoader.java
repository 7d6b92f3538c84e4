package io.qonnect.testbed.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/**
 * Class loader of a mutant. Defines the changed classes, and also redefines all other project classes, because they may
 * refer to a changed class. Libraries and this package come from the parent loader.
 */
final class MutantClassLoader extends ClassLoader {
    private static final String PROJECT = "io.qonnect.";
    private static final String SHARED = "io.qonnect.testbed.mutant.";

    static {
        registerAsParallelCapable();
    }

    private final Map<String, byte[]> changed;

    MutantClassLoader(Map<String, byte[]> changed) {
        super(MutantClassLoader.class.getClassLoader());
        this.changed = changed;
    }

    /** Returns a simulation that runs the changed classes. */
    SeedRunner simulation(Detector scenario) {
        try {
            return (SeedRunner)
                    loadClass(scenario.runner()).getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the simulation cannot be loaded", e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PROJECT) || name.startsWith(SHARED)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] bytes = changed.get(name);
        if (bytes == null) {
            bytes = classFile(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] classFile(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}

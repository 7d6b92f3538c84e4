package io.qonnect.client.keys;

import io.qonnect.client.RequestFailed;
import io.qonnect.connections.KeyringFile;
import io.qonnect.kb.seal.Keyring;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * Keys in a file. A new file is readable only by its owner, and a replaced one keeps its owner and permissions. The file
 * is replaced in one step, because leads and Streams read it while they run.
 */
public record FileKeyringStore(Path file) implements KeyringStore {
    @Override
    public String name() {
        return "the file " + file;
    }

    @Override
    public Optional<Keyring> read() {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        KeyringFile.Content content = new KeyringFile(file).read();
        content.problem().ifPresent(problem -> {
            throw RequestFailed.refused(problem + " Nothing was changed.");
        });
        return content.keys();
    }

    @Override
    public boolean replace(Optional<Keyring> expected, Keyring next) {
        try {
            Path target = Files.exists(file) ? file.toRealPath() : file;
            // only one writer can create the draft, so the draft is also the lock
            Path draft = target.resolveSibling(target.getFileName() + ".lock");
            Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            boolean moved = false;
            try {
                if (KeyringStore.areSame(read(), expected)) {
                    write(draft, next);
                    if (expected.isPresent()) {
                        copyAccess(target, draft);
                    }
                    Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
                    moved = true;
                }
                return moved;
            } finally {
                if (!moved) {
                    Files.delete(draft);
                }
            }
        } catch (FileAlreadyExistsException locked) {
            throw RequestFailed.notAccepted(
                    "Another command is writing " + name() + ". If none runs, delete " + locked.getFile() + ".");
        } catch (NoSuchFileException noFolder) {
            throw RequestFailed.refused("The folder of " + name() + " does not exist.");
        } catch (AccessDeniedException denied) {
            throw RequestFailed.notAccepted("You may not write " + name() + ", or its folder. Nothing was changed.");
        } catch (IOException failed) {
            throw RequestFailed.notAccepted(
                    "Writing " + name() + " failed: " + failed.getMessage() + ". Nothing was changed.");
        }
    }

    private static void write(Path draft, Keyring keys) throws IOException {
        Files.writeString(draft, keys.toJson(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    }

    private static void copyAccess(Path from, Path to) throws IOException {
        PosixFileAttributes access = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        view.setOwner(access.owner());
        view.setGroup(access.group());
        view.setPermissions(access.permissions());
    }
}

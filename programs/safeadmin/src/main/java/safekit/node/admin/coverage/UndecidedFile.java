package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.core.replication.coverage.UndecidedPaths;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.ModuleHome;

/** Stores a module's {@link UndecidedPaths} on this node. */
public record UndecidedFile(ModuleHome module) {
    private Path file() {
        return module.userVar().resolve("undecided.json");
    }

    /** False for a module of an earlier release, whose nodes have not been compared. */
    boolean exists() {
        return Files.exists(file());
    }

    public UndecidedPaths read() throws IOException {
        return exists()
                ? Json.read(UndecidedPaths.class, Files.readString(file()))
                : UndecidedPaths.NONE;
    }

    public void write(UndecidedPaths paths) throws IOException {
        DurableFile.write(file(), Json.write(paths) + "\n");
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file());
    }
}

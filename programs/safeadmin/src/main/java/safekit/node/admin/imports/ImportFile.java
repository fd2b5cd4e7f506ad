package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import safekit.core.imports.ImportRecord;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.ModuleHome;

/** Stores the record of a module's import (docs/protocol/files.md). */
record ImportFile(ModuleHome module) {
    /** A template's own script creates the same file, with any content. */
    boolean exists() {
        return Files.exists(module.pendingImport());
    }

    /**
     * Null if no import is pending.
     *
     * @param isRemote whether the source is another machine
     */
    @Nullable ImportRecord read(boolean isRemote) throws IOException {
        Path file = module.pendingImport();
        String text;
        try {
            text = Files.readString(file).strip();
        } catch (NoSuchFileException _) {
            return null;
        }
        if (text.matches("[0-9a-f-]{36}")) {
            return ImportRecord.ofScripts(text, isRemote, addressOfScript());
        }
        if (!text.startsWith("{")) {
            throw new IOException(file + " is not the record of an import");
        }
        if (!(Json.readObject(text).get("version") instanceof Integer version)
                || version != ImportRecord.VERSION) {
            throw new IOException(file + " has an unknown version: upgrade SafeKit on this node");
        }
        return Json.read(ImportRecord.class, text);
    }

    void write(ImportRecord record) throws IOException {
        Path directory = FileTree.parent(module.pendingImport());
        if (Files.notExists(directory)) {
            Path _ = FileTree.createPrivateDirectory(directory);
            DurableFile.syncDirectory(module.userVar());
        }
        DurableFile.write(module.pendingImport(), Json.write(record) + "\n");
    }

    void delete() throws IOException {
        if (Files.deleteIfExists(module.pendingImport())) {
            DurableFile.syncDirectory(FileTree.parent(module.pendingImport()));
        }
    }

    /** The virtual IP address that the source of a script's import gives up, if any. */
    @Nullable String addressOfScript() throws IOException {
        return Files.exists(addressFile()) ? Files.readString(addressFile()) : null;
    }

    void writeAddressOfScript(String address) throws IOException {
        DurableFile.write(addressFile(), address);
    }

    private Path addressFile() {
        return module.userVar().resolve("import.address");
    }
}

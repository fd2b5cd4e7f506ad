package safekit.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import safekit.core.ha.maintenance.Directive;
import safekit.core.ha.maintenance.Window;
import safekit.linux.file.DurableFile;
import safekit.node.home.ModuleHome;

/**
 * The maintenance state of a module on this node. It survives reboots and {@code safekit config}.
 * Only safeadmin writes it; a module process reads the directive when it starts.
 */
public record MaintenanceFiles(ModuleHome module) {
    /** The stored window. A damaged one counts as none, so that of another node replaces it. */
    public Window window() throws IOException {
        Window stored = Window.parse(read("maintenance"));
        return stored == null ? Window.NONE : stored;
    }

    public void write(Window window) throws IOException {
        DurableFile.write(file("maintenance"), window.print() + "\n");
    }

    public Directive directive() throws IOException {
        return Directive.parse(read("maintenance.directive"));
    }

    /** Whether maintenance has ever directed the module on this node. */
    public boolean hasDirective() {
        return Files.exists(file("maintenance.directive"));
    }

    public void write(Directive directive) throws IOException {
        DurableFile.write(file("maintenance.directive"), directive.print() + "\n");
    }

    private String read(String name) throws IOException {
        try {
            return Files.readString(file(name));
        } catch (NoSuchFileException neverWritten) {
            return "";
        }
    }

    private Path file(String name) {
        return module.userVar().resolve(name);
    }
}

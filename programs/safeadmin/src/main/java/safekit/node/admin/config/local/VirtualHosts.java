package safekit.node.admin.config.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.VirtualHost;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.ConfigSignature;
import safekit.node.admin.platform.module.Wrappers;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/**
 * Writes the files that scripts source so that an application sees the virtual host name of {@code
 * <vhost>} (docs/manual/addresses.md).
 */
final class VirtualHosts {
    private static final String LIBRARY = "libsafekit-vhost.so";

    private VirtualHosts() {}

    /** Relative paths are resolved against {@code scripts}, the next configuration's directory. */
    static void write(Home home, ModuleHome module, ModuleConfig config, Path scripts)
            throws IOException, CommandFailed {
        VirtualHost virtual = config.vhost();
        if (virtual == null) {
            return;
        }
        Path library = home.safe().resolve("private/lib").resolve(LIBRARY);
        if (!Files.exists(library)) {
            throw new CommandFailed(
                            Problem.Code.UNSUPPORTED, library + " is missing, which <vhost> needs")
                    .because("this SafeKit was built without a C compiler");
        }
        Path own = ownCopy(library, module.userVar());
        if (Files.isExecutable(library) && !Files.isExecutable(own)) { // SAFEVAR is noexec.
            Files.delete(own);
            own = ownCopy(library, home.safe().resolve("private/vhost"));
        }
        for (VirtualHost.Name name : virtual.names()) {
            Path shown = module.virtualHostShown(name.when().word());
            String text =
                    """
                    %sscripts source it before they start and stop the application.
                    export SAFEKIT_VHOST_NAME=%s SAFEKIT_VHOST_WHILE=%s
                    export LD_PRELOAD=%s
                    """
                            .formatted(
                                    ConfigSignature.WRITTEN,
                                    Wrappers.quoted(name.name()),
                                    Wrappers.quoted("" + shown),
                                    Wrappers.quoted("" + own));
            Files.writeString(scripts.resolve(name.envFile()), text);
            FileTree.sync(scripts.resolve(name.envFile()));
        }
    }

    /** The application loads a copy, because an upgrade overwriting its library would crash it. */
    private static Path ownCopy(Path library, Path directory) throws IOException {
        Path own = directory.resolve(LIBRARY);
        Path draft = own.resolveSibling(LIBRARY + ".new");
        Files.createDirectories(directory);
        Files.copy(library, draft, StandardCopyOption.REPLACE_EXISTING);
        FileTree.sync(draft);
        Files.move(draft, own, StandardCopyOption.ATOMIC_MOVE);
        return own;
    }
}

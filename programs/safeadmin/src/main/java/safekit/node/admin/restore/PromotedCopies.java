package safekit.node.admin.restore;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.node.home.ModuleHome;

/**
 * The applications that this node runs as a promoted replica, which has no secondary to back up.
 */
public interface PromotedCopies {
    /** The module that runs here in place of this one; null if there is none. */
    @Nullable ModuleHome siteOf(String module) throws IOException;

    /**
     * A private snapshot of the module's data, with each directory at its full path below the tree,
     * and its configuration.
     */
    Copy snapshot(String module) throws IOException, CommandFailed;

    interface Copy extends Closeable {
        Path tree();
    }
}

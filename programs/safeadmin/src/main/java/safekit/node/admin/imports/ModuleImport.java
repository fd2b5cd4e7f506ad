package safekit.node.admin.imports;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.node.admin.platform.operation.Call;

/** How a module imports its source: with SafeKit's own steps, or with its script. */
sealed interface ModuleImport permits BuiltInImport, ImportScript {
    /** Fills the image. After a failure, removes what has been copied. */
    void copy(@Nullable String adoptedAddress, Call call) throws IOException, CommandFailed;

    /** Stops the source, and completes the image. */
    void cutOver(Call call) throws IOException, CommandFailed;

    /** The virtual IP address, if the source has it until the cutover. */
    @Nullable String adoptedAddress() throws IOException;

    /** Whether the source is known to have stopped for good. */
    boolean isRetired() throws IOException;

    /** Whether the module may become primary without a cutover. */
    boolean allowsForcedStart() throws IOException;
}

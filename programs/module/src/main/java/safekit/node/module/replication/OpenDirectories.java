package safekit.node.module.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import safekit.core.diagnostics.message.Message;
import safekit.linux.process.OpenPaths;
import safekit.linux.process.ProcessEntry;
import safekit.node.module.report.Journal;

/** Warns about processes with open files in the directories, which would bypass the mount. */
final class OpenDirectories {
    private static final String SAFEADMIN = "safekit.node.admin.Main";

    private OpenDirectories() {}

    static void warn(List<Path> directories, Journal journal) {
        try {
            for (Path directory : directories) {
                for (ProcessEntry process : OpenPaths.users(directory)) {
                    if (process.arguments().stream().anyMatch(each -> each.endsWith(SAFEADMIN))) {
                        continue; // Its health check reads the owners of the files.
                    }
                    journal.ofTask(
                            Message.USED_BY_PROCESS.line(process.id(), process.name(), directory));
                }
            }
        } catch (IOException unreadable) {
            journal.trace("open files cannot be listed: " + unreadable.getMessage(), 0);
        }
    }
}

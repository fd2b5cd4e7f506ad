package safekit.node.module.check;

import java.nio.file.Path;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.message.LogLine;
import safekit.linux.process.Script;

/** What checkers need from their module. Most of it is for custom programs. */
public interface Programs {
    /** How to run the program of this checker: directory, environment and output. */
    Script script(Checker.Custom checker);

    /** Records the checker's process group (0 = ended), which safeadmin kills after a crash. */
    void leads(String resource, long leader);

    /** The CA certificates for HTTPS. */
    Path authorities();

    /** Writes a line to the log of the module. Any thread may call it. */
    void log(LogLine line);
}

package safekit.api.control;

import static safekit.core.diagnostics.message.CommandText.shellWord;

import java.util.Map;
import safekit.api.Printer;
import safekit.api.Result;

/** How to run a module's script {@code shell}. The script {@code shell-run} evaluates the text. */
public record ShellCommand(String directory, Map<String, String> environment, String script)
        implements Result {
    @Override
    public void print(Printer out) {
        var line = new StringBuilder("cd " + shellWord(directory));
        // Every user can read the arguments of a program such as env. export is built in.
        environment.forEach((name, value) -> {
            if (name.matches("[A-Za-z_]\\w*")) { // A shell has no other variables.
                line.append(" && export ").append(shellWord(name + "=" + value));
            }
        });
        out.line(line + " && exec " + shellWord(script));
    }
}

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
        var line = new StringBuilder("cd " + shellWord(directory) + " && exec env --");
        environment.forEach(
                (name, value) -> line.append(' ').append(shellWord(name + "=" + value)));
        out.line(line + " " + shellWord(script));
    }
}

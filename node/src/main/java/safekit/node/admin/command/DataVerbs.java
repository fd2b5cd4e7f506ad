package safekit.node.admin.command;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import safekit.api.CommandFailed;
import safekit.core.local.LocalMessage.Request;
import safekit.node.admin.install.Modules;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.local.Answer;

/**
 * Commands that ask a module about its replicated data: {@code rfsverify} and {@code rfsdiff}. The
 * answer takes time and comes in pages.
 */
public final class DataVerbs {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Modules modules;
    private final Supervisor supervisor;

    public DataVerbs(Modules modules, Supervisor supervisor) {
        this.modules = modules;
        this.supervisor = supervisor;
    }

    public void register(Commands commands) {
        commands.query("rfsverify", (call, answer) -> data("RFSVERIFY", call, answer));
        commands.query("rfsdiff", (call, answer) -> data("RFSDIFF", call, answer));
    }

    /** Asks the question and prints the answer. Returns the exit code that the module gives. */
    private int data(String question, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        String module = modules.requiredActive(call.module()).name();
        int code =
                supervisor
                        .questions()
                        .askPatiently(
                                module, Request.of("safeadmin", "data", question), answer::pass);
        if (code != 0) {
            return code;
        }
        int shown = 0;
        while (true) {
            List<String> page = page(module, question, shown);
            for (String line : page.subList(1, page.size())) {
                show(line, answer);
                shown++;
            }
            if (!page.getFirst().equals("more")) {
                return Integer.parseInt(page.getFirst());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static void show(String line, Answer answer) {
        if (line.startsWith("Error: ")) {
            answer.error(line);
        } else {
            answer.line(line);
        }
    }

    private List<String> page(String module, String question, int from)
            throws IOException, CommandFailed {
        var text = new StringBuilder();
        int code =
                supervisor
                        .questions()
                        .ask(
                                module,
                                Request.of("safeadmin", "data-page", question, "" + from),
                                output -> text.append(output.text()));
        if (code != 0) {
            throw new CommandFailed(text.toString().replaceFirst("^Error: ", "").strip());
        }
        return text.toString().lines().toList();
    }
}

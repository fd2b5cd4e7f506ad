package safekit.node.admin.command;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import safekit.api.CommandFailed;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Signals;
import safekit.linux.regex.BadExpression;
import safekit.node.errd.ProcessFilter;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * Commands that list processes of this machine or end them, chosen by name and arguments. They
 * never end safeadmin, the processes of modules, or the one that called them.
 */
public final class ProcessVerbs {
    private static final String ALL = "all";

    /** The main classes of safeadmin and of module processes. */
    private static final Set<String> OWN =
            Set.of("safekit.node.admin.Main", "safekit.node.module.Main");

    private final Home home;

    public ProcessVerbs(Home home) {
        this.home = home;
    }

    public void register(Commands commands) {
        commands.modify("kill", this::kill);
        commands.look("processtree list", this::list);
        commands.modify("processtree kill", this::killTree);
        commands.look("errdpoll_running", this::poll);
    }

    private void kill(Invocation call, Answer answer) throws IOException, CommandFailed {
        ProcessTable table = ProcessTable.read();
        List<ProcessEntry> found = found(call.required("name"), call.text("arguments"), table);
        found.removeAll(spared(table, call));
        String level = call.required("level");
        if (level.equals("test")) {
            found.forEach(process -> answer.line(line(process)));
        } else {
            end(found, level.equals("9") ? Signals.KILL : Signals.TERMINATE, answer);
        }
    }

    private void list(Invocation call, Answer answer) throws IOException, CommandFailed {
        ProcessTable table = ProcessTable.read();
        tree(call, table, Set.of()).forEach(process -> answer.line(line(process)));
    }

    private void killTree(Invocation call, Answer answer) throws IOException, CommandFailed {
        if (call.required("name").equals(ALL) && call.text("expression").isEmpty()) {
            throw new CommandFailed("all processes are never ended: give an expression");
        }
        ProcessTable table = ProcessTable.read();
        Set<ProcessEntry> spared = spared(table, call);
        List<ProcessEntry> found = tree(call, table, spared);
        found.removeAll(spared);
        end(found, Signals.KILL, answer);
    }

    /** Writes all processes into the file {@code SAFEVAR/errdpoll_reserrd}. */
    private void poll(Invocation call, Answer answer) throws IOException {
        var text = new StringBuilder();
        for (ProcessEntry process : ProcessTable.read().processes()) {
            text.append(line(process)).append('\n');
        }
        Files.writeString(home.var().resolve("errdpoll_reserrd"), text);
    }

    private static void end(List<ProcessEntry> found, int signal, Answer answer)
            throws IOException {
        for (ProcessEntry process : found) {
            if (Signals.send(process, signal)) {
                answer.line(line(process));
            }
        }
    }

    /** The processes of this name with all their descendants; or all processes. */
    private static List<ProcessEntry> tree(
            Invocation call, ProcessTable table, Set<ProcessEntry> spared) throws CommandFailed {
        String name = call.required("name");
        boolean all = name.equals(ALL);
        List<ProcessEntry> found = found(all ? "" : name, call.text("expression"), table);
        found.removeAll(spared);
        return all ? found : withDescendants(found, table);
    }

    private static List<ProcessEntry> found(String name, String expression, ProcessTable table)
            throws CommandFailed {
        try (var filter = ProcessFilter.of(name, expression)) {
            return new ArrayList<>(filter.in(table));
        } catch (BadExpression bad) {
            throw new CommandFailed(
                    "'%s' is no POSIX extended regular expression: %s"
                            .formatted(expression, bad.text()));
        }
    }

    private static List<ProcessEntry> withDescendants(
            List<ProcessEntry> roots, ProcessTable table) {
        var ids = new HashSet<Integer>();
        roots.forEach(process -> ids.add(process.id()));
        boolean grown = true;
        while (grown) {
            grown = false;
            for (ProcessEntry process : table.processes()) {
                grown |= ids.contains(process.parent()) && ids.add(process.id());
            }
        }
        return new ArrayList<>(
                table.processes().stream().filter(each -> ids.contains(each.id())).toList());
    }

    /**
     * The processes that must not be ended: the product's own, that of the command, and all that
     * called it.
     */
    private static Set<ProcessEntry> spared(ProcessTable table, Invocation call)
            throws CommandFailed {
        var callers = new HashSet<ProcessEntry>();
        var ids = new HashSet<Integer>();
        ids.add((int) ProcessHandle.current().pid());
        for (int id = call.number("pid", 0); id > 1 && ids.add(id); ) {
            int of = id;
            id =
                    table.processes().stream()
                            .filter(each -> each.id() == of)
                            .mapToInt(ProcessEntry::parent)
                            .findFirst()
                            .orElse(0);
        }
        table.processes().stream()
                .filter(each -> ids.contains(each.id()) || isOurs(each))
                .forEach(callers::add);
        return callers;
    }

    private static boolean isOurs(ProcessEntry process) {
        return process.arguments().stream().anyMatch(OWN::contains);
    }

    /**
     * Prints a process as {@code <pid> <command name> <full command and arguments>
     * (parent=<ppid>)}.
     */
    private static String line(ProcessEntry process) {
        return "%d %s %s (parent=%d)"
                .formatted(
                        process.id(),
                        process.name(),
                        String.join(" ", process.arguments()).replace('\n', ' '),
                        process.parent());
    }
}

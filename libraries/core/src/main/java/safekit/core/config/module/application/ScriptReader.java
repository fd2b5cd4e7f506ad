package safekit.core.config.module.application;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import safekit.core.config.Spelling;
import safekit.core.config.xml.ElementReader;

/** Reads {@code <user>} and {@code <errd>}. */
public final class ScriptReader {
    private static final int LONGEST_PROCESS_NAME = 15;
    private static final int LONGEST_SERVICE_NAME = 63;

    private ScriptReader() {}

    public static User user(ElementReader reader) {
        User user = reader.as(User.class).child("var", ScriptReader::variable).read();
        Set<String> names = new HashSet<>();
        for (User.Variable read : user.variables()) {
            if (!names.add(read.name()) && !read.name().isEmpty()) {
                reader.findings()
                        .warning(
                                read.source().of("name"),
                                "the variable %s is defined twice".formatted(read.name()),
                                "the last definition wins",
                                "remove one of them");
            }
        }
        return user;
    }

    private static User.Variable variable(ElementReader reader) {
        User.Variable variable = reader.read(User.Variable.class);
        boolean valid = variable.name().matches("[A-Za-z_][A-Za-z0-9_]*");
        reader.expect("name", valid, "letters, digits and _, not starting with a digit");
        return variable;
    }

    public static Errd errd(ElementReader reader) {
        List<MonitoredProcess> processes = new ArrayList<>();
        reader.each("proc").forEach(each -> processes.add(process(each)));
        reader.each("services").forEach(each -> services(each, processes));
        Errd errd = reader.as(Errd.class).set("proc", processes).read();
        if (!errd.isImmediate() && !errd.restartGrace().equals(Errd.NOTHING.restartGrace())) {
            reader.warningAt(
                    "restart_grace",
                    "restart_grace has no effect",
                    "with polling, the first failed check triggers the action",
                    "add detection=\"immediate\" to <errd>");
        }
        return errd;
    }

    /** Adds a monitored service for each name that has no {@code <proc>} of its own. */
    private static void services(ElementReader reader, List<MonitoredProcess> processes) {
        if (!reader.has("names")) {
            reader.required("names");
        }
        List<String> names = words(reader.text("names", ""));
        String activationClass = reader.required("class");
        String action = reader.text("action", "stopstart");
        action(reader, MonitoredProcess.ofService("", action, activationClass, reader.source()));
        for (String name : names) {
            if (processes.stream().noneMatch(each -> each.isService(name))) {
                processes.add(
                        MonitoredProcess.ofService(name, action, activationClass, reader.source()));
            }
        }
    }

    private static MonitoredProcess process(ElementReader reader) {
        MonitoredProcess process =
                reader.as(MonitoredProcess.class)
                        .parse("restart_services", ScriptReader::words)
                        .read();
        if (!process.pidFile().isEmpty()) {
            reader.expect("pidfile", process.pidFile().startsWith("/"), "an absolute path");
        }
        bounds(reader, process);
        name(reader, process);
        action(reader, process);
        return process;
    }

    private static void bounds(ElementReader reader, MonitoredProcess process) {
        if (process.atLeast() > process.atMost() && process.atMost() > 0) {
            String expected = "at least atleast, which is " + process.atLeast();
            reader.invalid("atmax", String.valueOf(process.atMost()), expected, "");
        }
        if (process.atLeast() < 0 && process.atMost() < 0) {
            reader.findings()
                    .warning(
                            reader.source().at(),
                            "the process '%s' is never reported".formatted(process.name()),
                            "both atleast and atmax are off",
                            "");
        }
    }

    private static void name(ElementReader reader, MonitoredProcess process) {
        int longest = process.service() ? LONGEST_SERVICE_NAME : LONGEST_PROCESS_NAME;
        if (process.nameExpression().isEmpty() && process.name().length() > longest) {
            reader.warningAt(
                    "name",
                    "the name '%s' is longer than %d characters".formatted(process.name(), longest),
                    process.service()
                            ? "service names are shorter"
                            : "Linux keeps only the first 15 characters of a command name: only"
                                    + " those are compared",
                    process.service() ? "" : "add argregex if other names have the same prefix");
        }
    }

    private static void action(ElementReader reader, MonitoredProcess process) {
        boolean misplaced = !process.service() || !process.action().equals("restart");
        if (!process.restartServices().isEmpty() && misplaced) {
            reader.errorAt(
                    "restart_services",
                    "restart_services is given without service=\"yes\" and action=\"restart\"",
                    "only a restart of services takes the list",
                    "remove it, or add both attributes");
        }
        String similar = Spelling.nearest(process.action(), MonitoredProcess.ACTIONS);
        if (process.hasHandler() && similar != null) {
            reader.warningAt(
                    "action",
                    "the action '%s' is treated as the path of a handler"
                            .formatted(process.action()),
                    "it is none of " + String.join(", ", MonitoredProcess.ACTIONS),
                    "did you mean '" + similar + "'?");
        }
    }

    /** The words of a list with commas and blanks between them. */
    public static List<String> words(String text) {
        return Stream.of(text.split("[,\\s]+", -1)).filter(word -> !word.isEmpty()).toList();
    }
}

package safekit.cli;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Trait;
import safekit.api.catalog.Catalog;
import safekit.core.config.Spelling;

/** Finds the operations of the catalog that can be typed as commands. */
final class Commands {
    private static final int MAX_NAME_WORDS = 3;

    /** The commands for words of the manual and of other products. */
    private static final Map<String, String> SYNONYMS =
            Map.of(
                    "switchover",
                    "swap",
                    "move",
                    "swap",
                    "release",
                    "module release",
                    "services",
                    "service list");

    private Commands() {}

    static List<Operation<?>> all() {
        return Catalog.all().stream().filter(each -> !each.is(Trait.PEER)).toList();
    }

    /** The commands that people type, without those that only SafeKit's own scripts use. */
    static List<Operation<?>> forPeople() {
        return all().stream().filter(each -> !each.is(Trait.PLUMBING)).toList();
    }

    static List<Operation<?>> in(Group group) {
        return all().stream().filter(each -> each.group() == group).toList();
    }

    /** The commands whose names continue these words, such as {@code module list}. */
    static List<Operation<?>> family(String words) {
        return forPeople().stream().filter(each -> each.name().startsWith(words + " ")).toList();
    }

    /** The command with the longest name that the arguments begin with. */
    static @Nullable Operation<?> lookUp(List<String> arguments) {
        for (int count = Math.min(MAX_NAME_WORDS, arguments.size()); count > 0; count--) {
            Operation<?> found = Catalog.find(String.join(" ", arguments.subList(0, count)));
            if (found != null && !found.is(Trait.PEER) && nameWords(found).size() == count) {
                return found;
            }
        }
        return null;
    }

    /** Like {@link #lookUp}, but an unknown command is an error that suggests similar ones. */
    static Operation<?> find(List<String> arguments) throws UsageError {
        Operation<?> found = lookUp(arguments);
        if (found == null) {
            throw unknown(arguments);
        }
        return found;
    }

    /** The command that the arguments name, if it controls SafeKit 8's SNMP agent for Windows. */
    static @Nullable String snmpAgentCommand(List<String> arguments) {
        if (arguments.indexOf("safeagent") == 0) {
            return "safeagent";
        }
        boolean boot = arguments.size() > 1 && arguments.getFirst().equals("boot");
        return boot && arguments.get(1).matches("snmp(on|off|status)")
                ? "boot " + arguments.get(1)
                : null;
    }

    static List<String> nameWords(Operation<?> command) {
        return List.of(command.name().split(" ", -1));
    }

    private static UsageError unknown(List<String> arguments) {
        int known = 0;
        while (known < arguments.size()
                && !family(String.join(" ", arguments.subList(0, known + 1))).isEmpty()) {
            known++;
        }
        String typed =
                String.join(" ", arguments.subList(0, Math.min(known + 1, arguments.size())));
        if (known == arguments.size()) {
            return new UsageError(
                    "'%s' needs a subcommand: %s".formatted(typed, quoted(names(family(typed)))));
        }
        List<String> names = names(forPeople());
        List<String> longer =
                names.stream()
                        .filter(name -> name.startsWith(typed) || name.equals(SYNONYMS.get(typed)))
                        .toList();
        String hint =
                longer.isEmpty()
                        ? Spelling.hint(typed, names)
                        : "did you mean %s?".formatted(quoted(longer));
        return new UsageError(
                "there is no command '%s'; %s"
                        .formatted(typed, hint.isEmpty() ? "see safekit help --all" : hint));
    }

    private static List<String> names(List<Operation<?>> commands) {
        return commands.stream().map(Operation::name).toList();
    }

    private static String quoted(List<String> names) {
        return names.stream().map(name -> "'" + name + "'").collect(Collectors.joining(", "));
    }
}

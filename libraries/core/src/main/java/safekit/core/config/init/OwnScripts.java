package safekit.core.config.init;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What stays in a module when an update replaces its scripts by stubs (docs/decisions/054). An edit
 * cannot be merged into a stub. A script and the files that it sources must be of one version,
 * whereas a call works with both a stub and an earlier script.
 *
 * @param scripts the edited files, and those that source one of them
 * @param needed the other files that must stay, although the template no longer has them
 */
public record OwnScripts(Set<String> scripts, Set<String> needed) {
    public static final OwnScripts NONE = new OwnScripts(Set.of(), Set.of());

    private static final String BIN = "bin/";
    private static final String RUNTIME = BIN + "safekit-runtime";

    /** The running checker starts its old copy until it is restarted, and must not fail. */
    private static final String MONITOR = BIN + "monitor";

    /** The end of the usual names of the scripts' directory, such as {@code $(dirname $0)/}. */
    private static final String DIRECTORY = "(\\.|SAFEUSERBIN|/bin|[)*])[\"}]*/";

    private static final String SOURCE = "(^|[\\s;&|({])(\\.|source)[ \\t]+([^;&|\\n]*/)?\"?";

    /** Whether the update from {@code origin} to {@code next} introduces the stubs. */
    public static boolean applyTo(TemplateFiles origin, TemplateFiles next) {
        return origin.text(RUNTIME).isEmpty() && !next.text(RUNTIME).isEmpty();
    }

    /**
     * @param module all files in the module's bin, including those that the administrator has added
     * @param keep files that count as edited
     * @param replace files that count as unedited, and are replaced whatever they source
     */
    public static OwnScripts of(
            TemplateFiles origin,
            TemplateFiles next,
            TemplateFiles module,
            List<String> keep,
            List<String> replace) {
        Set<String> original =
                origin.files().keySet().stream()
                        .filter(path -> path.startsWith(BIN))
                        .collect(Collectors.toSet());
        var own = new TreeSet<>(original);
        own.removeIf(path -> module.text(path).equals(origin.text(path)) && !keep.contains(path));
        own.removeAll(replace);
        addAll(
                own,
                original,
                (edited, other) -> !replace.contains(other) && has(module, other, SOURCE, edited));

        var users = new TreeSet<>(module.files().keySet());
        users.removeAll(original);
        users.addAll(own);
        users.add(MONITOR);
        addAll(
                users,
                original,
                (user, file) ->
                        next.text(file).isEmpty()
                                && (has(module, user, DIRECTORY, file)
                                        || has(module, user, SOURCE, file)));
        users.removeIf(path ->
                !original.contains(path) || own.contains(path) || !next.text(path).isEmpty());
        return new OwnScripts(own, users);
    }

    /** Adds each candidate that is related to a member, until none is left. */
    private static void addAll(
            Set<String> members,
            Collection<String> candidates,
            BiPredicate<String, String> related) {
        for (List<String> added = List.copyOf(members); !added.isEmpty(); members.addAll(added)) {
            List<String> last = added;
            added =
                    candidates.stream()
                            .filter(each -> !members.contains(each))
                            .filter(each -> last.stream().anyMatch(it -> related.test(it, each)))
                            .toList();
        }
    }

    /** Whether a command of the script names the file after this pattern. */
    private static boolean has(TemplateFiles module, String script, String before, String file) {
        Pattern name =
                Pattern.compile(
                        before + Pattern.quote(file.substring(BIN.length())) + "(?![\\w./-])");
        return module.text(script)
                .lines()
                .anyMatch(line -> !line.strip().startsWith("#") && name.matcher(line).find());
    }
}

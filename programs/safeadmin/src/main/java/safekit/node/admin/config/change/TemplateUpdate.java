package safekit.node.admin.config.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.init.OwnScripts;
import safekit.core.config.init.TemplateFiles;
import safekit.core.config.init.UnsafeScripts;
import safekit.core.config.module.FilledTemplate;
import safekit.linux.file.FileTree;

/**
 * What {@code module update} changes in a module's files. An update and its undo are both a
 * three-way merge, so either keeps the administrator's edits.
 *
 * @param before the files that change; an empty text stands for a missing file
 * @param lines the differences, for the plan
 * @param ownScripts the scripts that stay, although the template now has stubs
 */
record TemplateUpdate(
        TemplateFiles before, TemplateFiles after, List<String> lines, Set<String> ownScripts) {
    /** The files in which the administrator has chosen the module's version, or the update's. */
    record Choices(List<String> keep, List<String> replace) {
        static final Choices NONE = new Choices(List.of(), List.of());

        /** As options of the command, each after a space. */
        String options() {
            return Stream.concat(
                            replace.stream().map(path -> " --replace " + path),
                            keep.stream().map(path -> " --keep " + path))
                    .collect(Collectors.joining());
        }
    }

    /** Makes the changes from {@code base} to {@code next} in the files of the module. */
    static TemplateUpdate of(
            Path module, TemplateFiles base, TemplateFiles next, Choices choices, TextMerge merge)
            throws IOException, CommandFailed {
        Set<String> paths = paths(base, next);
        check(choices, paths);
        paths.removeAll(choices.keep());
        OwnScripts staying = staying(module, base, next, choices);
        paths.removeAll(staying.scripts());
        paths.removeAll(staying.needed());
        TemplateFiles own = TemplateOrigins.read(module, paths);
        var update =
                new TemplateUpdate(
                        new TemplateFiles(next.template(), Map.of()),
                        new TemplateFiles(next.template(), Map.of()),
                        List.of(),
                        staying.scripts());
        var conflicts = new TreeMap<String, List<String>>();
        for (String path : paths) {
            String mine = own.text(path);
            boolean replaced =
                    choices.replace().contains(path) || path.equals(TemplateFiles.ORIGIN);
            TextMerge.Merged merged = merged(path, replaced ? own : base, own, next, merge);
            if (merged.text().equals(mine)) {
                continue;
            }
            if (!isText(mine)) {
                throw new CommandFailed(
                                Code.UNSUPPORTED,
                                path
                                        + " is a binary file or larger than 1 MiB, and cannot be merged")
                        .advise("add --keep " + path);
            }
            if (merged.clean()) {
                update = update.with(path, mine, merged.text(), merge);
            } else {
                conflicts.put(path, merged.conflicts());
            }
        }
        if (!conflicts.isEmpty()) {
            throw conflict(conflicts);
        }
        return update;
    }

    static OwnScripts staying(Path module, TemplateFiles base, TemplateFiles next, Choices choices)
            throws IOException {
        if (!OwnScripts.applyTo(base, next)) {
            return OwnScripts.NONE;
        }
        List<String> scripts =
                FileTree.files(module.resolve("bin")).stream()
                        .map(each -> module.relativize(each).toString())
                        .toList();
        return OwnScripts.of(
                base,
                next,
                TemplateOrigins.read(module, scripts),
                choices.keep(),
                choices.replace());
    }

    /** The choices with which an update has no conflict, and leaves no unsafe script. */
    static Choices repairing(
            Path module,
            TemplateFiles base,
            TemplateFiles next,
            UnsafeScripts unsafe,
            TextMerge merge)
            throws IOException {
        Set<String> paths = paths(base, next);
        paths.remove(TemplateFiles.ORIGIN);
        var own = new TemplateFiles(next.template(), TemplateOrigins.read(module, paths).files());
        var keep = new ArrayList<String>();
        var replace = new ArrayList<String>();
        for (String path : paths) {
            TextMerge.Merged merged = merged(path, base, own, next, merge);
            boolean merges =
                    merged.text().equals(own.text(path))
                            || (merged.clean() && isText(own.text(path)));
            if (unsafe.in(merges ? own.with(path, merged.text()) : own).contains(path)) {
                replace.add(path);
            } else if (!merges) {
                keep.add(path);
            }
        }
        return new Choices(keep, replace);
    }

    private static Set<String> paths(TemplateFiles base, TemplateFiles next) {
        var paths = new TreeSet<>(base.files().keySet());
        paths.addAll(next.files().keySet());
        return paths;
    }

    private static TextMerge.Merged merged(
            String path, TemplateFiles base, TemplateFiles own, TemplateFiles next, TextMerge merge)
            throws IOException {
        String mine = own.text(path);
        // Even a value that was the template's default is the administrator's now.
        UnaryOperator<String> filled =
                text ->
                        path.equals(TemplateFiles.USERCONFIG)
                                ? FilledTemplate.withMacrosOf(text, mine)
                                : text;
        return merge.merge(
                path, filled.apply(base.text(path)), mine, filled.apply(next.text(path)));
    }

    private static boolean isText(String content) {
        return content.length() < TemplateOrigins.MAX_FILE_BYTES && content.indexOf(0) < 0;
    }

    private static void check(Choices choices, Set<String> paths) throws CommandFailed {
        for (String path :
                Stream.concat(choices.keep().stream(), choices.replace().stream()).toList()) {
            if (!paths.contains(path)) {
                throw CommandFailed.invalid("the update has no file " + path)
                        .because("it has " + String.join(", ", paths));
            }
            if (choices.keep().contains(path) && choices.replace().contains(path)) {
                throw CommandFailed.invalid(path + " cannot be both kept and replaced");
            }
        }
        if (choices.replace().contains(TemplateFiles.USERCONFIG)) {
            throw CommandFailed.invalid(
                            "userconfig.xml cannot be replaced, because the module would lose its further directories and its split-brain protection")
                    .advise("use --keep, and copy the update's lines by hand");
        }
    }

    private TemplateUpdate with(String path, String old, String text, TextMerge merge)
            throws IOException {
        var all = new ArrayList<>(lines);
        if (!path.equals(TemplateFiles.ORIGIN)) {
            all.addAll(
                    old.isEmpty() || text.isEmpty()
                            ? List.of(path + (old.isEmpty() ? " is added." : " is removed."))
                            : merge.diff(path, old, text));
        }
        return new TemplateUpdate(before.with(path, old), after.with(path, text), all, ownScripts);
    }

    /** The console reads the paths from the cause. */
    private static CommandFailed conflict(Map<String, List<String>> conflicts) {
        var details = new StringBuilder();
        conflicts.forEach((path, lines) ->
                details.append("\n").append(path).append(":\n").append(String.join("\n", lines)));
        return new CommandFailed(
                        Code.CONFLICT,
                        "nothing was changed, because the update conflicts with your edits in "
                                + String.join(" and ", conflicts.keySet()))
                .because(details.toString())
                .advise(
                        "\nFor each file, add --keep FILE to leave it as it is, or --replace FILE to take the update's version of a script");
    }

    /**
     * @param isLive whether new scripts alone are no reason to restart the application
     */
    Change toChange(String summary, boolean isLive) {
        var others = new TreeMap<>(after.files());
        String xml = others.remove(TemplateFiles.USERCONFIG);
        return new Change(
                summary,
                text -> xml == null ? text : xml,
                _ -> true,
                !isLive && !lines.isEmpty(),
                others);
    }
}

package safekit.core.config.init;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text files of a template or a module, in the format of docs/protocol/files.md: each line of
 * each file, after its path and a colon.
 *
 * @param template its path below Application_Modules
 * @param files the texts by their paths, such as bin/start_prim
 */
public record TemplateFiles(String template, Map<String, String> files) {
    /** Where a module has the files of its template, as they were before any edit. */
    public static final String ORIGIN = "conf/template.origin";

    public static final String USERCONFIG = "conf/userconfig.xml";

    private static final String HEADER = "template:";
    private static final Pattern LINE = Pattern.compile("(?s)((?:bin|conf)/\\w[\\w.-]*):(.*)");

    public TemplateFiles {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }

    /** Reads any number of them. Other lines are comments. */
    public static List<TemplateFiles> parse(String text) {
        var all = new ArrayList<TemplateFiles>();
        for (String section : Stream.of(("\n" + text).split("\n" + HEADER, -1)).skip(1).toList()) {
            String[] lines = section.split("\r?\n", -1);
            all.add(
                    new TemplateFiles(
                            lines[0],
                            Stream.of(lines)
                                    .map(LINE::matcher)
                                    .filter(Matcher::matches)
                                    .collect(
                                            Collectors.groupingBy(
                                                    line -> line.group(1),
                                                    Collectors.mapping(
                                                            line -> line.group(2) + "\n",
                                                            Collectors.joining())))));
        }
        return all;
    }

    public String print() {
        var text = new StringBuilder(HEADER + template + "\n");
        files.forEach((path, content) ->
                content.lines()
                        .forEach(line -> text.append(path).append(':').append(line).append('\n')));
        return text.toString();
    }

    /** Empty if there is no such file. */
    public String text(String path) {
        return files.getOrDefault(path, "");
    }

    public TemplateFiles with(String path, String text) {
        var all = new TreeMap<>(files);
        all.put(path, text);
        return new TemplateFiles(template, all);
    }

    /**
     * The candidate from which this module was most likely made; it must have kept most of its
     * lines.
     */
    public Optional<TemplateFiles> closest(List<TemplateFiles> candidates) {
        return candidates.stream()
                .max(Comparator.comparingInt(this::similarity))
                .filter(each -> similarity(each) > 0);
    }

    /** The lines of the candidate that these files have, less those that they lack. */
    private int similarity(TemplateFiles candidate) {
        int score = 0;
        for (var file : candidate.files.entrySet()) {
            Set<String> own = text(file.getKey()).lines().collect(Collectors.toSet());
            score += file.getValue().lines().mapToInt(line -> own.contains(line) ? 1 : -1).sum();
        }
        return score;
    }
}

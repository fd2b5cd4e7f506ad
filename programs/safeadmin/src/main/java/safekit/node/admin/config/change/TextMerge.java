package safekit.node.admin.config.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import safekit.linux.file.FileTree;
import safekit.linux.process.Program;

/** Compares and merges texts with diffutils, in a private directory. */
record TextMerge(Path directory) implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_OUTPUT_BYTES = 8 << 20;

    /** An attribute's value or name, a word, or a single other character. */
    private static final Pattern XML_TOKEN =
            Pattern.compile("(?s)(?<==\")[^\"\\n]+|\\w+=\"|<?/?\\w+|\\s+|.");

    /**
     * @param text with conflict markers unless it is clean
     */
    record Merged(String text, boolean clean) {
        /** The conflicting lines of both sides. */
        List<String> conflicts() {
            return Pattern.compile("(?ms)^<{7} .*?^>{7} [^\\n]*")
                    .matcher(text)
                    .results()
                    .flatMap(each -> each.group().lines())
                    .toList();
        }
    }

    static TextMerge in(Path parent) throws IOException {
        return new TextMerge(Files.createTempDirectory(parent, "merge"));
    }

    /** Makes the changes from {@code base} to {@code next} in {@code own}. */
    Merged merge(String path, String base, String own, String next) throws IOException {
        if (own.equals(base) || own.equals(next) || base.equals(next)) {
            return new Merged(base.equals(next) ? own : next, true);
        }
        Merged lines = diff3(base, own, next);
        if (lines.clean() || !path.endsWith(".xml")) {
            return lines;
        }
        // Unlike the commands of a script, two attributes in one line are independent.
        Merged tokens = diff3(tokens(base), tokens(own), tokens(next));
        return tokens.clean()
                ? new Merged(tokens.text().replace("\n", "").replace('\f', '\n'), true)
                : lines;
    }

    /** A form feed, which XML does not allow, stands for a line break. */
    private static String tokens(String xml) {
        return XML_TOKEN
                .matcher(xml)
                .results()
                .map(each -> each.group().replace('\n', '\f') + "\n")
                .collect(Collectors.joining());
    }

    private Merged diff3(String base, String own, String next) throws IOException {
        return run(
                "diff3",
                "--text",
                "--merge",
                "--show-overlap",
                file("module", own),
                file("base", base),
                file("update", next));
    }

    List<String> diff(String path, String before, String after) throws IOException {
        return run(
                        "diff",
                        "--text",
                        "--unified=1",
                        "--label=" + path,
                        "--label=" + path,
                        file("module", before),
                        file("update", after))
                .text()
                .lines()
                .toList();
    }

    private String file(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
        return name;
    }

    private Merged run(String... command) throws IOException {
        Program.Result result =
                Program.of(command)
                        .directory(directory)
                        .maxOutputBytes(MAX_OUTPUT_BYTES)
                        .run(TIMEOUT);
        if (result.killed() || result.code() > 1) {
            throw new IOException(command[0] + " failed: " + result.errors().strip());
        }
        return new Merged(result.output(), result.succeeded());
    }

    @Override
    public void close() throws IOException {
        FileTree.delete(directory);
    }
}

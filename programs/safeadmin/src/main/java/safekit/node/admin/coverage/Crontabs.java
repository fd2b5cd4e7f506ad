package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.replication.coverage.ScheduledJobs;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.module.OptionalFiles;

/** The crontabs of this node. */
public final class Crontabs {
    private static final System.Logger LOG = System.getLogger(Crontabs.class.getName());
    private static final int MAX_BYTES = 1 << 20;
    private static final List<String> DIRECTORIES =
            List.of("/etc/cron.d", "/var/spool/cron", "/var/spool/cron/crontabs");

    private Crontabs() {}

    /** The texts by their paths. Each byte becomes one character, so that any encoding is kept. */
    public static Map<String, String> read() throws IOException {
        var files = new ArrayList<>(List.of(Path.of("/etc/crontab")));
        for (String each : DIRECTORIES) {
            files.addAll(OptionalFiles.list(Path.of(each), "[!.]*"));
        }
        return read(files);
    }

    /** The scripts in /etc/cron.daily and its siblings, and the links to programs there. */
    public static List<Path> scriptFiles() throws IOException {
        var files = new ArrayList<Path>();
        for (String period : List.of("hourly", "daily", "weekly", "monthly")) {
            files.addAll(OptionalFiles.list(Path.of("/etc/cron." + period), "[!.]*"));
        }
        return files;
    }

    /** The texts of those that cron runs. A link reads as a script that runs its target. */
    public static Map<String, String> scripts() throws IOException {
        List<Path> files = scriptFiles().stream().filter(Files::isExecutable).toList();
        Map<String, String> texts = read(files);
        texts.values().removeIf(text -> text.indexOf(0) >= 0);
        for (Path file : files) {
            if (Files.isSymbolicLink(file)) {
                Path target = file.resolveSibling(Files.readSymbolicLink(file)).normalize();
                byte[] word =
                        CommandText.shellWord(target.toString()).getBytes(StandardCharsets.UTF_8);
                texts.put(
                        file.toString(),
                        "#!/bin/sh\nexec " + new String(word, StandardCharsets.ISO_8859_1) + "\n");
            }
        }
        return texts;
    }

    /** Users write their own crontabs. A huge one is left out, because init may rewrite these. */
    static Map<String, String> read(List<Path> files) throws IOException {
        var texts = new TreeMap<String, String>();
        for (Path file : files) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                byte[] content = PinnedPath.read(file, MAX_BYTES + 1);
                if (content.length > MAX_BYTES) {
                    LOG.log(System.Logger.Level.WARNING, "{0} is ignored: it exceeds 1 MiB", file);
                } else {
                    texts.put(file.toString(), new String(content, StandardCharsets.ISO_8859_1));
                }
            }
        }
        return texts;
    }

    /** Those with jobs that run only where one of these services does. */
    public static Map<String, String> guardedBy(List<String> services) throws IOException {
        List<String> guards = services.stream().map(ScheduledJobs::guard).toList();
        Map<String, String> texts = read();
        texts.putAll(scripts());
        texts.values().removeIf(text -> guards.stream().noneMatch(text::contains));
        return texts;
    }
}

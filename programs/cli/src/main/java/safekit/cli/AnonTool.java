package safekit.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import safekit.core.config.Finding;
import safekit.core.config.Parsed;
import safekit.core.diagnostics.anonymize.Anonymizer;
import safekit.core.diagnostics.anonymize.CatalogXml;
import safekit.core.diagnostics.anonymize.Identifiers.Entry;
import safekit.core.diagnostics.anonymize.SnapshotFiles;

/** {@code safekit -r anontool}. It works on files only, so it needs neither safeadmin nor root. */
public final class AnonTool {
    private static final String COMMAND = "anonymize-snapshot";
    private static final String IN = "-insnapshotfile";
    private static final String OUT = "-outsnapshotfile";
    private static final String ADDITIONAL = "-additionalcatalogfile";
    private static final String EXCLUSION = "-fileexclusionpattern";

    private static final String USAGE =
            """
            usage: safekit -r anontool anonymize-snapshot -insnapshotfile FILE.zip
                       [-outsnapshotfile FILE] [-additionalcatalogfile FILE]
                       [-fileexclusionpattern REGEX]...\
            """;

    private static final String HELP =
            """

            Copies the configurations, scripts and logs of a snapshot, with identifiers in the place
            of names, addresses, variable values and the names of replicated files.

              -insnapshotfile         a file from safekit snapshot
              -outsnapshotfile        the result; by default FILE-anon.zip. The originals and their
                                      identifiers are listed next to it, in FILE-anon-catalog.xml
              -additionalcatalogfile  more text to replace, as in
                                      <catalog><other_addr>
                                        <value original="acme" anonymized="company"/>
                                      </other_addr></catalog>
              -fileexclusionpattern   leave out the files and directories whose name matches this
                                      regular expression, such as 'userlog.*' or 'module/bin'
            """;

    private final Map<String, Path> files = new HashMap<>();
    private final List<Pattern> exclusions = new ArrayList<>();

    private AnonTool() {}

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out, System.err));
    }

    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        if (arguments.stream().anyMatch(each -> each.matches("--?help|-h"))) {
            out.print(USAGE + "\n" + HELP);
            return 0;
        }
        try {
            var tool = new AnonTool();
            tool.parse(arguments);
            tool.anonymize(out);
            return 0;
        } catch (UsageError e) {
            err.println("Error: anontool: " + e.getMessage() + "\n" + USAGE);
            return Main.USAGE;
        } catch (AccessDeniedException e) {
            err.println("Error: no permission for " + e.getFile());
            return Main.FAILURE;
        } catch (IOException e) {
            err.println("Error: " + e.getMessage());
            return Main.FAILURE;
        }
    }

    private void parse(List<String> arguments) throws UsageError {
        if (arguments.isEmpty() || !arguments.getFirst().equals(COMMAND)) {
            throw new UsageError("the first argument must be " + COMMAND + " or -help");
        }
        for (int at = 1; at < arguments.size(); at++) {
            String[] parts = arguments.get(at).replaceFirst("^--", "-").split("=", 2);
            String option = parts[0];
            if (!List.of(IN, OUT, ADDITIONAL, EXCLUSION).contains(option)) {
                throw new UsageError("'" + arguments.get(at) + "' is not expected here");
            }
            String value =
                    parts.length > 1 ? parts[1] : ++at < arguments.size() ? arguments.get(at) : "";
            if (value.isEmpty()) {
                throw new UsageError(option + " needs a value");
            } else if (option.equals(EXCLUSION)) {
                exclusions.add(exclusion(value));
            } else if (files.put(option, Path.of(value).toAbsolutePath()) != null) {
                throw new UsageError(option + " may be given only once");
            }
        }
    }

    private static Pattern exclusion(String expression) throws UsageError {
        try {
            return SnapshotFiles.exclusion(expression);
        } catch (PatternSyntaxException e) {
            throw new UsageError(
                    "'%s' is not a regular expression: %s"
                            .formatted(expression, e.getDescription()));
        }
    }

    private void anonymize(PrintStream out) throws UsageError, IOException {
        Path source = files.get(IN);
        if (source == null) {
            throw new UsageError("it needs " + IN);
        }
        Path target = files.getOrDefault(OUT, withSuffix(source, "-anon.zip"));
        Path catalog = withSuffix(target, "-catalog.xml");
        requireFile(source);
        requireNew(target);
        requireNew(catalog);
        var anonymizer = new Anonymizer();
        Path additional = files.get(ADDITIONAL);
        if (additional != null) {
            readCatalog(additional).forEach(anonymizer::add);
        }
        var copy = new AnonymizedSnapshot(source, anonymizer, exclusions);
        copy.write(target, catalog);
        out.println("The anonymized snapshot is " + target);
        out.println("Keep " + catalog + " to yourself: it lists the originals.");
        report(out, "Left out", copy.omitted());
        report(out, "Kept, because these names are generic", anonymizer.identifiers().kept());
        String name = String.valueOf(target.getFileName());
        if (!anonymizer.anonymize(name).equals(name)) {
            out.println("The file's own name is not anonymous: rename it before you send it.");
        }
        out.println(
                "Scripts and their output may contain other confidential text. Read them before you"
                        + " send the file.");
    }

    private static void report(PrintStream out, String title, Iterable<String> names) {
        if (names.iterator().hasNext()) {
            out.println(title + ": " + String.join(", ", names));
        }
    }

    private static List<Entry> readCatalog(Path file) throws IOException {
        requireFile(file);
        if (Files.size(file) > 1 << 20) {
            throw new IOException(file + " is larger than 1 MiB, the limit for a catalog");
        }
        Parsed<List<Entry>> parsed = CatalogXml.read(file.toString(), Files.readAllBytes(file));
        if (!parsed.isUsable()) {
            throw new IOException(
                    parsed.findings().stream()
                            .map(Finding::text)
                            .collect(Collectors.joining("\n")));
        }
        return parsed.usable();
    }

    private static void requireFile(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("there is no file " + file);
        }
    }

    private static void requireNew(Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(
                    "%s already exists; delete it, or name another file with %s"
                            .formatted(file, OUT));
        }
        if (!Files.isDirectory(file.resolveSibling(""))) {
            throw new IOException("there is no directory " + file.getParent());
        }
    }

    private static Path withSuffix(Path zip, String suffix) {
        return Path.of(zip.toString().replaceFirst("(?i)\\.zip$", "") + suffix);
    }
}

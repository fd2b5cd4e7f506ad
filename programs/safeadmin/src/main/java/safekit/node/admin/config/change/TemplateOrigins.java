package safekit.node.admin.config.change;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import safekit.api.CommandFailed;
import safekit.core.config.init.TemplateFiles;
import safekit.core.config.init.UnsafeScripts;
import safekit.core.config.module.FilledTemplate;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.node.admin.config.archive.ModuleArchive;
import safekit.node.admin.config.archive.Templates;
import safekit.node.admin.config.local.Configuration;
import safekit.node.admin.platform.module.Modules;
import safekit.node.home.ModuleHome;

/** Finds the template from which a module was made, and its current version. Thread-safe. */
public final class TemplateOrigins {
    public static final int MAX_FILE_BYTES = 1 << 20;

    private static final String START = "bin/start_prim";
    private static final Pattern LISTENS_EVERYWHERE =
            Pattern.compile("(listen_addresses|bind-address)='?\\*");
    static final String ALL_ADDRESSES = "conf/listen-on-all-addresses";
    private static final String ALL_ADDRESSES_NOTE =
            "While this file exists, the database listens on all addresses: see applications.md in the manual.\n";

    private final Modules modules;
    private final Map<String, Checked> checked = new ConcurrentHashMap<>();

    /** Each includes its {@link TemplateFiles#ORIGIN}, if it has one. */
    public record Update(TemplateFiles origin, TemplateFiles latest) {
        public boolean isDue() {
            return !origin.equals(latest);
        }

        /**
         * Leaves out what the template has changed at the cost of durability. The module's other
         * directories and kept scripts may rely on the earlier setting.
         */
        Update keepingDurability() {
            String xml = TemplateFiles.USERCONFIG;
            return new Update(
                    origin,
                    latest.with(
                            xml,
                            FilledTemplate.withDurabilityOf(latest.text(xml), origin.text(xml))));
        }

        /**
         * Keeps a database on all addresses if its start script has put it there, because nobody
         * knows which of them its clients use. A file needs no restart, as a variable would.
         */
        Update keepingAddresses() {
            boolean isNarrowed =
                    LISTENS_EVERYWHERE.matcher(origin.text(START)).find()
                            && !LISTENS_EVERYWHERE.matcher(latest.text(START)).find();
            return isNarrowed
                    ? new Update(origin, latest.with(ALL_ADDRESSES, ALL_ADDRESSES_NOTE))
                    : this;
        }
    }

    private record Checked(long configuredAt, List<Problem> notices) {}

    public TemplateOrigins(Modules modules) {
        this.modules = modules;
    }

    /** Empty unless the active configuration comes from one of the supplied templates. */
    public Optional<Update> of(ModuleHome module) throws IOException, CommandFailed {
        Optional<TemplateFiles> origin = origin(module.active());
        if (origin.isEmpty()) {
            return Optional.empty();
        }
        for (Path archive : new Templates(modules.home()).named(origin.get().template())) {
            byte[] latest = ModuleArchive.file(archive, Path.of(TemplateFiles.ORIGIN));
            if (latest != null) {
                return parse(new String(latest, StandardCharsets.ISO_8859_1))
                        .map(each -> new Update(origin.get(), each));
            }
        }
        return Optional.empty();
    }

    /** The modules of releases that recorded no origin are recognized by their contents. */
    private Optional<TemplateFiles> origin(Path files) throws IOException {
        Path released = modules.home().safe().resolve("private/conf/released-templates.gz");
        String recorded = read(files, List.of(TemplateFiles.ORIGIN)).text(TemplateFiles.ORIGIN);
        if (!recorded.isEmpty() || Files.notExists(released)) {
            return parse(recorded);
        }
        try (var in = new GZIPInputStream(Files.newInputStream(released))) {
            List<TemplateFiles> all =
                    TemplateFiles.parse(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
            return read(
                            files,
                            all.stream()
                                    .flatMap(each -> each.files().keySet().stream())
                                    .distinct()
                                    .toList())
                    .closest(all);
        }
    }

    private static Optional<TemplateFiles> parse(String origin) {
        return TemplateFiles.parse(origin).stream()
                .findFirst()
                .map(each -> each.with(TemplateFiles.ORIGIN, origin));
    }

    /**
     * Reads those of the files that exist, with Unix line endings. In a script each byte becomes
     * one character, so that it keeps whatever encoding it has. Of a large file only the beginning
     * is read.
     */
    public static TemplateFiles read(Path module, Collection<String> paths) throws IOException {
        var texts = new TreeMap<String, String>();
        for (String path : paths) {
            Path file = module.resolve(path);
            if (Files.isRegularFile(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    String xml =
                            path.equals(TemplateFiles.USERCONFIG)
                                    ? Configuration.xmlText(file)
                                    : null;
                    texts.put(
                            path,
                            (xml == null
                                            ? new String(
                                                    in.readNBytes(MAX_FILE_BYTES),
                                                    StandardCharsets.ISO_8859_1)
                                            : xml)
                                    .replace("\r\n", "\n"));
                }
            }
        }
        return new TemplateFiles("", texts);
    }

    /** The templates change only with an upgrade, which restarts safeadmin. */
    public List<Problem> notices() throws IOException {
        var notices = new ArrayList<Problem>();
        for (String name : modules.installed().keySet()) {
            long configuredAt =
                    modules.home(name).userConf().resolve("safeconf.xml").toFile().lastModified();
            Checked known = checked.get(name);
            if (known == null || known.configuredAt() != configuredAt) {
                known = new Checked(configuredAt, configuredAt == 0 ? List.of() : noticesOf(name));
                checked.put(name, known);
            }
            notices.addAll(known.notices());
        }
        return notices;
    }

    /** Whether a script differs from the template's version from which it was made. */
    boolean hasEditedScripts(ModuleHome module) throws IOException {
        TemplateFiles origin = origin(module.active()).orElseThrow();
        List<String> scripts =
                origin.files().keySet().stream().filter(each -> each.startsWith("bin/")).toList();
        TemplateFiles own = read(module.active(), scripts);
        return scripts.stream().anyMatch(each -> !own.text(each).equals(origin.text(each)));
    }

    private List<Problem> noticesOf(String name) throws IOException {
        ModuleHome module = modules.home(name);
        Update update;
        try {
            update = of(module).orElse(null);
        } catch (CommandFailed damaged) {
            throw new IOException(damaged.sentence(), damaged);
        }
        if (update == null) {
            return List.of();
        }
        String template = update.latest().template();
        String item = template.replaceFirst(".*/", "");
        String command = "safekit module update -m " + name;
        List<String> unsafe = unsafeScripts(module, template);
        if (unsafe.isEmpty()) {
            Problem notice = ProblemCode.TEMPLATE_UPDATE.problem().in(name).about(item);
            return update.isDue() ? List.of(notice.fixedBy(command)) : List.of();
        }
        try (var merge = TextMerge.in(modules.home().var())) {
            TemplateFiles next = update.keepingDurability().latest();
            TemplateUpdate.Choices choices =
                    TemplateUpdate.repairing(
                            module.active(), update.origin(), next, knownFaults(), merge);
            return List.of(
                    ProblemCode.UNSAFE_SCRIPT
                            .problem()
                            .in(name)
                            .about(item)
                            .with("scripts", String.join(", ", unsafe))
                            .fixedBy(command + choices.options()));
        }
    }

    /** The active scripts that have a known security fault of this template. */
    List<String> unsafeScripts(ModuleHome module, String template) throws IOException {
        UnsafeScripts known = knownFaults();
        return known.in(
                new TemplateFiles(template, read(module.active(), known.scripts()).files()));
    }

    private UnsafeScripts knownFaults() throws IOException {
        Path list = modules.home().safe().resolve("private/conf/unsafe-scripts.txt");
        return UnsafeScripts.parse(Files.exists(list) ? Files.readString(list) : "");
    }
}

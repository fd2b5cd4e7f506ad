package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import safekit.core.config.module.ModuleConfig;
import safekit.core.imports.Baseline;
import safekit.core.imports.CopyList;
import safekit.core.imports.ImportSettings;
import safekit.core.imports.Rehearsal.Item;
import safekit.core.imports.ServerFacts;
import safekit.linux.file.DurableFile;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;

/** Keeps the {@link Baseline} of a running server in its image. Not thread-safe. */
public final class BaselineReport {
    private static final System.Logger LOG = System.getLogger(BaselineReport.class.getName());
    private static final int MAX_PORTS = 1000;

    private final ModuleHome module;
    private Map<Item, Duration> changedAt = Map.of();

    public BaselineReport(ModuleHome module) {
        this.module = module;
    }

    /** Further lines for this output of the module's script {@code report}. */
    public String lines(ModuleConfig config, String output) throws IOException {
        if (output.lines().noneMatch("ports-listed"::equals)) {
            return "";
        }
        var settings = new ImportSettings(Scripts.environment(module, config.user()));
        Path file = Path.of(settings.directory(), "import/baseline");
        String stored =
                Files.exists(file)
                        ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                        : "";
        Duration now = Duration.ofNanos(System.nanoTime());
        List<Item> open =
                Item.parse(output).stream().filter(Item::isPort).limit(MAX_PORTS).toList();
        Baseline next =
                new Baseline(Item.parse(stored).stream().limit(MAX_PORTS).toList(), changedAt)
                        .after(open, ServerFacts.parse(output).all("removed"), now);
        changedAt = next.changedAt();
        if (!next.text().equals(stored)) {
            store(file, next);
        }
        return "\n"
                + CopyList.text(
                        next.lost(now).stream()
                                .filter(each -> !settings.accepted().contains(each.key()))
                                .map(each -> "lost\t" + each.key() + "\t" + each.unit())
                                .toList());
    }

    /** A full image must not hide the report. */
    private static void store(Path file, Baseline baseline) {
        try {
            DurableFile.write(file, baseline.text());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} cannot be written: {1}", file, e);
        }
    }
}

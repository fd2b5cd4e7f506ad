package safekit.node.admin.config.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;
import safekit.core.diagnostics.health.SharedStorage;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.node.admin.platform.module.Modules;

/** Refuses new {@link SharedStorage} without fencing, and reports what modules already have. */
public record UnfencedStorage(Modules modules) {
    public List<Problem> problems() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String module : modules.configured()) {
            for (String item : active(module)) {
                problems.add(ProblemCode.SHARED_STORAGE_UNFENCED.problem().in(module).about(item));
            }
        }
        return problems;
    }

    /** A module that already has such storage can still be configured. */
    List<Finding> check(String file, String module, ModuleConfig next) throws IOException {
        var findings = new Findings(file);
        var added = new ArrayList<>(of(next));
        User user = next.user();
        if (!added.isEmpty()) {
            added.removeAll(active(module));
        }
        if (user != null && !added.isEmpty()) {
            findings.error(
                    user.source().at(),
                    "shared storage needs fencing: " + String.join(", ", added),
                    "after a network failure both nodes could write to it, which an arbiter cannot prevent",
                    "set up fencing first (fencing.md in the manual), or keep the data in a replicated directory");
        }
        return findings.inReadingOrder();
    }

    private List<String> active(String module) throws IOException {
        ModuleConfig config = modules.readable(module);
        return config == null ? List.of() : of(config);
    }

    private static List<String> of(ModuleConfig config) throws IOException {
        var storage = new SharedStorage(config);
        Path guest =
                storage.guestDefinition().map(Path::of).filter(Files::isRegularFile).orElse(null);
        return storage.unfenced(guest == null ? "" : new String(Files.readAllBytes(guest), UTF_8));
    }
}

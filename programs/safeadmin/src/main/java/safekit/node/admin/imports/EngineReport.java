package safekit.node.admin.imports;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import safekit.core.config.init.TemplateDeclaration.ImportKind;
import safekit.core.config.module.ModuleConfig;
import safekit.core.imports.CopyList;
import safekit.core.imports.ImportSettings;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.config.archive.Template;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;

/**
 * Finds the paths that the containers of docker.safe have begun to use since the import, by the
 * rules of its plan. Not thread-safe.
 */
public final class EngineReport {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ModuleHome module;
    private Future<List<String>> survey = CompletableFuture.completedFuture(List.of());

    public EngineReport(ModuleHome module) {
        this.module = module;
    }

    /** Further lines for the output of the module's script {@code report}; none for others. */
    public String lines(ModuleConfig config) throws IOException {
        if (Template.importKindIn(module.active()) != ImportKind.DOCKER) {
            return "";
        }
        // A container's path can be on a file system that hangs, which must cost only one thread.
        if (survey.isDone()) {
            var settings = new ImportSettings(Scripts.environment(module, config.user()));
            var source =
                    new DockerSource(
                            module.home(),
                            Source.scripts(ImportKind.DOCKER, module.home()),
                            settings);
            survey = Threads.call("paths of " + module.name(), source::unreplicated);
        }
        try {
            return "\n" + CopyList.text(Deadline.after(TIMEOUT).await(survey));
        } catch (TimeoutException e) {
            throw new IOException(
                    "the paths of the containers were not examined within %d s"
                            .formatted(TIMEOUT.toSeconds()),
                    e);
        } catch (ExecutionException e) {
            throw new IOException(
                    "the paths of the containers cannot be examined: " + e.getMessage(), e);
        }
    }
}

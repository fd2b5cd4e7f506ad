package safekit.node.admin.imports;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.init.TemplateDeclaration.ImportKind;
import safekit.core.config.init.TypedAnswers;
import safekit.core.imports.ImportPlan;
import safekit.core.imports.ImportSettings;
import safekit.core.imports.ServerNetwork;
import safekit.node.admin.config.archive.Template;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.cluster.OwnNode;
import safekit.node.home.Home;

/** Tells {@code init} what a template would import, and changes nothing. Thread-safe. */
public final class ImportPlanner {
    private final Home home;
    private final AtomicReference<LastSurvey.@Nullable Entry> last = new AtomicReference<>();

    ImportPlanner(Home home) {
        this.home = home;
    }

    /**
     * The proposals for the answers so far, in the form of {@code setup discover}.
     *
     * @param continuesDialog whether the survey for an earlier answer is recent enough
     */
    public String discover(ImportKind kind, Map<String, String> answers, boolean continuesDialog)
            throws IOException {
        Source source = Source.of(kind, home, settings(answers));
        return String.join("\n", source.discover(new LastSurvey(last, continuesDialog)));
    }

    /** What the import will do. Fails with its objections. */
    public List<String> plan(Template template, Map<String, String> values) throws CommandFailed {
        ImportKind kind = template.declaration().importKind();
        ImportPlan plan;
        try {
            if (kind == null) {
                return printable(runScript(template, SetupScript.PLAN, values).lines().toList());
            }
            if (kind == ImportKind.DOCKER) {
                // It names a program or unit that is missing, before the survey would need it.
                String _ = runScript(template, SetupScript.CHECK, values);
            }
            plan = Source.of(kind, home, settings(values)).plan();
        } catch (IOException | CommandFailed failed) {
            throw refusal(printable(String.valueOf(failed.getMessage()).lines().toList()), "");
        }
        if (!plan.objections().isEmpty()) {
            throw refusal(printable(plan.objections()), "\n  - ");
        }
        return printable(plan.lines());
    }

    /** Empty unless the source is this node's own system, and NODE_IP has an address. */
    public Optional<ServerNetwork> localNetwork(Template template, Map<String, String> values)
            throws IOException, CommandFailed {
        ImportKind kind = template.declaration().importKind();
        ImportSettings settings = settings(values);
        return kind != null
                        && !settings.nodeAddresses().isEmpty()
                        && Source.of(kind, home, settings) instanceof ServerSource server
                ? Optional.of(server.network())
                : Optional.empty();
    }

    /** The module gets the address that a host name stands for. */
    private static ImportSettings settings(Map<String, String> values) {
        var settings = new ImportSettings(values);
        HostAddress typed = TypedAnswers.address(settings.virtualIp());
        IpAddress address = typed == null ? null : OwnNode.resolve(typed);
        return address == null ? settings : settings.with("VIRTUAL_IP", address.toString());
    }

    /** Fails with the script's output. */
    private String runScript(Template template, SetupScript action, Map<String, String> values)
            throws IOException, CommandFailed {
        try {
            return template.run(home, action, values);
        } catch (CommandFailed refused) {
            throw new CommandFailed(Code.CONFLICT, refused.problem().cause());
        }
    }

    private static CommandFailed refusal(List<String> lines, String bullet) {
        return new CommandFailed(Code.CONFLICT, "the source cannot be imported")
                .because(bullet + String.join(bullet.isEmpty() ? "\n" : bullet, lines));
    }

    private static List<String> printable(List<String> lines) {
        return lines.stream().map(NodeTools::printable).toList();
    }
}

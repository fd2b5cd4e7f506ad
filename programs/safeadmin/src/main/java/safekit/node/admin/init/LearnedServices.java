package safekit.node.admin.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.init.DirectoryProposal;
import safekit.core.config.init.ObservedService;
import safekit.core.config.init.PortProposal;
import safekit.core.config.init.Proposal;
import safekit.core.config.init.ServiceAdvice;
import safekit.core.diagnostics.problem.Text;
import safekit.linux.file.BinaryFiles;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;

/**
 * What {@code init} proposes after looking at the application's services on this node.
 *
 * @param units the services, each preceded by the sockets that activate it
 * @param template the template of the catalog, if one of the services has one
 */
public record LearnedServices(
        List<String> units,
        Proposal directories,
        Proposal ports,
        @Nullable String template,
        boolean hasQuadlet) {
    static final LearnedServices NOTHING = withoutProposal(List.of());

    private static LearnedServices withoutProposal(List<Text> reasons) {
        return new LearnedServices(
                List.of(), new Proposal(List.of(), reasons), Proposal.NONE, null, false);
    }

    /** A failure is reported in place of the proposal, so that the answers can still be typed. */
    static LearnedServices of(List<String> names, boolean ipv6) {
        if (names.isEmpty() || !Systemctl.SYSTEM.isBooted()) {
            return NOTHING;
        }
        try {
            return inspect(ModuleServices.resolve(withActivatedServices(names)), ipv6);
        } catch (IOException failed) {
            return withoutProposal(
                    List.of(phrase("init.failed", String.valueOf(failed.getMessage()))));
        }
    }

    /** Stopping only a socket would leave its service running on the data. */
    private static List<String> withActivatedServices(List<String> names) throws IOException {
        var all = new LinkedHashSet<>(names);
        for (String name : names) {
            if (name.endsWith(".socket")) {
                ServiceInspector.activatedBy(name).stream()
                        .filter(each -> !names.contains(each.replaceFirst("\\.service$", "")))
                        .forEach(all::add);
            }
        }
        return List.copyOf(all);
    }

    private static LearnedServices inspect(List<ResolvedService> services, boolean ipv6)
            throws IOException {
        var inspector = new ServiceInspector();
        var units = new LinkedHashSet<String>();
        var observed = new ArrayList<ObservedService>();
        var reasons = new ArrayList<Text>();
        for (ResolvedService service : services) {
            if (!service.exists()) {
                return withoutProposal(List.of(phrase("init.unknown", service.name())));
            }
            if (service.units().getFirst().id().endsWith(".service")) {
                List<String> sockets = ServiceInspector.sockets(service);
                observed.add(inspector.inspect(service, sockets));
                reasons.addAll(ServiceAdvice.of(observed.getLast()));
                sockets.forEach(each -> reasons.add(phrase("init.socket", each, service.name())));
                units.addAll(sockets);
            }
            units.add(service.name());
        }
        Proposal directories =
                DirectoryProposal.of(observed, inspector.foreignFiles(), BinaryFiles::isBinary);
        reasons.addAll(directories.reasons());
        return new LearnedServices(
                List.copyOf(units),
                new Proposal(directories.values(), reasons),
                PortProposal.of(observed, ipv6),
                observed.stream()
                        .flatMap(each -> ServiceAdvice.template(each.name()).stream())
                        .findFirst()
                        .orElse(null),
                services.stream().anyMatch(each -> each.units().getFirst().isQuadlet()));
    }
}

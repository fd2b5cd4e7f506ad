package safekit.node.admin.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.init.ObservedService;
import safekit.core.config.init.PortProposal;
import safekit.core.config.init.Proposal;
import safekit.core.config.init.ServiceAdvice;
import safekit.core.config.init.ServiceDescription;
import safekit.core.diagnostics.problem.Text;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.ServiceTemplate;
import safekit.node.cluster.OwnNode;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;

/**
 * What {@code init} proposes after looking at the application's services on this node.
 *
 * @param units the services, each preceded by the sockets that activate it
 * @param template the template of the catalog, for a single service or one that cannot share a
 *     module
 * @param needsTemplate whether a generic module could not protect the services
 */
public record LearnedServices(
        List<String> units,
        Proposal directories,
        Proposal ports,
        @Nullable String template,
        boolean needsTemplate,
        boolean hasQuadlet,
        Preparation preparation) {
    static final LearnedServices NOTHING = withoutProposal(List.of());

    private static LearnedServices withoutProposal(List<Text> reasons) {
        return new LearnedServices(
                List.of(),
                new Proposal(List.of(), reasons),
                Proposal.NONE,
                null,
                false,
                false,
                Preparation.NONE);
    }

    /**
     * A failure is reported in place of the proposal, so that the answers can still be typed.
     *
     * @param peer null while the other node is unknown
     */
    public static LearnedServices of(
            DaemonContext context, @Nullable String peer, List<String> names, boolean ipv6) {
        if (names.isEmpty() || !Systemctl.SYSTEM.isBooted()) {
            return NOTHING;
        }
        try {
            return inspect(
                    context, peer, ModuleServices.resolve(withActivatedServices(names)), ipv6);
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

    private static LearnedServices inspect(
            DaemonContext context,
            @Nullable String peer,
            List<ResolvedService> services,
            boolean ipv6)
            throws IOException {
        var inspector = new ServiceInspector();
        var units = new LinkedHashSet<String>();
        var observed = new ArrayList<ObservedService>();
        var engines = new TreeMap<String, String>();
        var reasons = new ArrayList<Text>();
        var templates = new ArrayList<ServiceDescription>();
        for (ResolvedService service : services) {
            if (!service.exists()) {
                return withoutProposal(List.of(phrase("init.unknown", service.name())));
            }
            if (service.units().getFirst().id().endsWith(".service")) {
                List<String> sockets = ServiceInspector.sockets(service);
                ObservedService found = inspector.inspect(service, sockets);
                Optional<ServiceTemplate> template =
                        ServiceTemplate.of(context.home(), found.name());
                if (template.isPresent() && found.running()) {
                    templates.add(template.get().describe());
                }
                observed.add(found);
                if (found.hasNothingOpen()) {
                    ServiceInspector.containerTemplate(service)
                            .ifPresent(each -> engines.put(found.name(), each));
                }
                reasons.addAll(ServiceAdvice.ofHostName(found, OwnNode.shortName()));
                reasons.addAll(ServiceAdvice.of(observed.getLast()));
                sockets.forEach(each -> reasons.add(phrase("init.socket", each, service.name())));
                units.addAll(sockets);
            }
            units.add(service.name());
        }
        engines.forEach((name, each) -> reasons.add(phrase("init.containers", name, each)));
        var application = new ApplicationSurvey(context, observed, templates, inspector.others());
        Preparation preparation = application.run(List.copyOf(units), peer);
        Proposal directories = application.directories();
        // The preparation says that these are copied.
        List<Text> copied =
                preparation.files().stream()
                        .map(each -> phrase("init.configuration.local", each))
                        .toList();
        directories.reasons().stream().filter(each -> !copied.contains(each)).forEach(reasons::add);
        reasons.addAll(application.warnings());
        return new LearnedServices(
                List.copyOf(units),
                new Proposal(
                        engines.isEmpty() ? directories.values() : List.of(),
                        reasons,
                        directories.candidates()),
                PortProposal.of(application.described(), ipv6),
                Stream.concat(engines.values().stream(), templatesFor(observed))
                        .findFirst()
                        .orElse(null),
                !engines.isEmpty()
                        || observed.stream()
                                .anyMatch(each -> ServiceAdvice.needsOwnModule(each.name())),
                services.stream().anyMatch(each -> each.units().getFirst().isQuadlet()),
                preparation);
    }

    private static Stream<String> templatesFor(List<ObservedService> services) {
        return services.stream()
                .filter(each -> services.size() == 1 || ServiceAdvice.needsOwnModule(each.name()))
                .flatMap(each -> ServiceAdvice.template(each.name()).stream());
    }

    /** Those of these services whose failure should cause no failover. */
    public static List<String> helpers(List<String> services, boolean hasOwnServer)
            throws IOException {
        return new ServiceInspector().helpers(ModuleServices.resolve(services), hasOwnServer);
    }
}

package safekit.node.admin.health;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.HealthFacts;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.health.FactCodec;
import safekit.core.diagnostics.health.IdCorrections;
import safekit.core.diagnostics.health.NodeFacts;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.errd.ModuleServices;

/** Compares the ids that a module would need with a node that does not have it. */
public record IdComparison(DaemonContext context) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * @param users those that run the application's services
     */
    public IdCorrections with(
            String peer, List<ReplicatedDirectory> directories, List<String> users)
            throws IOException, CommandFailed {
        return compare(peer, directories, users, IdCorrections::of);
    }

    /** All differences for a configured module, including the missing accounts. */
    public IdCorrections with(String node, ModuleConfig config) throws IOException, CommandFailed {
        return compare(node, config.directories(), serviceUsers(config), IdCorrections::all);
    }

    /** The accounts that own the module's files or run its services on that node, as text. */
    public String owners(String node, String module) throws IOException, CommandFailed {
        var query = MonitoringOperations.HEALTHCHECK_FACTS.forModule(module);
        return HealthFacts.parse(context.client().run(node, query, TIMEOUT)).stream()
                .filter(each ->
                        each instanceof Fact.Account
                                || each instanceof Fact.Owner
                                || each instanceof Fact.Unit)
                .map(FactCodec::print)
                .collect(Collectors.joining("\n"));
    }

    /** What this node must change to give the ids of those {@link #owners} the same meaning. */
    public IdCorrections toMatch(String source, String owners) throws IOException, CommandFailed {
        var saved = new NodeFacts(source, HealthFacts.parse(owners));
        List<Fact> accounts =
                AccountFacts.lookUp(keys(saved, Fact.Kind.USER), keys(saved, Fact.Kind.GROUP));
        return IdCorrections.all(
                saved, new NodeFacts(context.cluster().required().ownNode(), accounts));
    }

    public static List<String> serviceUsers(ModuleConfig config) throws IOException {
        var services = new ServiceFacts(config, ModuleServices.managed(config.user()));
        return new NodeFacts("", services.units(true))
                .all(Fact.Account.class).stream()
                        .filter(account -> account.kind() == Fact.Kind.USER)
                        .map(Fact.Account::name)
                        .toList();
    }

    private IdCorrections compare(
            String peer,
            List<ReplicatedDirectory> directories,
            List<String> users,
            BiFunction<NodeFacts, NodeFacts, IdCorrections> corrections)
            throws IOException, CommandFailed {
        var facts = new ArrayList<>(AccountFacts.lookUp(users, List.of()));
        users.forEach(each -> facts.add(new Fact.Unit("", "", false, "", false, false, each)));
        for (ReplicatedDirectory each : directories) {
            facts.addAll(OwnerSample.of(each));
        }
        var own = new NodeFacts(context.cluster().required().ownNode(), facts);
        String answer =
                context.client().run(peer, HealthChecker.accountQuery(List.of(own)), TIMEOUT);
        var other = new NodeFacts(peer, HealthFacts.parse(answer));
        List<Fact.Gap> gaps = other.all(Fact.Gap.class);
        if (!gaps.isEmpty()) {
            throw new IOException(
                    peer + " cannot look up its accounts: " + gaps.getFirst().reason());
        }
        // The accounts that hold the wanted ids there may exist here too.
        List<Fact> holders =
                AccountFacts.lookUp(keys(other, Fact.Kind.USER), keys(other, Fact.Kind.GROUP));
        return corrections.apply(own.with(holders), other);
    }

    private static List<String> keys(NodeFacts node, Fact.Kind kind) {
        return HealthChecker.keys(List.of(node), kind);
    }
}

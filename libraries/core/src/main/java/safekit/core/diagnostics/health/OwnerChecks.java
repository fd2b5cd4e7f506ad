package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import safekit.core.diagnostics.health.CheckResult.Level;
import safekit.core.diagnostics.health.Fact.Account;
import safekit.core.diagnostics.health.Fact.Kind;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/**
 * Compares the ids of the users and groups that own replicated files. Files are replicated with
 * numeric ids, so each name must have the same id on both nodes.
 */
record OwnerChecks(NodeFacts reference, NodeFacts standby) {
    /** systemd allocates these ids when a service starts, and adjusts the files itself. */
    private static final long FIRST_DYNAMIC_ID = 61_184;

    private static final long LAST_DYNAMIC_ID = 65_519;

    static void compare(
            CheckedModule module, NodeFacts reference, List<NodeFacts> nodes, CheckLog log) {
        boolean comparable =
                module.replicates()
                        && module.kind().comparesNodes()
                        && nodes.size() > 1
                        && rolesAreKnown(nodes)
                        && NodeFacts.allHave(nodes, Fact.Topic.ACCOUNTS)
                        && (reference.isActive()
                                ? reference.has(Fact.Topic.OWNERS)
                                : NodeFacts.allHave(nodes, Fact.Topic.OWNERS));
        if (!comparable) {
            return;
        }
        for (NodeFacts node : nodes) {
            if (!node.node().equals(reference.node())) {
                new OwnerChecks(reference, node).reportMismatch(log);
            }
        }
        log.otherwiseOk(phrase("ok.owners"));
    }

    /** Otherwise the secondary, whose data carries foreign ids, might be taken as the reference. */
    static boolean rolesAreKnown(List<NodeFacts> nodes) {
        return nodes.stream().anyMatch(NodeFacts::isActive)
                || nodes.stream()
                        .allMatch(node -> !node.answered() || node.condition().isPresent());
    }

    /** How well the owners of a node's data match that node's accounts; higher is better. */
    static int ownershipScore(NodeFacts node) {
        int score = 0;
        for (Fact.Owner owner : node.all(Fact.Owner.class)) {
            Account user = node.account(Kind.USER, owner.id()).orElse(null);
            if (owner.kind() == Kind.USER && user != null) {
                score += isAtHome(user, owner.directory()) ? 3 : 1;
                score += node.isServiceUser(user.name()) ? 1 : 0;
            }
        }
        return score;
    }

    private static boolean isAtHome(Account user, String directory) {
        String home = user.home() + "/";
        return user.home().length() > 1
                && (home.startsWith(directory + "/") || (directory + "/").startsWith(home));
    }

    private void reportMismatch(CheckLog log) {
        IdCorrections corrections = differences();
        if (corrections.arguments().isEmpty()) {
            return;
        }
        boolean fatal = corrections.fatal();
        Problem problem =
                ProblemCode.OWNERS_DIFFER
                        .on(standby.node())
                        .with("accounts", corrections.accounts())
                        .with("effect", fatal ? phrase("owner.fatal") : phrase("owner.harmless"))
                        .fixedOnNodeBy(corrections.command());
        log.add(fatal ? Level.ERROR : Level.WARN, problem);
    }

    IdCorrections conflicts() {
        return corrections(
                relevantAccounts().stream()
                        .filter(this::differs)
                        .filter(each ->
                                counterpart(each).isPresent()
                                        || standby.account(each.kind(), each.id()).isPresent())
                        .toList());
    }

    IdCorrections differences() {
        return corrections(relevantAccounts().stream().filter(this::differs).toList());
    }

    private IdCorrections corrections(List<Account> differing) {
        return new IdCorrections(
                arguments(differing),
                CheckResult.abridge(differing.stream().map(this::describe).toList(), "; "),
                differing.stream().anyMatch(this::breaksFailover));
    }

    /** The owners of the reference's files and the users of its services, users first. */
    private List<Account> relevantAccounts() {
        return reference.all(Account.class).stream()
                .filter(each -> each.id() < FIRST_DYNAMIC_ID || each.id() > LAST_DYNAMIC_ID)
                .filter(each -> !owned(each).isEmpty() || isServiceUser(each))
                .sorted(Comparator.comparing(Account::kind).thenComparing(Account::name))
                .toList();
    }

    private List<Fact.Owner> owned(Account account) {
        // Of several names for one id, only the first counts as the owner.
        if (!reference.account(account.kind(), account.id()).equals(Optional.of(account))) {
            return List.of();
        }
        return reference.all(Fact.Owner.class).stream()
                .filter(owner -> owner.kind() == account.kind() && owner.id() == account.id())
                .toList();
    }

    private boolean isServiceUser(Account account) {
        return account.kind() == Kind.USER && reference.isServiceUser(account.name());
    }

    private Optional<Account> counterpart(Account account) {
        return standby.account(account.kind(), account.name());
    }

    private boolean differs(Account account) {
        return counterpart(account).filter(other -> other.id() == account.id()).isEmpty();
    }

    /**
     * A user with another id loses access to its files. A user that does not exist matters only if
     * the application runs as that user. A group matters only if access depends on it.
     */
    private boolean breaksFailover(Account account) {
        List<Fact.Owner> owned = owned(account);
        boolean essential = owned.stream().anyMatch(Fact.Owner::essential);
        boolean exists = counterpart(account).isPresent();
        if (account.kind() == Kind.GROUP) {
            return exists && essential;
        }
        return exists ? !owned.isEmpty() : essential || isServiceUser(account);
    }

    private Text describe(Account account) {
        boolean user = account.kind() == Kind.USER;
        Text there =
                counterpart(account)
                        .map(other -> Text.of((user ? "uid " : "gid ") + other.id()))
                        .orElse(phrase("owner.missing"));
        Object[] ids = {account.name(), account.id(), reference.node(), there, standby.node()};
        Text both = user ? phrase("owner.user", ids) : phrase("owner.group", ids);
        return standby.account(account.kind(), account.id())
                .map(other -> phrase("owner.taken", both, account.id(), other.name()))
                .orElse(both);
    }

    private List<String> arguments(List<Account> differing) {
        var arguments = new LinkedHashSet<String>();
        for (Account account : differing) {
            Account group = reference.account(Kind.GROUP, account.primaryGroup()).orElse(null);
            if (account.kind() == Kind.GROUP || counterpart(account).isPresent() || group == null) {
                arguments.add(argument(account));
            } else {
                // The user has to be created, which needs its group, home directory and shell.
                String details = String.join(":", group.name(), account.home(), account.shell());
                arguments.add(argument(account) + ":" + details);
                if (counterpart(group).isEmpty()) {
                    arguments.add(argument(group));
                }
            }
        }
        differing.forEach(account -> swapPartner(account).ifPresent(arguments::add));
        return List.copyOf(arguments);
    }

    /** If the account and another one have each other's ids, the argument for that other one. */
    private Optional<String> swapPartner(Account account) {
        Optional<Long> formerId = counterpart(account).map(Account::id);
        return standby.account(account.kind(), account.id())
                .flatMap(holder -> reference.account(holder.kind(), holder.name()))
                .filter(partner -> formerId.equals(Optional.of(partner.id())))
                .map(OwnerChecks::argument);
    }

    private static String argument(Account account) {
        String kind = account.kind().name().toLowerCase(Locale.ROOT);
        return kind + ":" + account.name() + ":" + account.id();
    }
}

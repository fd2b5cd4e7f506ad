package safekit.core.diagnostics.health;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Condition;

/** All facts of one node about one module. */
public record NodeFacts(String node, List<Fact> facts) {
    public NodeFacts {
        facts = List.copyOf(facts);
    }

    /** The facts of one type. */
    public <T extends Fact> List<T> all(Class<T> type) {
        return facts.stream().filter(type::isInstance).map(type::cast).distinct().toList();
    }

    /** These facts and further ones. */
    public NodeFacts with(List<Fact> more) {
        return new NodeFacts(node, Stream.concat(facts.stream(), more.stream()).toList());
    }

    public boolean answered() {
        return all(Fact.NoAnswer.class).isEmpty();
    }

    /** Whether the facts of this topic were collected. */
    boolean has(Fact.Topic topic) {
        return answered() && all(Fact.Gap.class).stream().noneMatch(gap -> gap.topic() == topic);
    }

    static boolean allHave(List<NodeFacts> nodes, Fact.Topic topic) {
        return nodes.stream().allMatch(node -> node.has(topic));
    }

    Optional<Condition> condition() {
        return all(Fact.State.class).stream().map(Fact.State::condition).findFirst();
    }

    /** Whether the module has settled in a state in which it runs the application. */
    boolean isActive() {
        return condition().filter(now -> now.state().state().serves() && now.isReady()).isPresent();
    }

    /** Whether the module has settled in this state. */
    boolean isReadyIn(ModuleState state) {
        return condition().filter(now -> now.state().state() == state && now.isReady()).isPresent();
    }

    Optional<Fact.Account> account(Fact.Kind kind, String name) {
        return accounts(kind).filter(account -> account.name().equals(name)).findFirst();
    }

    Optional<Fact.Account> account(Fact.Kind kind, long id) {
        return accounts(kind).filter(account -> account.id() == id).findFirst();
    }

    private Stream<Fact.Account> accounts(Fact.Kind kind) {
        return all(Fact.Account.class).stream().filter(account -> account.kind() == kind);
    }

    /** Whether one of the module's services runs as this user. */
    boolean isServiceUser(String name) {
        return all(Fact.Unit.class).stream().anyMatch(unit -> unit.user().equals(name));
    }
}

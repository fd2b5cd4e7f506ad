package safekit.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The definition of an operation. The command line, its help, completion and manual are derived
 * from it, and safeadmin's dispatcher enforces it.
 *
 * @param name the words of the command, such as {@code module install}
 * @param role the least role that may call it
 * @param resultType for a stream, the type of its items
 * @param summary one line, without a full stop
 * @param description further sentences for the help; may be empty
 */
public record Operation<R extends Result>(
        String name,
        Kind kind,
        Role role,
        Class<R> resultType,
        Group group,
        List<Parameter<?>> parameters,
        Set<Trait> traits,
        String summary,
        String description,
        List<Example> examples) {

    /** How an operation runs. */
    public enum Kind {
        /** Reads something and returns it. */
        QUERY,
        /** Emits items until its caller leaves. */
        STREAM,
        /** Changes something, as a job that outlives its connection and is audited. */
        ACTION
    }

    /** The task under which the help and the manual list an operation. */
    public enum Group {
        MONITORING("Monitoring and diagnosis"),
        NOTIFICATION("Notifications"),
        CONTROL("Starting, stopping and switching over"),
        MAINTENANCE("Maintenance and upgrades"),
        MODULES("Installing and configuring modules"),
        CLUSTER("Configuring the cluster"),
        REPLICATION("Replicated data"),
        FARM("Virtual IP addresses and load balancing"),
        WEB("Web service, users and API keys"),
        SCRIPTING("For scripts and checkers");

        private final String title;

        Group(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }

        /** The group's name in {@code safekit help GROUP}, and its tag in the REST API. */
        public String keyword() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A deviation from the usual treatment of an operation. */
    public enum Trait {
        /** One of the ten commands that the help lists first. */
        EVERYDAY,
        /** A command that only SafeKit's own scripts type. Web callers cannot use it. */
        PLUMBING,
        /** A request between daemons. It is no command, no job, and closed to web callers. */
        PEER,
        /** Runs in the {@code safekit} command or its launcher, so safeadmin needs no handler. */
        CLIENT_SIDE,
        /** Refused with {@code -H}. */
        THIS_NODE_ONLY,
        /** Not forwarded: the handler reads {@link Common#NODES} and coordinates those nodes. */
        COORDINATES_NODES,
        /** The request carries the caller's environment, for variables in configuration files. */
        USES_ENVIRONMENT,
        /** The command line needs at least one of the options. */
        NEEDS_AN_OPTION,
        /** Without {@code -m} it covers all modules, even in a script that has SAFEMODULE set. */
        IGNORES_SAFEMODULE,
        /** An action that ends at once and is called too often to keep a job for each call. */
        IMMEDIATE,
        /** An action that is not written to the command log. */
        UNAUDITED,
        /** Refused with several nodes in {@code -H}, which would refuse each other's delivery. */
        CHANGES_BOTH_NODES,
        /** Its clients stay connected, so they do not count towards the limit of connections. */
        STAYS_CONNECTED,
        /** A node that is in no cluster yet runs it for whoever knows its invitation code. */
        OPEN_TO_INVITER
    }

    /**
     * An example for the help.
     *
     * @param command the whole command line, beginning with {@code safekit}
     */
    public record Example(String command, String explanation) {}

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether calls are written to the command log. */
    public boolean isAudited() {
        return kind == Kind.ACTION && !is(Trait.UNAUDITED);
    }

    /** Whether a call can ask for {@link Common#DRY_RUN}. */
    public boolean hasDryRun() {
        return parameters.contains(Common.DRY_RUN) || parameters.contains(Common.DRY_RUN_OPTION);
    }

    public boolean isOpenToNetworkClients() {
        return !is(Trait.PEER) && !is(Trait.PLUMBING) && !is(Trait.CLIENT_SIDE);
    }

    /** Whether a call gets a job. */
    public boolean isJob() {
        return kind == Kind.ACTION && !is(Trait.IMMEDIATE) && !is(Trait.PEER);
    }

    /** Arguments without any value yet, for calling this operation from code. */
    public Arguments<R> arguments() {
        return new Arguments<>(this, Map.of());
    }

    public Arguments<R> forModule(String module) {
        return arguments().with(Common.MODULE, module);
    }

    /** The operations of one catalog class, in the order of their definition. */
    public static final class Subject {
        private final Group group;
        private final List<Operation<?>> operations = new ArrayList<>();

        /**
         * @param group the default group of the operations
         */
        public Subject(Group group) {
            this.group = group;
        }

        public <R extends Result> Builder<R> query(String name, Role role, Class<R> result) {
            return new Builder<>(this, name, Kind.QUERY, role, result);
        }

        public <R extends Result> Builder<R> stream(String name, Role role, Class<R> item) {
            return new Builder<>(this, name, Kind.STREAM, role, item);
        }

        public <R extends Result> Builder<R> action(String name, Role role, Class<R> result) {
            return new Builder<>(this, name, Kind.ACTION, role, result);
        }

        public Builder<Done> action(String name, Role role) {
            return action(name, role, Done.class);
        }

        /** An Admin's change of settings that this node itself passes on to all others. */
        public Builder<Changed> sharedChange(String name) {
            return action(name, Role.ADMIN, Changed.class)
                    .is(Trait.IMMEDIATE, Trait.THIS_NODE_ONLY);
        }

        public <R extends Result> Builder<R> peerQuery(String name, Role role, Class<R> result) {
            return query(name, role, result).is(Trait.PEER);
        }

        /** A request between daemons that needs the role Admin and is not in the command log. */
        public <R extends Result> Builder<R> unauditedPeerAction(String name, Class<R> result) {
            return action(name, Role.ADMIN, result).is(Trait.PEER, Trait.UNAUDITED);
        }

        public Builder<Done> unauditedPeerAction(String name) {
            return unauditedPeerAction(name, Done.class);
        }

        public List<Operation<?>> operations() {
            return Collections.unmodifiableList(operations);
        }
    }

    /** Collects the parts of a definition. */
    public static final class Builder<R extends Result> {
        private final Subject subject;
        private final String name;
        private final Kind kind;
        private final Role role;
        private final Class<R> resultType;
        private final List<Parameter<?>> parameters = new ArrayList<>();
        private final Set<Trait> traits = new HashSet<>();
        private final List<Example> examples = new ArrayList<>();
        private Group group;
        private String summary = "";
        private String description = "";

        private Builder(Subject subject, String name, Kind kind, Role role, Class<R> resultType) {
            this.subject = subject;
            this.name = name;
            this.kind = kind;
            this.role = role;
            this.resultType = resultType;
            group = subject.group;
        }

        public Builder<R> summary(String text) {
            summary = text;
            return this;
        }

        public Builder<R> description(String text) {
            description = text;
            return this;
        }

        public Builder<R> example(String command, String explanation) {
            examples.add(new Example(command, explanation));
            return this;
        }

        /** Adds parameters. A positional word goes to the first free one that accepts it. */
        public Builder<R> with(Parameter<?>... more) {
            Collections.addAll(parameters, more);
            return this;
        }

        /** Adds the options {@code -i} and {@code -u}, which name the author in the log. */
        public Builder<R> withAuthor() {
            return with(Common.IDENTITY, Common.USER);
        }

        /** Adds the required option {@code -m}, the author's options, and then these parameters. */
        public Builder<R> withModuleAndAuthor(Parameter<?>... more) {
            return with(Common.MODULE).withAuthor().with(more);
        }

        public Builder<R> in(Group other) {
            group = other;
            return this;
        }

        public Builder<R> is(Trait... more) {
            Collections.addAll(traits, more);
            return this;
        }

        /** Completes the definition and adds it to the catalog. */
        public Operation<R> add() {
            var operation =
                    new Operation<>(
                            name,
                            kind,
                            role,
                            resultType,
                            group,
                            List.copyOf(parameters),
                            Set.copyOf(traits),
                            summary,
                            description,
                            List.copyOf(examples));
            subject.operations.add(operation);
            return operation;
        }
    }
}

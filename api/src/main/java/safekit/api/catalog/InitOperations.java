package safekit.api.catalog;

import static safekit.api.Common.OPTIONAL_MODULE;

import java.util.List;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;

/** The operations that create a module from a template. */
public final class InitOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> TEMPLATE =
            Parameter.path("file").asWord("AM.safe").withDefault("mirror.safe");
    public static final Parameter<String> NODE =
            Parameter.text("node").asOption("--node", "address");
    public static final Parameter<String> CODE = Parameter.text("code").asOption("--code", "code");
    public static final Parameter<String> PEER =
            Parameter.text("peer").asOption("--peer", "node").suggesting(Suggestions.NODES);
    public static final Parameter<String> IP = Parameter.text("ip").asOption("--ip", "address");
    public static final Parameter<List<String>> DIRECTORIES =
            Parameter.list("directory").asOption("--directory", "directory...");
    public static final Parameter<String> SERVICES =
            Parameter.text("services").asOption("--services", "service,service");
    public static final Parameter<String> SOURCE =
            Parameter.text("source").asOption("--source", "node").suggesting(Suggestions.NODES);
    public static final Parameter<Boolean> YES = Parameter.flag("yes").asOption("--yes");

    public static final Operation<Done> INIT =
            SUBJECT.action("init", Role.ADMIN)
                    .summary("create a module on all its nodes, and a cluster if there is none")
                    .with(
                            OPTIONAL_MODULE,
                            TEMPLATE,
                            NODE,
                            CODE,
                            PEER,
                            IP,
                            DIRECTORIES,
                            SERVICES,
                            SOURCE,
                            YES)
                    .is(Trait.EVERYDAY, Trait.THIS_NODE_ONLY, Trait.USES_ENVIRONMENT)
                    .add();

    private InitOperations() {}
}

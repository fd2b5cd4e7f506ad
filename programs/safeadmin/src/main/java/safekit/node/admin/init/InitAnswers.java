package safekit.node.admin.init;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Done;
import safekit.api.Parameter;
import safekit.api.Problem.Code;
import safekit.api.catalog.InitOperations;
import safekit.api.init.InitVerdict;
import safekit.api.init.Question;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.init.PortProposal;
import safekit.core.config.init.Proposal;
import safekit.core.config.init.TemplateParameter;
import safekit.core.config.init.TypedAnswers;
import safekit.core.config.init.TypedAnswers.VirtualIp;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.Rfs;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.link.InvitedNode;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.OwnNode;

/**
 * The answers that {@code init} has got so far. Each is checked on all nodes of the new module,
 * also on a server that only waits to join the cluster.
 *
 * @param given the answers as they were typed, by the names of their options
 * @param interactive whether a person chooses the directories, on a terminal or in the console
 * @param offline the nodes from which no heartbeats arrive
 */
public record InitAnswers(
        NodeClient client,
        String user,
        Map<String, String> given,
        TemplateQuestions template,
        boolean interactive,
        Set<String> offline) {
    /** The questions that determine on which nodes the later answers are checked. */
    static final Set<String> SELECT_NODES = Set.of("node", "code", "peer");

    /** An optional question. Without an answer, the template's mode stays. */
    static final String COMMIT = "commit";

    static final String IMAGE = "image";
    static final String PREPARE = "prepare";

    private static final List<String> OPTIONAL =
            List.of(
                    ProtectionQuestions.ARBITER,
                    ProtectionQuestions.WITNESS,
                    COMMIT,
                    IMAGE,
                    PREPARE,
                    MonitoringQuestions.PORTS,
                    MonitoringQuestions.URL,
                    MonitoringQuestions.DRILL);

    /** An answer does not fit. It need not be the one that was being checked. */
    static final class Wrong extends Exception {
        private static final long serialVersionUID = 1;

        private final String key;

        Wrong(String key, String why) {
            super(why);
            this.key = key;
        }

        /** The question to ask again. */
        String key() {
            return key;
        }

        String why() {
            return String.valueOf(getMessage());
        }
    }

    ClusterCommands clusters() {
        return client.clusters();
    }

    String text(String key) {
        boolean isIp = key.equals("ip"); // An import proposes the address of its source.
        return given.getOrDefault(
                key, isIp ? template.values().defaultValue(TemplateParameter.VIRTUAL_IP) : "");
    }

    String xml() {
        return template.source().userconfig();
    }

    boolean mirror() {
        return xml().contains("mode=\"mirror\"");
    }

    /** The questions for this template and this cluster, in the order in which they are asked. */
    public List<Question> questions() throws CommandFailed {
        var questions = new ArrayList<Question>();
        if (needsCluster()) {
            questions.add(
                    Question.required(
                            "node",
                            "Address of the other server, on which you have run safekit cluster invite",
                            ""));
            questions.add(Question.required("code", "The code that it shows", ""));
        }
        questions.add(Question.required("module", "Name of the new module", "app"));
        if (mirror()
                && clusters().current() != null
                && clusters().required().config().nodes().size() > 2) {
            questions.add(
                    Question.choice("peer", "The other node of the mirror", "", otherNodes()));
            questions.add(new ProtectionQuestions(this).arbiterQuestion());
        }
        questions.addAll(template.questions());
        if (interactive && template.isGeneric()) {
            // The directories follow from the services. Piped answers keep their released order.
            List<String> keys = questions.stream().map(Question::key).toList();
            Collections.swap(questions, keys.indexOf("directory"), keys.indexOf("services"));
        }
        Preparation possible = template.learned().preparation();
        if (!possible.services().isEmpty() && (interactive || prepares())) {
            questions.add(
                    Question.of(
                            PREPARE,
                            "Prepare the services and the other node like this?",
                            "yes",
                            List.of(),
                            TemplateParameter.Use.REQUIRED,
                            template.render(possible.plan())));
        }
        Rfs.Commit commit = FilledTemplate.commit(xml());
        if (commit != null && !template.isDeclared() && !preparation().setsCommitMode()) {
            String text =
                    "Wait for the secondary at each write, or only at each sync (for databases)";
            questions.add(Question.required(COMMIT, text, commit.word()));
        }
        questions.addAll(new MonitoringQuestions(this).questions());
        new ProtectionQuestions(this).witnessQuestion().ifPresent(questions::add);
        return questions;
    }

    /** The required questions that have no answer yet. */
    List<Question> unanswered() throws CommandFailed {
        return unansweredWithOptional().stream()
                .filter(each -> !OPTIONAL.contains(each.key()) && !template.hasDefault(each))
                .toList();
    }

    /** A script that pipes its answers in expects only the required questions and the directory. */
    List<Question> unansweredByScript() throws CommandFailed {
        List<Question> required = unanswered();
        return unansweredWithOptional().stream()
                .filter(each -> required.contains(each) || each.key().equals("directory"))
                .toList();
    }

    List<Question> unansweredWithOptional() throws CommandFailed {
        return questions().stream()
                .filter(each -> !given.containsKey(each.key()))
                .filter(each -> each.use() != TemplateParameter.Use.ADVANCED)
                .filter(each -> !each.key().equals(ProtectionQuestions.WITNESS))
                .toList();
    }

    /** The keys of the answers that have to be checked. */
    List<String> keys() throws CommandFailed {
        var keys = new ArrayList<>(questions().stream().map(Question::key).toList());
        keys.removeAll(OPTIONAL);
        for (String key : given.keySet()) {
            if (key.startsWith(TemplateParameter.PREFIX) && !keys.contains(key)) {
                keys.add(key);
            }
        }
        OPTIONAL.stream().filter(given::containsKey).forEach(keys::add);
        keys.removeAll(List.of(ProtectionQuestions.ARBITER, ProtectionQuestions.WITNESS));
        keys.addAll(new ProtectionQuestions(this).keys());
        if (mirror() && given.containsKey("source")) {
            keys.add("source");
        }
        return keys;
    }

    /** Checks all answers that are given. */
    public InitVerdict verify() throws CommandFailed {
        return new InitVerdict(
                errors(given::containsKey),
                unanswered().stream().map(Question::key).toList(),
                List.of());
    }

    /** Checks some answers, as far as the nodes for that are known. Returns the wrong ones. */
    Map<String, String> errors(Predicate<String> isChecked) throws CommandFailed {
        var errors = new LinkedHashMap<String, String>();
        for (String key : keys()) {
            boolean isPremature =
                    key.equals(ProtectionQuestions.WITNESS)
                            && !new ProtectionQuestions(this).isTestable(errors);
            if (isChecked.test(key) && !isPremature) {
                try {
                    check(key);
                } catch (Wrong wrong) {
                    errors.putIfAbsent(wrong.key(), wrong.why());
                }
            }
            if (SELECT_NODES.contains(key)
                    && (!isChecked.test(key)
                            || SELECT_NODES.stream().anyMatch(errors::containsKey))) {
                break;
            }
        }
        return errors;
    }

    /** Whether the module is a mirror with replicated directories. */
    boolean replicates() {
        return mirror() && FilledTemplate.commit(xml()) != null;
    }

    /** Whether {@code init} has to make a cluster first. */
    boolean needsCluster() {
        return clusters().current() == null && !clusters().isEdited();
    }

    List<String> directories() {
        return TypedAnswers.directories(template.values().value(TemplateParameter.DIRECTORY));
    }

    /** The nodes that may store unencrypted copies. */
    List<String> unencrypted() {
        return Stream.of(text(InitOperations.UNENCRYPTED.key()).split("[,\\s]+", -1))
                .filter(each -> !each.isEmpty())
                .toList();
    }

    /** A script that names its directories gets nothing that it did not ask for. */
    boolean prepares() {
        return given.containsKey(PREPARE)
                ? TypedAnswers.isYes(text(PREPARE))
                : interactive || !given.containsKey("directory");
    }

    Preparation preparation() {
        return prepares() ? template.learned().preparation() : Preparation.NONE;
    }

    /** Without the checks of their templates, the services need those of their ports. */
    Proposal portProposal() {
        return prepares()
                ? template.learned().ports()
                : PortProposal.of(
                        template.learned().preparation().services(), text("ip").contains(":"));
    }

    String services() {
        var learned = new ArrayList<>(template.learned().units());
        learned.addAll(preparation().timers());
        return String.join(
                ", ",
                learned.isEmpty()
                        ? TypedAnswers.services(template.values().value(TemplateParameter.SERVICES))
                        : learned);
    }

    /** The template's userconfig.xml with the answers. */
    String filled() throws CommandFailed {
        String xml = xml();
        String text = FilledTemplate.with(xml, "SERVICES", services());
        if (FilledTemplate.has(xml, "VIRTUAL_IP")) {
            VirtualIp vip = virtualIp();
            text = FilledTemplate.with(text, "VIRTUAL_IP", vip.address());
            if (vip.interfaceName() != null) {
                text = FilledTemplate.withInterface(text, vip.interfaceName());
            }
        }
        if (FilledTemplate.has(xml, "DIRECTORY")) {
            text = FilledTemplate.withDirectories(text, directories());
        }
        if (given.containsKey(IMAGE)) {
            text = FilledTemplate.withImages(text, imageBytes());
        }
        if (given.containsKey(COMMIT)) {
            text = FilledTemplate.withCommit(text, commit());
        }
        text = template.values().fill(text);
        text = preparation().addTo(text, !given.containsKey(COMMIT));
        return new MonitoringQuestions(this).fill(text);
    }

    /** Fails if the module has images, and one of the nodes known so far cannot mount them. */
    void requireImageSupport() throws IOException, CommandFailed, Wrong {
        ModuleConfig config = ModuleReader.read("", xml(), Map.of()).value();
        if (!given.containsKey(IMAGE) && (config == null || config.images().isEmpty())) {
            return;
        }
        LocalChecks.checkImages();
        if (!needsCluster() || (given.containsKey("node") && given.containsKey("code"))) {
            checkOnAllNodes(InitOperations.IMAGE, "any");
        }
    }

    Rfs.Commit commit() throws CommandFailed {
        if (FilledTemplate.commit(xml()) == null) {
            throw CommandFailed.invalid("this template replicates no directory: omit --commit");
        }
        Rfs.Commit commit = TypedAnswers.commit(text(COMMIT));
        if (commit == null) {
            throw CommandFailed.invalid(
                    "the commit mode is write or sync, not '%s'".formatted(text(COMMIT)));
        }
        return commit;
    }

    /**
     * The IP address that an answer stands for. A host name is resolved here, once, because the
     * other node may resolve it differently.
     */
    IpAddress address(String key) throws CommandFailed {
        return resolve(text(key));
    }

    /** The answer {@code ip}, with a host name resolved as in {@link #address}. */
    VirtualIp virtualIp() throws CommandFailed {
        VirtualIp typed = VirtualIp.parse(text("ip"));
        return new VirtualIp(resolve(typed.address()).toString(), typed.interfaceName());
    }

    /** Whether the source of an import has the virtual IP address until its cutover. */
    boolean adoptsAddress() throws CommandFailed {
        return !text("ip").isEmpty() && template.values().adopts(virtualAddress());
    }

    IpAddress virtualAddress() throws CommandFailed {
        return resolve(VirtualIp.parse(text("ip")).address());
    }

    private static IpAddress resolve(String answer) throws CommandFailed {
        HostAddress typed = TypedAnswers.address(answer);
        if (typed == null) {
            throw CommandFailed.invalid(
                    "'%s' is neither an IP address nor a host name".formatted(answer));
        }
        IpAddress address = OwnNode.resolve(typed);
        if (address == null) {
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    "the host name '%s' is unknown: give the IP address".formatted(typed.host()));
        }
        return address;
    }

    /** The nodes of the new module. */
    List<String> nodes(Cluster cluster) throws CommandFailed {
        List<String> all = cluster.config().nodes();
        if (!mirror() || all.size() <= 2) {
            return all;
        }
        List<String> peer =
                given.containsKey("peer")
                        ? NodeNames.parse(text("peer"), cluster.config())
                        : List.of();
        return all.stream()
                .filter(node -> node.equals(cluster.ownNode()) || peer.contains(node))
                .toList();
    }

    long imageBytes() throws CommandFailed {
        if (FilledTemplate.commit(xml()) == null) {
            throw CommandFailed.invalid("this template replicates no directory: omit --image");
        }
        long bytes = Image.bytes(text(IMAGE));
        if (bytes == 0) {
            throw CommandFailed.invalid(
                    "--image needs %s, not '%s'".formatted(Image.SIZES, text(IMAGE)));
        }
        return bytes;
    }

    /** The node that the answer {@code source} names. */
    String source(List<String> nodes) throws CommandFailed {
        String typed = text("source").strip();
        if (nodes.contains(typed)) {
            return typed;
        }
        for (String node : nodes) {
            if (node.equalsIgnoreCase(typed)) {
                return node;
            }
        }
        throw CommandFailed.invalid(
                "the source is %s, not '%s'".formatted(String.join(" or ", nodes), typed));
    }

    /** Checks one answer. Nothing is changed on any node. */
    void check(String key) throws Wrong {
        try {
            switch (key) {
                case "node" -> checkServer();
                case "code" -> invited().close();
                case "peer" -> checkPeer();
                case ProtectionQuestions.ARBITER -> new ProtectionQuestions(this).checkArbiter();
                case ProtectionQuestions.WITNESS -> new ProtectionQuestions(this).checkWitness();
                case "module" -> checkOnAllNodes(InitOperations.MODULE, text(key));
                case "ip" -> checkOnAllNodes(InitOperations.IP, virtualIp().print());
                case "services" -> checkServices();
                case PREPARE -> checkPrepare();
                case "directory" -> checkDirectories();
                case COMMIT -> commit();
                case MonitoringQuestions.PORTS -> new MonitoringQuestions(this).ports();
                case MonitoringQuestions.URL -> new MonitoringQuestions(this).httpChecker();
                case MonitoringQuestions.DRILL -> new MonitoringQuestions(this).wantsDrill();
                case IMAGE -> imageBytes();
                case "source" -> checkSource();
                case "password" -> template.check(TemplateParameter.PASSWORD);
                default -> template.check(key.substring(TemplateParameter.PREFIX.length()));
            }
        } catch (CommandFailed wrong) {
            throw new Wrong(key, wrong.sentence());
        } catch (IOException failed) {
            throw new Wrong(key, "it cannot be checked: " + failed.getMessage());
        }
    }

    private void checkServices() throws IOException, CommandFailed, Wrong {
        client.local(user)
                .call(
                        request(
                                InitOperations.CHECK_HERE
                                        .arguments()
                                        .with(InitOperations.SERVICES, services())));
        checkOnAllNodes(
                InitOperations.SERVICES,
                TypedAnswers.services(services()).stream()
                        .filter(each -> !preparation().suppliesUnit(each))
                        .collect(Collectors.joining(", ")));
    }

    private void checkPrepare() throws CommandFailed {
        if (!prepares() && !TypedAnswers.isNo(text(PREPARE))) {
            throw CommandFailed.invalid(
                    "--prepare takes yes or no, not '%s'".formatted(text(PREPARE)));
        }
        if (prepares() && preparation().services().isEmpty()) {
            throw CommandFailed.invalid("--prepare needs mirror.safe and running services")
                    .because(
                            String.join(
                                    " ",
                                    template.render(template.learned().directories().reasons())));
        }
    }

    private void checkServer() throws IOException, CommandFailed {
        IpAddress address = address("node");
        InetAddress host = InetAddress.getByName(address.toString());
        if (host.isLoopbackAddress()
                || host.isAnyLocalAddress()
                || OwnNode.localAddresses().stream()
                        .anyMatch(own -> own.address().equals(address))) {
            throw CommandFailed.invalid(
                    "%s is this server: give the address of the other one".formatted(address));
        }
        InvitedNode.probe(host, address.toString());
    }

    /** Connects to the server that waits to join. */
    InvitedNode invited() throws IOException, Wrong {
        try {
            return InvitedNode.connect(address("node").toString(), text("code"));
        } catch (CommandFailed refused) {
            check("node");
            throw new Wrong("code", refused.sentence());
        }
    }

    private void checkPeer() throws CommandFailed {
        Cluster cluster = clusters().required();
        if (nodes(cluster).size() != 2) {
            throw CommandFailed.invalid(
                    "a mirror has one other node: " + String.join(" or ", otherNodes()));
        }
    }

    private List<String> otherNodes() throws CommandFailed {
        var others = new ArrayList<>(clusters().required().config().nodes());
        others.remove(clusters().required().ownNode());
        return others;
    }

    private void checkSource() throws IOException, CommandFailed, Wrong {
        String own = needsCluster() ? OwnNode.shortName() : clusters().required().ownNode();
        if (template.imports() && !text("source").strip().equalsIgnoreCase(own)) {
            throw CommandFailed.invalid(
                    "this template imports its data on the node where init runs: omit --source");
        }
        if (needsCluster()) {
            try (InvitedNode other = invited()) {
                String _ = source(List.of(own, other.hostName()));
            }
        } else {
            String _ = source(nodes(clusters().required()));
        }
    }

    private void checkDirectories() throws IOException, CommandFailed, Wrong {
        List<String> directories = directories();
        if (directories.isEmpty()) {
            throw CommandFailed.invalid("give at least one directory, such as /var/lib/postgresql");
        }
        for (String directory : directories) {
            checkOnAllNodes(InitOperations.DIRECTORY, directory);
            for (String other : directories) {
                if (other.startsWith(directory + "/")) {
                    throw CommandFailed.invalid(
                            "%s is inside %s: leave it out".formatted(other, directory));
                }
            }
        }
    }

    private void checkOnAllNodes(Parameter<String> parameter, String value)
            throws IOException, CommandFailed, Wrong {
        Arguments<Done> check =
                InitOperations.CHECK_HERE
                        .arguments()
                        .with(parameter, value)
                        .with(
                                InitOperations.ADOPTED,
                                parameter.equals(InitOperations.IP) && adoptsAddress());
        Request local = request(check.with(InitOperations.MAY_BE_MISSING, template.isDeclared()));
        client.local(user).call(local);
        Request elsewhere = request(check.with(InitOperations.MAY_BE_MISSING, true));
        if (needsCluster()) {
            checkOnInvited(elsewhere);
            return;
        }
        Cluster cluster = clusters().required();
        var sessions = client.sessions(cluster, user);
        for (String node : nodes(cluster)) {
            if (!sessions.isHere(node)) {
                try (NodeSession session = sessions.open(node)) {
                    callOn(node, session, elsewhere);
                }
            }
        }
    }

    private void checkOnInvited(Request request) throws IOException, CommandFailed, Wrong {
        try (InvitedNode other = invited()) {
            callOn(text("node"), other, request);
        }
    }

    Request request(Arguments<?> arguments) {
        return new Request(user, "/", Map.of(), arguments.words());
    }

    /** Runs a request whose failure names the node. */
    static void callOn(String node, NodeSession session, Request request)
            throws IOException, CommandFailed {
        try {
            String _ = session.call(request);
        } catch (CommandFailed failed) {
            throw new CommandFailed(Code.FAILED, node + ": " + failed.sentence());
        }
    }
}

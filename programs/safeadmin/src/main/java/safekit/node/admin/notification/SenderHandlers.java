package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.NotificationOperations;
import safekit.api.notification.NotificationStatus;
import safekit.api.notification.NotificationStatus.Sender;
import safekit.api.notification.TargetInfo;
import safekit.api.notification.TestReport;
import safekit.api.notification.TestReport.Attempt;
import safekit.core.diagnostics.notification.InvalidTarget;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.diagnostics.notification.Target;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;

/** Reports and tests the deliveries, and implements the tools of SafeKit 8. */
record SenderHandlers(Home home, SenderService service, NodeClient client) {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(20);

    void register(Handlers handlers) {
        handlers.add(NotificationOperations.STATUS, _ -> status());
        handlers.add(NotificationOperations.NODE_STATUS, _ -> service.status());
        handlers.add(NotificationOperations.TEST, this::test);
        handlers.add(NotificationOperations.NODE_TEST, this::testHere);
        handlers.addAction(NotificationOperations.TEST_FILE, this::testFile);
        handlers.addAction(NotificationOperations.CREDENTIALS, this::credentials);
    }

    /** A target that is the same on several nodes is listed once. */
    private NotificationStatus status() throws IOException {
        List<NotificationStatus> all = statuses();
        var senders = new ArrayList<NotificationStatus.Sender>();
        var health = new LinkedHashMap<TargetInfo, List<TargetInfo.Health>>();
        for (NotificationStatus node : all) {
            senders.addAll(node.nodes());
            for (TargetInfo each : node.targets()) {
                health.computeIfAbsent(each.withHealth(List.of()), _ -> new ArrayList<>())
                        .addAll(each.health());
            }
        }
        var targets = new ArrayList<TargetInfo>();
        health.forEach((target, ofNodes) -> targets.add(target.withHealth(ofNodes)));
        return new NotificationStatus(all.getFirst().enabled(), senders, targets);
    }

    /** Has each node apply the shared settings, and returns their reports, this node's first. */
    List<NotificationStatus> statuses() throws IOException {
        Supplier<List<NotificationStatus>> others =
                client.askAll(
                        otherNodes(),
                        NotificationOperations.NODE_STATUS.arguments(),
                        STATUS_TIMEOUT,
                        SenderHandlers::unknown);
        return Stream.concat(Stream.of(service.status()), others.get().stream()).toList();
    }

    private List<String> otherNodes() {
        Cluster cluster = client.clusters().current();
        return cluster == null
                ? List.of()
                : cluster.config().nodes().stream()
                        .filter(node -> !node.equals(cluster.ownNode()))
                        .toList();
    }

    private static NotificationStatus unknown(String node, Exception failure) {
        String why = String.valueOf(failure.getMessage());
        var sender = new Sender(node, NotificationStatus.State.UNKNOWN, why);
        return new NotificationStatus(false, List.of(sender), List.of());
    }

    private TestReport test(Call call) throws IOException, CommandFailed {
        String name = call.text(NotificationOperations.ANY_NAME);
        var question = NotificationOperations.NODE_TEST.arguments();
        Supplier<List<TestReport.OfNode>> others =
                client.askAll(
                        otherNodes(),
                        question.with(NotificationOperations.ANY_NAME, name),
                        Tools.TIMEOUT.plusSeconds(10),
                        (node, e) ->
                                new TestReport.OfNode(
                                        List.of(new Attempt(node, "", "" + e.getMessage()))));
        var attempts = new ArrayList<>(testHere(call).attempts());
        others.get().forEach(each -> attempts.addAll(each.attempts()));
        if (attempts.stream().allMatch(each -> each.target().isEmpty())) {
            throw name.isEmpty()
                    ? new CommandFailed(Code.NOT_FOUND, "there is no notification target")
                            .advise("%s shows how to add one", "safekit help notification")
                    : TargetHandlers.notFound(name);
        }
        if (service.active() == null) {
            call.warn("Notifications are disabled. To enable them: safekit notification enable");
        }
        return new TestReport(attempts);
    }

    private TestReport.OfNode testHere(Call call) throws IOException {
        String name = call.text(NotificationOperations.ANY_NAME);
        Spool.Settings settings = service.apply();
        List<String> names =
                settings.subscriptions().stream()
                        .map(each -> each.target().name())
                        .filter(each -> name.isEmpty() || each.equals(name))
                        .toList();
        var attempts = new ArrayList<Attempt>();
        if (!names.isEmpty()) {
            for (Spool.TestResult each : new Tools(home).test(names)) {
                attempts.add(
                        new Attempt(
                                settings.node(),
                                each.target(),
                                SenderReports.printable(each.error())));
            }
        }
        return new TestReport.OfNode(attempts);
    }

    /** Prints the texts of SafeKit 8. */
    private void testFile(Call call) throws IOException, CommandFailed {
        Target.Mail mail = readFile(call);
        if (call.get(NotificationOperations.FILE_TEST).equals("configuration")) {
            call.step("The configuration file is valid.");
            return;
        }
        call.step(
                "Sending email from %s to %s with %s on server %s..."
                        .formatted(
                                mail.sender(),
                                String.join(", ", mail.recipients()),
                                mail.user().isEmpty()
                                        ? "no SMTP authentication"
                                        : "SMTP account " + mail.user(),
                                mail.host()));
        Spool.Settings _ = service.apply();
        String error = new Tools(home).test(List.of(Target.OF_FILE)).getFirst().error();
        if (error != null) {
            throw new CommandFailed(Code.FAILED, "the mail was not sent").because(error);
        }
        call.step("Email sending successful, check your mailbox(es).");
    }

    private Target.Mail readFile(Call call) throws IOException, CommandFailed {
        var local = new LocalTargets(home);
        CommandFailed failure;
        try {
            Target target = local.ofFile(warning -> call.warn("Warning: " + warning));
            if (target != null && target.mail() != null) {
                return target.mail();
            }
            failure =
                    new CommandFailed(Code.NOT_FOUND, local.file() + " does not exist")
                            .advise(
                                    "create it with %s, and edit it",
                                    "cp -n %1$s.default %1$s".formatted(local.file()));
        } catch (InvalidTarget e) {
            failure = new CommandFailed(Code.INVALID_CONFIGURATION, String.valueOf(e.getMessage()));
        }
        call.scriptOutput(
                "Failed to read or parse the configuration file.\n"
                        .getBytes(StandardCharsets.UTF_8));
        throw failure;
    }

    private void credentials(Call call) throws IOException {
        String user = call.text(NotificationOperations.LOGIN);
        String password = call.text(NotificationOperations.PASSWORD);
        if (user.isEmpty()) {
            call.warnIgnored("without --login", NotificationOperations.PASSWORD);
        }
        String encrypted = user.isEmpty() ? "" : new Tools(home).encrypt(password);
        new LocalTargets(home).setLogin(new LocalTargets.Login(user, encrypted));
        Spool.Settings _ = service.apply();
        call.step(
                "On this node, %s now uses %s."
                        .formatted(
                                Target.OF_FILE,
                                user.isEmpty()
                                        ? "no SMTP authentication"
                                        : "the SMTP account " + user));
    }
}

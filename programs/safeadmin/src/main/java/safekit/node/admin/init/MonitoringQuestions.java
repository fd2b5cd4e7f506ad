package safekit.node.admin.init;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.init.Question;
import safekit.core.config.init.Proposal;
import safekit.core.config.init.TcpPort;
import safekit.core.config.init.TemplateParameter;
import safekit.core.config.init.TemplateParameter.Use;
import safekit.core.config.init.TypedAnswers;
import safekit.core.config.init.UrlCheck;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.checker.HttpTarget;
import safekit.core.config.module.checker.HttpUrl;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.IsolatedDrillRefusals;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.probe.HttpProbe;
import safekit.node.probe.Probe;

/** The optional questions for the ports and the URL to check, and for the daily isolated drill. */
record MonitoringQuestions(InitAnswers answers) {
    static final String PORTS = "ports";
    static final String URL = "url";
    static final String DRILL = "drill";

    /** The parameter that names another machine as the source of an import. */
    private static final String FROM = "FROM";

    private static final String DAILY_DRILL = "<drill schedule=\"03:30\"/>";

    List<Question> questions() {
        var questions = new ArrayList<Question>();
        TemplateQuestions template = answers.template();
        boolean inspected = !template.learned().units().isEmpty();
        if (inspected || (template.isGeneric() && answers.interactive())) {
            Proposal ports = answers.portProposal();
            questions.add(
                    Question.of(
                            PORTS,
                            "TCP ports to check",
                            ports.answer(),
                            List.of(),
                            Use.OPTIONAL,
                            template.render(ports.reasons())));
        }
        if (answers.interactive() && (template.isGeneric() || template.imports())) {
            questions.add(
                    Question.of(
                            URL,
                            "URL of a page to check",
                            "",
                            List.of(),
                            inspected || template.imports() ? Use.OPTIONAL : Use.ADVANCED,
                            List.of()));
        }
        if (canAddDrill() && !template.learned().hasQuadlet()) {
            String text =
                    "Test-start the application on the secondary every night, without an outage?";
            questions.add(
                    Question.of(DRILL, text, "yes", List.of(), Use.REQUIRED, drillWarnings()));
        }
        return questions;
    }

    List<String> drillWarnings() {
        return Requirements.hasNspawn()
                ? List.of()
                : List.of(answers.template().language().render(Text.phrase("init.drill.package")));
    }

    private boolean canAddDrill() {
        String xml =
                answers.template()
                        .values()
                        .fill(FilledTemplate.with(answers.xml(), "SERVICES", answers.services()));
        ModuleConfig config = ModuleReader.read("", xml, Map.of()).value();
        return config != null
                && config.drill() == null
                && IsolatedDrillRefusals.ofModule(config).isEmpty();
    }

    List<TcpPort> ports() throws CommandFailed {
        String typed = answers.given().getOrDefault(PORTS, answers.portProposal().answer());
        if (TypedAnswers.ports(typed).isEmpty()) {
            return List.of();
        }
        if (!answers.template().isGeneric() && !templateChecksPorts()) {
            throw CommandFailed.invalid(
                    "--ports is only for mirror.safe and templates with the parameter PORTS: omit it");
        }
        var ports = new ArrayList<TcpPort>();
        for (String word : TypedAnswers.services(typed)) {
            TcpPort port = TcpPort.parse(word);
            if (port == null) {
                throw CommandFailed.invalid(
                        "'%s' is not a TCP port: give ports such as 8080 or 127.0.0.1:8080, or none"
                                .formatted(word));
            }
            if (ports.stream().anyMatch(each -> each.port() == port.port())) {
                throw CommandFailed.invalid("give the port " + port.port() + " only once");
            }
            ports.add(port);
        }
        return ports;
    }

    private boolean templateChecksPorts() {
        return answers.template().source().declaration().declares(TemplateParameter.PORTS);
    }

    private boolean copiesServer() {
        return answers.template().imports()
                && answers.template().source().declaration().declares(FROM);
    }

    /** Empty if no URL was given. */
    String httpChecker() throws CommandFailed {
        if (answers.text(URL).strip().matches("(?i)|none")) {
            return "";
        }
        String checker =
                UrlCheck.checker(
                        answers.text(URL), answers.mirror(), answers.text("ip").contains(":"));
        if (checker == null) {
            throw CommandFailed.invalid("--url needs " + HttpUrl.EXPECTED);
        }
        if (copiesServer() && !checker.contains("%VIRTUAL_IP%")) {
            throw CommandFailed.invalid(
                            "--url cannot be a loopback address, because the server has a network of its own")
                    .advise("give the URL at which clients reach it");
        }
        return FilledTemplate.has(answers.xml(), "VIRTUAL_IP")
                ? checker
                : checker.replace("%VIRTUAL_IP%", "localhost");
    }

    /**
     * Requests the page while the application still runs here, to see whether it can be checked.
     */
    List<String> urlWarnings() throws CommandFailed {
        boolean runsHere = !copiesServer() || answers.template().values().value(FROM).isEmpty();
        HttpTarget page =
                httpChecker().isEmpty() || !runsHere ? null : UrlCheck.trial(answers.text(URL));
        Probe.Answer answer = page == null ? Probe.UP : new HttpProbe(page).result();
        return answer.isBroken()
                ? List.of(Text.phrase("probe.unproven", "of --url", answer.reason()).english())
                : List.of();
    }

    boolean wantsDrill() throws CommandFailed {
        String typed = answers.given().getOrDefault(DRILL, "no");
        if (TypedAnswers.isNo(typed)) {
            return false;
        }
        if (!TypedAnswers.isYes(typed)) {
            throw CommandFailed.invalid(
                    "answer yes or no for the daily drill, not '%s'".formatted(typed));
        }
        if (!canAddDrill()) {
            throw CommandFailed.invalid(
                    "this template cannot be tested in isolation, or has its own <drill>: omit --drill");
        }
        return true;
    }

    /** Writes the answers into userconfig.xml. */
    String fill(String userconfig) throws CommandFailed {
        String xml = userconfig;
        for (TcpPort port : templateChecksPorts() ? List.<TcpPort>of() : ports()) {
            xml = ConfigEdits.withChecker(xml, answers.preparation().checker(port));
        }
        if (!httpChecker().isEmpty()) {
            xml = ConfigEdits.withChecker(xml, httpChecker());
        }
        return wantsDrill() ? ConfigEdits.withChild(xml, "service", DAILY_DRILL) : xml;
    }
}

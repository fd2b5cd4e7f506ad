package safekit.core.config.module;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import safekit.core.config.Findings;
import safekit.core.config.Position;
import safekit.core.config.Spelling;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.checker.Checker.Action;
import safekit.core.config.module.checker.Checker.When;
import safekit.core.config.module.replication.Rfs;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.failover.Assignment;
import safekit.core.ha.failover.DefaultRules;
import safekit.core.ha.failover.Expression.Compare;
import safekit.core.ha.failover.Expression.Relation;
import safekit.core.ha.failover.ResourcePattern;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.failover.Rule;
import safekit.core.ha.failover.RuleAction;
import safekit.core.ha.failover.RuleSet;
import safekit.core.ha.failover.Statement;

/**
 * Collects the failover rules of a module: the default rules, those generated from its checkers,
 * that of {@code syncdelta}, and then what the user's sections add and take away, in the order of
 * the file (docs/manual/failover-rules.md).
 */
public final class ModuleRules {
    private final ModuleConfig config;
    private final Findings findings;
    private final Map<String, Statement> statements = new LinkedHashMap<>();

    private ModuleRules(ModuleConfig config, Findings findings) {
        this.config = config;
        this.findings = findings;
        Failover failover = config.failover();
        if (failover == null || failover.extendsDefaults()) {
            DefaultRules.ofCheckers().forEach(this::put);
            config.checkers().forEach(this::generate);
            if (config.hasFlowWithoutData()) {
                put(DefaultRules.ofFlowWithoutData());
            }
        } else if (config.checkers().stream().anyMatch(Checker.Splitbrain.class::isInstance)) {
            put(DefaultRules.ofWitnesses());
            stays(DefaultRules.SPLIT_BRAIN, failover.source().of("extends"));
        }
        Rfs rfs = config.rfs();
        if (rfs != null && rfs.resync().syncDeltaActive()) {
            put(DefaultRules.ofDelta());
        }
        if (failover != null) {
            failover.lines().forEach(this::line);
        }
    }

    /**
     * The rules of a configuration without errors. It must already have its {@link
     * GeneratedCheckers}.
     */
    public static RuleSet of(ModuleConfig config) {
        Failover failover = config.failover();
        Map<String, Statement> all = new ModuleRules(config, new Findings("")).statements;
        return new RuleSet(
                only(Rule.class, all),
                only(Assignment.class, all),
                late(config),
                failover == null ? RuleSet.PERIOD : failover.period(),
                failover == null ? RuleSet.HANDLE_TIME : failover.handleTime());
    }

    /** Reports what is wrong with the user's rules in this module. */
    static void check(ModuleConfig config, Findings findings) {
        ModuleRules rules = new ModuleRules(config, findings);
        Failover failover = config.failover();
        if (failover != null) {
            failover.lines().forEach(rules::checkLine);
        }
    }

    private void put(Statement statement) {
        statements.remove(statement.label());
        statements.put(statement.label(), statement);
    }

    /**
     * Adds the rule for a checker, such as {@code t_Apache_80}, {@code p_router} or {@code
     * c_checkfile}. A checker with the action {@code noaction} gets none.
     */
    private void generate(Checker checker) {
        if (checker.action() != Action.NOACTION) {
            put(
                    new Rule(
                            checker.tag().charAt(0) + "_" + checker.ident(),
                            Rule.Group.CHECKER,
                            new Compare(
                                    new ResourcePattern(false, checker.tag(), checker.ident()),
                                    Relation.EQUAL,
                                    Resources.DOWN),
                            RuleAction.valueOf(checker.action().word())));
        }
    }

    // ---- what the user wrote

    private void line(Failover.Line line) {
        Statement statement = line.statement();
        if (statement instanceof Statement.Disable(var label)) {
            disable(label, line);
        } else if (DefaultRules.BUILT_IN.contains(statement.label())) {
            findings.error(
                    line.source().at(),
                    "the failover rule %s is a built-in one".formatted(statement.label()),
                    "it cannot be replaced",
                    "choose another label");
        } else {
            if (statements.containsKey(statement.label())) {
                findings.warning(
                        line.source().at(),
                        "the failover rule %s replaces another one".formatted(statement.label()),
                        "that was: " + statements.get(statement.label()),
                        "choose another label if both are meant");
            }
            put(statement);
        }
    }

    /** Takes a rule away. For a rule of replication or another component this gives a warning. */
    private void disable(String label, Failover.Line line) {
        boolean fixed = label.equals(DefaultRules.SPLIT_BRAIN);
        boolean removed = !fixed && statements.remove(label) != null;
        if (removed && DefaultRules.BUILT_IN.contains(label)) {
            findings.warning(
                    line.source().at(),
                    "the failover rule %s is disabled".formatted(label),
                    "it belongs to replication",
                    "remove the line");
        } else if (DefaultRules.BUILT_IN.contains(label)) {
            stays(label, line.source().at());
        } else if (!removed) {
            findings.warning(
                    line.source().at(),
                    "there is no failover rule %s to disable".formatted(label),
                    "nothing changes",
                    Spelling.hint(label, statements.keySet()));
        }
    }

    private void stays(String label, Position at) {
        findings.warning(
                at,
                "the failover rule %s cannot be disabled".formatted(label),
                "it keeps a node with old data from becoming primary, or ends a wait",
                "");
    }

    private void checkLine(Failover.Line line) {
        switch (line.statement()) {
            case Rule rule -> {
                if (rule.action() == RuleAction.swap && config.mode() != Mode.MIRROR) {
                    mirrorOnly(line, "swap()");
                }
                rule.condition().patterns().forEach(pattern -> resource(pattern, line));
            }
            case Assignment rule -> {
                if (config.rfs() == null) {
                    findings.error(
                            line.source().at(),
                            "the failover rule %s assigns %s without <rfs>"
                                    .formatted(rule.label(), rule.resource()),
                            "the module has no replicated data",
                            "");
                }
                rule.condition().patterns().forEach(pattern -> resource(pattern, line));
            }
            case Statement.Disable _ -> {}
        }
    }

    private void resource(ResourcePattern pattern, Failover.Line line) {
        if (pattern.remote() && config.mode() != Mode.MIRROR) {
            mirrorOnly(line, "the remote resource " + pattern);
            return;
        }
        List<String> known =
                config.checkers().stream()
                        .filter(checker -> checker.tag().equals(pattern.resourceClass()))
                        .map(Checker::resource)
                        .toList();
        boolean mustBeDeclared =
                Checker.Kind.of(pattern.resourceClass())
                        .filter(Checker.Kind::mustBeDeclared)
                        .isPresent();
        if (mustBeDeclared && !pattern.isWildcard() && !known.contains(pattern.name())) {
            findings.warning(
                    line.source().at(),
                    "no checker sets the resource %s of the failover rule %s"
                            .formatted(pattern.name(), line.statement().label()),
                    "the rule never acts",
                    Spelling.hint(pattern.name(), known));
        }
    }

    private void mirrorOnly(Failover.Line line, String what) {
        findings.error(
                line.source().at(),
                "%s in the failover rule %s of a %s module"
                        .formatted(what, line.statement().label(), config.mode().word()),
                "only a mirror has a peer",
                "");
    }

    private static <T extends Statement> List<T> only(Class<T> kind, Map<String, Statement> all) {
        return all.values().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static Set<String> late(ModuleConfig config) {
        Set<String> late = new LinkedHashSet<>();
        for (Checker checker : config.checkers()) {
            if (checker.when() != When.PRE) {
                late.add(checker.resource());
            }
        }
        for (MonitoredProcess process : config.processes()) {
            if (!process.activationClass().equals(When.PRE.word())) {
                late.add(process.resource());
            }
        }
        return late;
    }
}

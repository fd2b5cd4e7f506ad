package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.message.CommandText.shellWord;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * Finds the SELinux denials that affect a module: those of its services and of SafeKit itself.
 *
 * @param directoryTypes the current SELinux type of each replicated directory
 */
public record SelinuxChecks(
        String module,
        List<String> nodes,
        List<String> services,
        Map<String, String> directoryTypes) {
    public static final String AUDIT_LOG = "/var/log/audit/audit.log";

    /** The type of a domain's data, in both Debian's and Red Hat's policy. */
    private static final Map<String, String> DATA_TYPES =
            Map.of(
                    "postgresql_t", "postgresql_db_t",
                    "mysqld_t", "mysqld_db_t",
                    "redis_t", "redis_var_lib_t",
                    "httpd_t", "httpd_sys_content_t");

    /** The mount of a directory with one of these types has the type fusefs_t. */
    private static final Set<String> UNLABELED = Set.of("default_t", "unlabeled_t", "file_t");

    /** One risk for each mislabeled directory, and one for the last other denial of each domain. */
    public List<Fact> risks(List<SelinuxDenial> denials) {
        var latest = new LinkedHashMap<String, Fact>();
        denials.stream()
                .filter(this::affectsModule)
                .flatMap(denial -> problems(denial).stream())
                .forEach(problem -> latest.put(problem.id(), new Fact.Risk(problem)));
        return List.copyOf(latest.values());
    }

    private boolean affectsModule(SelinuxDenial denial) {
        List<String> names = List.of(stem(denial.program()), stem(denial.domain()));
        return denial.domain().equals("safekit_t")
                || services.stream().map(SelinuxChecks::stem).anyMatch(names::contains);
    }

    /** A record names no unit, so mariadbd is matched with mariadb.service by its name. */
    private static String stem(String name) {
        return name.replaceFirst("(?<=.)d?([^a-z].*)?$", "");
    }

    private List<Problem> problems(SelinuxDenial denial) {
        if (!denial.onFuse()) {
            return List.of(denied(denial));
        }
        String wanted = DATA_TYPES.get(denial.domain());
        var problems = new ArrayList<Problem>();
        directoryTypes.forEach((directory, type) -> {
            if (denial.targetType().equals(UNLABELED.contains(type) ? "fusefs_t" : type)) {
                problems.add(
                        wanted == null || stem(wanted).equals(stem(type))
                                ? denied(denial)
                                : mislabeled(denial, directory, wanted));
            }
        });
        return problems;
    }

    private static Problem denied(SelinuxDenial denial) {
        return ProblemCode.SELINUX_DENIAL
                .here()
                .about(denial.domain())
                .with("permissions", denial.permissions())
                .with("class", denial.targetClass())
                .with("type", denial.targetType())
                .fixedBy("grep -F '(%s)' %s | audit2allow".formatted(denial.event(), AUDIT_LOG));
    }

    /** Labels are replicated, so the directory must be relabeled on all nodes at once. */
    private Problem mislabeled(SelinuxDenial denial, String directory, String wanted) {
        String everywhere = "safekit -H " + String.join(",", nodes);
        String pattern = directory.replaceAll("[.+*?^$|(){}\\[\\]\\\\]", "\\\\$0") + "(/.*)?";
        String relabel =
                "semanage fcontext -a -t %s %s; restorecon -RF %s"
                        .formatted(
                                wanted,
                                shellWord(pattern.replace(" ", "\\s")),
                                shellWord(directory));
        var steps = new ArrayList<Fix>();
        steps.add(Fix.run("safekit module stop -m " + module).when("when.interruption"));
        steps.add(Fix.run(everywhere + " rfs open -m " + module));
        nodes.forEach(node -> steps.add(Fix.on(node, relabel)));
        steps.add(Fix.run("safekit module start -m " + module));
        return ProblemCode.SELINUX_LABEL_WRONG
                .here()
                .about(directory)
                .with("domain", denial.domain())
                .with("type", denial.targetType())
                .with("wanted", wanted)
                .fixedBy(steps);
    }
}

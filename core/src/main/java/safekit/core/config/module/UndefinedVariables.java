package safekit.core.config.module;

import java.util.List;
import java.util.Map;
import safekit.core.config.Finding;
import safekit.core.config.Severity;

/**
 * The findings about a {@code %NAME%} that nothing defines. On the command line that is a warning.
 * A web request has no environment, so there it is an error: the value may have come from the
 * environment of whoever applied the file last.
 */
public final class UndefinedVariables {
    /** The explanation by which these warnings are recognized. */
    static final String WHY = "no macro and no environment variable has this name";

    static final String KEPT = " and is kept as it is";

    private UndefinedVariables() {}

    /** The same findings, with an error in place of each warning about an undefined name. */
    public static List<Finding> asErrors(List<Finding> findings) {
        return findings.stream().map(each -> isOne(each) ? asError(each) : each).toList();
    }

    /** An error for each name in this userconfig.xml that only an environment could define. */
    public static List<Finding> in(String file, String text) {
        return ModuleReader.read(file, text, Map.of()).findings().stream()
                .filter(UndefinedVariables::isOne)
                .map(UndefinedVariables::asError)
                .toList();
    }

    private static boolean isOne(Finding finding) {
        return finding.why().equals(WHY);
    }

    private static Finding asError(Finding warning) {
        return new Finding(
                Severity.ERROR,
                warning.file(),
                warning.at(),
                warning.what().replace(KEPT, ""),
                "no macro has this name, and a web request has no environment variables",
                warning.howToCorrect().isEmpty()
                        ? "define it with <macro>; for a literal percent sign, use a macro whose value is %"
                        : warning.howToCorrect());
    }
}

package safekit.api.config;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Finding;
import safekit.core.config.Position;
import safekit.core.config.Severity;

/**
 * An error, warning or notice about a place in a configuration file.
 *
 * @param line counted from 1, like the column; 0 if the finding concerns the whole file
 * @param why may be empty, like the correction
 * @param code set for the findings that programs must recognize, such as {@code CHECKER_FAILS}
 * @param subject the value or name that the code is about
 * @param risk true for a warning that only {@code --force} overrides
 */
public record ConfigFinding(
        Severity severity,
        int line,
        int column,
        String what,
        String why,
        String correction,
        @Nullable String code,
        @Nullable String subject,
        @Nullable Boolean risk) {
    public static List<ConfigFinding> of(List<Finding> findings) {
        return findings.stream()
                .sorted(Comparator.comparing(Finding::at))
                .map(ConfigFinding::of)
                .toList();
    }

    private static ConfigFinding of(Finding finding) {
        Finding.Code code = finding.code();
        return new ConfigFinding(
                finding.severity(),
                finding.at().line(),
                finding.at().column(),
                finding.what(),
                finding.why(),
                finding.howToCorrect(),
                code == null ? null : code.name(),
                code == null ? null : finding.subject(),
                finding.isRisk() ? Boolean.TRUE : null);
    }

    /** The finding as {@code confcheck} prints it. */
    public String text(String file) {
        return new Finding(severity, file, new Position(line, column), what, why, correction)
                .text();
    }
}

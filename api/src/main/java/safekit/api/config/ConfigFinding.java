package safekit.api.config;

import java.util.Comparator;
import java.util.List;
import safekit.core.config.Finding;
import safekit.core.config.Position;
import safekit.core.config.Severity;

/**
 * An error, warning or notice about a place in a configuration file.
 *
 * @param line counted from 1, like the column; 0 if the finding concerns the whole file
 * @param why may be empty, like the correction
 */
public record ConfigFinding(
        Severity severity, int line, int column, String what, String why, String correction) {
    public static List<ConfigFinding> of(List<Finding> findings) {
        return findings.stream()
                .sorted(Comparator.comparing(Finding::at))
                .map(
                        each ->
                                new ConfigFinding(
                                        each.severity(),
                                        each.at().line(),
                                        each.at().column(),
                                        each.what(),
                                        each.why(),
                                        each.howToCorrect()))
                .toList();
    }

    /** The finding as {@code confcheck} prints it. */
    public String text(String file) {
        return new Finding(severity, file, new Position(line, column), what, why, correction)
                .text();
    }
}

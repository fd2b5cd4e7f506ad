package safekit.core.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import safekit.core.quarantine.QuarantineReason;

/**
 * What {@code safekit status} says about the quarantines of a module. That of a split brain holds
 * writes that clients saw acknowledged, so it needs attention. The others follow from an
 * administrator's decision and are notices.
 */
public final class QuarantineProblems {
    private QuarantineProblems() {}

    /**
     * One problem for each reason, about its oldest quarantine.
     *
     * @param open the quarantines that nobody has acknowledged, by id
     */
    public static List<ReportedProblem> of(
            String module, SortedMap<String, QuarantineReason> open) {
        var problems = new ArrayList<ReportedProblem>();
        for (QuarantineReason reason : QuarantineReason.values()) {
            List<String> ids =
                    open.entrySet().stream()
                            .filter(each -> each.getValue() == reason)
                            .map(Map.Entry::getKey)
                            .toList();
            if (!ids.isEmpty()) {
                problems.add(
                        new ReportedProblem(
                                matter(module, reason, ids), ReportedProblem.Impact.NONE));
            }
        }
        return problems;
    }

    private static Matter matter(String module, QuarantineReason reason, List<String> ids) {
        boolean splitBrain = reason == QuarantineReason.SPLIT_BRAIN;
        String what =
                switch (reason) {
                    case SPLIT_BRAIN -> "the changes that %s made during a split brain";
                    case GIVEN_UP -> "the files of %s that second fullsync replaced";
                    case ADDED_DIRECTORY -> "the files that %s had in an added directory";
                    case FIRST_RESYNC -> "the files that %s had before its first resync";
                };
        String cause =
                (splitBrain ? "The application no longer has these changes. " : "")
                        + "safekit quarantine restore copies the files to a directory, and safekit"
                        + " quarantine purge deletes them."
                        + (ids.size() > 1 ? " There are " + ids.size() + " such quarantines." : "");
        String command = "safekit quarantine %s %s -m %s";
        return new Matter(
                splitBrain ? Matter.Level.ATTENTION : Matter.Level.WELL,
                module,
                what.formatted(ReportedProblem.NODE) + " are in quarantine",
                cause,
                List.of(
                        new Matter.Step("", command.formatted("show", ids.getFirst(), module)),
                        new Matter.Step(
                                "To keep the files and end this report",
                                "",
                                command.formatted("acknowledge", ids.getFirst(), module))));
    }
}

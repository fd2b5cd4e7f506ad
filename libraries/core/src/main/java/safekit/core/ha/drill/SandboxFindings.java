package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.Drill.Outcome;

/**
 * What an isolated drill has found besides its outcome.
 *
 * @param probes {@link #SCRIPT} or else those of the services, the pages, and the user's {@link
 *     #COMMAND}
 * @param untested the checkers and probes that could not run in the sandbox
 * @param output of the scripts, the application and the probes; only for the role Admin
 * @param usedMib the disk space that the sandbox has taken
 */
public record SandboxFindings(
        List<String> probes, List<String> untested, List<String> output, long usedMib) {
    public static final String SCRIPT = "drill_probe";
    public static final String COMMAND = "command";

    /** Precedes the name of a service whose template has a probe. */
    public static final String SERVICE = "service ";

    /** Begins the resource of an HTTP checker, whose page is a probe too. */
    public static final String PAGE = "http.";

    public static SandboxFindings planned(List<String> probes) {
        return new SandboxFindings(probes, List.of(), List.of(), 0);
    }

    public SandboxFindings withoutOutput() {
        return new SandboxFindings(probes, untested, List.of(), usedMib);
    }

    public SandboxFindings withUsedMib(long mib) {
        return new SandboxFindings(probes, untested, output, mib);
    }

    public Text describeProbes() {
        return probes.isEmpty()
                ? phrase("isolated.probe.none")
                : new Text.Joined(
                        Text.of(", "), probes.stream().map(SandboxFindings::describe).toList());
    }

    public static Text describe(String probe) {
        if (probe.startsWith(SERVICE)) {
            return phrase("isolated.probe.service", probe.substring(SERVICE.length()));
        }
        if (probe.startsWith(PAGE)) {
            return phrase("isolated.probe.page", probe);
        }
        return probe.equals(COMMAND)
                ? phrase("drill.probe.command")
                : phrase("isolated.probe.script", probe);
    }

    /** Names the recovery point of a drill on a replica. */
    public static Text pointNote(String time) {
        return phrase("isolated.note.point", time);
    }

    public List<Text> notes(Outcome outcome) {
        if (outcome == Outcome.PLANNED || outcome == Outcome.RUNNING) {
            return List.of(phrase("isolated.note.plan"));
        }
        var notes = new ArrayList<Text>();
        if (outcome == Outcome.PASSED && untested.containsAll(probes)) {
            notes.add(phrase("isolated.note.unread"));
        }
        if (!untested.isEmpty()) {
            notes.add(phrase("drill.end.untested", String.join(", ", untested)));
        }
        if (usedMib > 0) {
            notes.add(phrase("isolated.note.space", usedMib));
        }
        return notes;
    }
}

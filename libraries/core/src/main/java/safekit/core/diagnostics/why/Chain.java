package safekit.core.diagnostics.why;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.LocalTimestamp;
import safekit.core.base.Substate;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;

/** Tells what led to a state of a module, from the cause on. */
public final class Chain {
    private static final String STATE = "Local state ";

    private Chain() {}

    /**
     * A stored line of the module log.
     *
     * @param id grows from line to line
     */
    public record Line(long id, LocalTimestamp date, LogLine line) {
        boolean is(Message message) {
            return line.key() == message.key();
        }

        private boolean settled() {
            return is(Message.LOCAL_STATE) && !line.text().endsWith(Substate.Transient.name());
        }
    }

    /** What a line of the log means. */
    public record Sentence(Line line, String text) {
        private String print() {
            return "  " + line.date().withMicroseconds() + "  " + text;
        }
    }

    /** A state, what led to it, and the states of the other node meanwhile. */
    public record Account(String state, List<Sentence> causes, List<Sentence> peer) {}

    /**
     * The sentences that led to a state, the oldest first, and how the state of the other node
     * changed meanwhile.
     *
     * @param state the id of the line that tells the state; it is in the chain
     * @param chain the lines with the same cause, the oldest first
     * @param remote the states of the other node, the oldest first
     */
    public static List<String> tell(
            String module, long state, List<Line> chain, List<Line> remote) {
        Account account = account(state, chain, remote);
        var told = new ArrayList<String>();
        told.add("Why %s is %s on this node:".formatted(module, account.state()));
        account.causes().forEach(each -> told.add(each.print()));
        if (until(state, chain).size() == 1) {
            told.add("  The log does not show the cause.");
        }
        told.add("");
        if (!account.peer().isEmpty()) {
            told.add("The other node, as this one saw it:");
            account.peer().forEach(each -> told.add(each.print()));
        }
        told.add("What another node did and why: run safekit why -m " + module + " there.");
        return List.copyOf(told);
    }

    /** What {@link #tell} prints, as data. */
    public static Account account(long state, List<Line> chain, List<Line> remote) {
        List<Line> until = until(state, chain);
        return new Account(stateIn(until), sentences(until), sentences(others(until, remote)));
    }

    /**
     * The lines up to the end of the change of state. Later lines can have the same cause, but they
     * did not lead to this state.
     */
    private static List<Line> until(long state, List<Line> chain) {
        var lines = new ArrayList<Line>();
        for (Line each : chain) {
            lines.add(each);
            if (each.id() >= state && each.settled()) {
                break;
            }
        }
        return lines;
    }

    private static String stateIn(List<Line> lines) {
        return lines.reversed().stream()
                .filter(each -> each.is(Message.LOCAL_STATE))
                .findFirst()
                .map(each -> each.line().text().substring(STATE.length()))
                .orElseThrow();
    }

    private static List<Sentence> sentences(List<Line> lines) {
        var sentences = new ArrayList<Sentence>();
        String before = "";
        for (Line each : lines) {
            String sentence = Sentences.of(each.line());
            if (!sentence.isEmpty() && !sentence.equals(before)) {
                sentences.add(new Sentence(each, sentence));
                before = sentence;
            }
        }
        return sentences;
    }

    /** The state of the other node when the chain began, and its changes until the end. */
    private static List<Line> others(List<Line> chain, List<Line> remote) {
        long begin = chain.getFirst().id();
        long end = chain.getLast().id();
        var seen = new ArrayList<Line>();
        for (Line each : remote) {
            if (each.id() <= begin) {
                seen.clear();
            }
            if (each.id() <= end) {
                seen.add(each);
            }
        }
        return seen;
    }
}

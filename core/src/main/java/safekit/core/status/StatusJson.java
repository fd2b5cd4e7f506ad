package safekit.core.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Writes the report of {@code safekit status} for programs, as JSON on one line. Programs rely on
 * its form (docs/status.md): members are only added, and what has no value is an empty text, an
 * empty list or -1.
 */
public final class StatusJson {
    private final StringBuilder text = new StringBuilder();

    private StatusJson() {}

    public static String of(StatusReport report) {
        var json = new StatusJson();
        json.text.append('{');
        json.word("level", word(report.level())).then();
        json.name("exit").text.append(report.exitCode()).append(',');
        json.word("node", report.self()).then();
        json.list("nodes", report.members(), json::member).then();
        json.list("modules", report.modules(), line -> json.module(report, line)).then();
        json.list("matters", report.matters(), json::matter);
        return json.text.append('}').toString();
    }

    private interface Writer<T> {
        void write(T each);
    }

    private void member(Member member) {
        word("node", member.node()).then();
        flag("heard", !member.isSilent()).then();
        word("silence", member.silence());
    }

    private void module(StatusReport report, StatusReport.Line line) {
        word("module", line.module()).then();
        word("mode", line.mode().word()).then();
        list("serving", line.serving()).then();
        flag("known", line.known()).then();
        word("data", line.data()).then();
        flag("safe", line.safe()).then();
        var places = new ArrayList<Place>();
        for (Member member : report.members()) {
            for (Member.ConfiguredModule known : member.modules()) {
                if (known.module().equals(line.module())) {
                    places.add(new Place(member.node(), known.condition()));
                }
            }
        }
        list("nodes", places, this::place);
    }

    private record Place(String node, @org.jspecify.annotations.Nullable Condition condition) {}

    private void place(Place place) {
        Condition condition = place.condition();
        word("node", place.node()).then();
        word("state", condition == null ? "" : condition.state().state().name()).then();
        word("substate", condition == null ? "" : condition.state().substate().name()).then();
        word("copy", condition == null ? "" : word(condition.copy())).then();
        name("percent").text.append(condition == null ? -1 : condition.percent());
    }

    private void matter(Matter matter) {
        word("level", word(matter.level())).then();
        word("module", matter.module()).then();
        word("what", matter.what()).then();
        word("cause", matter.cause()).then();
        list("steps", matter.steps(), this::step);
    }

    private void step(Matter.Step step) {
        word("when", step.when()).then();
        word("node", step.node()).then();
        word("command", step.command());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private void then() {
        text.append(',');
    }

    private StatusJson name(String name) {
        text.append('"').append(name).append("\":");
        return this;
    }

    private StatusJson word(String name, String value) {
        return name(name).quoted(value);
    }

    private StatusJson flag(String name, boolean value) {
        name(name).text.append(value);
        return this;
    }

    private <T> StatusJson list(String name, List<T> all, Writer<T> writer) {
        name(name).text.append('[');
        for (int i = 0; i < all.size(); i++) {
            text.append(i == 0 ? "{" : ",{");
            writer.write(all.get(i));
            text.append('}');
        }
        text.append(']');
        return this;
    }

    private StatusJson list(String name, List<String> words) {
        name(name).text.append('[');
        for (int i = 0; i < words.size(); i++) {
            text.append(i == 0 ? "" : ",");
            quoted(words.get(i));
        }
        text.append(']');
        return this;
    }

    private StatusJson quoted(String value) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            if (each == '"' || each == '\\') {
                text.append('\\').append(each);
            } else if (each < ' ') {
                text.append(String.format(Locale.ROOT, "\\u%04x", (int) each));
            } else {
                text.append(each);
            }
        }
        text.append('"');
        return this;
    }
}

package safekit.api.cluster;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.ha.protection.Hold;
import safekit.core.ha.protection.LockAnswer;

/** An arbiter's answer. The text is a wire format. */
public record LockReply(LockAnswer answer) implements Result {
    private static final Pattern LINE =
            Pattern.compile(
                    "%1$s %1$s %2$s %2$s %1$s %1$s( .*)?"
                            .formatted("([0-9]{1,18})", "(FREE|HELD|UNKNOWN)"));

    /** Reads the text form; null if the text is something else. */
    public static @Nullable LockAnswer parse(String text) {
        Matcher words = LINE.matcher(text.strip());
        if (!words.matches()) {
            return null;
        }
        return new LockAnswer(
                Long.parseLong(words.group(1)),
                Long.parseLong(words.group(2)),
                Hold.valueOf(words.group(3)),
                Hold.valueOf(words.group(4)),
                Long.parseLong(words.group(5)),
                Long.parseLong(words.group(6)));
    }

    @Override
    public void print(Printer out) {
        out.line(
                "%s %s %s %s %s %s"
                        .formatted(
                                answer.epoch(),
                                answer.request(),
                                answer.own(),
                                answer.peer(),
                                answer.highest(),
                                answer.steps()));
    }
}

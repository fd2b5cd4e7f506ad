package safekit.api.monitoring;

import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.status.Member;
import safekit.core.status.MemberText;

/** The modules and problems of one node, for another node. The text is a wire format. */
public record NodeStatus(Member member) implements Result {
    public static NodeStatus parse(String node, String text) {
        return new NodeStatus(MemberText.parse(node, text.lines().toList()));
    }

    @Override
    public void print(Printer out) {
        MemberText.print(member).forEach(out::line);
    }
}

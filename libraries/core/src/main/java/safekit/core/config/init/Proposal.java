package safekit.core.config.init;

import java.util.List;
import java.util.Map;
import safekit.core.diagnostics.problem.Text;

/**
 * The values that {@code init} proposes as one answer, and why it chose or omitted each.
 *
 * @param candidates each likely value with its reason, even if none is proposed
 */
public record Proposal(List<String> values, List<Text> reasons, Map<String, Text> candidates) {
    public static final Proposal NONE = new Proposal(List.of(), List.of());

    public Proposal(List<String> values, List<Text> reasons) {
        this(values, reasons, Map.of());
    }

    public String answer() {
        return String.join(", ", values);
    }
}

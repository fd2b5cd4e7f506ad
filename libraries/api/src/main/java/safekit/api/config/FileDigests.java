package safekit.api.config;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;

/** One digest for each file that another node has asked about, in its order. */
public record FileDigests(List<String> digests) implements Result {
    @Override
    public void print(Printer out) {
        digests.forEach(out::line);
    }
}

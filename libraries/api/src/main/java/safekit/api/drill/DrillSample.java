package safekit.api.drill;

import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.ha.drill.PrimarySample;

/** What the primary tells the secondary before an isolated drill. Only its JSON form is used. */
public record DrillSample(PrimarySample sample) implements Result {
    @Override
    public void print(Printer out) {
        sample.openFiles().forEach(out::line);
    }
}

package safekit.api.init;

import safekit.api.Printer;
import safekit.api.Result;

/** Whether a node's switch passes its frames from a second MAC address. */
public record MacAdmission(boolean admitted) implements Result {
    @Override
    public void print(Printer out) {
        out.line(admitted ? "admitted" : "dropped");
    }
}

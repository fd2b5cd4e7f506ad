package safekit.node.probe;

import java.io.IOException;

/** A probe has failed on this node, before it could ask its target anything. */
final class CannotAsk extends IOException {
    private static final long serialVersionUID = 1;

    CannotAsk(IOException cause) {
        super(cause.getMessage(), cause);
    }
}

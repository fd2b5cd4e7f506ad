package safekit.linux.fuse;

import java.util.function.ToIntFunction;

/** The sink of a mount that shows something other than its tree, and so sees each request first. */
interface View extends ChangeSink {
    /**
     * Serves a request, with a result as in {@link Dispatch}. {@code plain} serves it from the
     * tree.
     */
    int serve(Exchange x, ToIntFunction<Exchange> plain);
}

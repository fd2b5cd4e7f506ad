package safekit.node.admin.platform.operation;

import java.io.IOException;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.api.Result;

/** Carries out one operation. Many threads may call it at the same time. */
@FunctionalInterface
public interface Handler<R extends Result> {
    R run(Call call) throws IOException, CommandFailed;

    /** A handler without a result. */
    @FunctionalInterface
    interface Action {
        void run(Call call) throws IOException, CommandFailed;
    }

    /** A handler that emits items until its call is abandoned. */
    @FunctionalInterface
    interface Stream<R extends Result> {
        void run(Call call, Consumer<R> items) throws IOException, CommandFailed;
    }
}

package safekit.node.admin.platform.operation;

import safekit.api.Progress;
import safekit.node.local.Reporter;

/** Passes all reports on. An implementation overrides what it treats differently. */
public interface ForwardingReporter extends Reporter {
    Reporter target();

    @Override
    default void step(String text) {
        target().step(text);
    }

    @Override
    default void warn(String text) {
        target().warn(text);
    }

    @Override
    default void scriptOutput(byte[] bytes) {
        target().scriptOutput(bytes);
    }

    @Override
    default void progress(Progress progress) {
        target().progress(progress);
    }

    @Override
    default boolean isCancelled() {
        return target().isCancelled();
    }

    @Override
    default boolean isAbandoned() {
        return target().isAbandoned();
    }
}

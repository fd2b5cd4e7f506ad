package safekit.node.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.node.module.report.Journal;
import safekit.node.store.ModuleLog;

class ModuleLoopTest {
    /**
     * Otherwise safeadmin would think that the process was told to end, and not start the module
     * again.
     */
    @Test
    void a_bug_is_no_end_in_order(@TempDir Path directory) throws Exception {
        var before = Thread.getDefaultUncaughtExceptionHandler();
        try (var log = new ModuleLog(directory.resolve("log.db"))) {
            var loop = new ModuleLoop<String>(1_000_000, "test", new Journal(log));
            var told = new CompletableFuture<Integer>();
            Thread.setDefaultUncaughtExceptionHandler((_, _) -> {
                try {
                    told.complete(loop.awaitEnd(0));
                } catch (InterruptedException e) {
                    told.completeExceptionally(e);
                }
            });
            loop.start(
                    new ModuleLoop.Machine<>() {
                        @Override
                        public void happened(String event) {
                            throw new IllegalStateException(event);
                        }

                        @Override
                        public void onTick() {}
                    },
                    _ -> "the generation record cannot be written");
            assertThat(told.get(120, TimeUnit.SECONDS)).isEqualTo(-1);
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
    }
}

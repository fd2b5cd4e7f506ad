package safekit.node.admin.restore;

import java.io.IOException;
import java.util.List;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.platform.supervision.StartObstacle;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/** Provides {@link Restore} to other features, and reports a restore that was interrupted. */
public final class RestoreFeature implements Feature {
    private final ProblemBoard board;
    private final RestoreMarks marks;
    private final Restore restore;

    public RestoreFeature(
            DaemonContext context, ProblemBoard board, Records records, SharedEntries entries) {
        this.board = board;
        var mirrors = new Mirrors(context, records);
        marks = new RestoreMarks(mirrors, entries);
        restore = new Restore(mirrors, marks, context.handlers());
    }

    public Restore restore() {
        return restore;
    }

    @Override
    public void recover() {
        marks.releaseUnchanged();
    }

    @Override
    public List<StartObstacle> startObstacles(ModuleHome module, ModuleCommand command)
            throws IOException {
        return RestoreMarks.startObstacles(module, command);
    }

    @Override
    public void start() {
        board.addSource("the restores", marks);
    }
}

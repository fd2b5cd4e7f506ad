package safekit.node.admin;

import safekit.node.admin.configure.Services;
import safekit.node.admin.operation.Handlers;
import safekit.node.cluster.ClusterMembers;
import safekit.node.local.Answer;
import safekit.node.problem.ProblemBoard;

/** Connects the parts of safeadmin that serve the web service. */
final class WebParts implements AutoCloseable {
    /**
     * Registers the handlers; nothing runs in the background before {@link #start}.
     *
     * @param here runs a command on this node
     */
    WebParts(Services services, ClusterMembers members, Handlers handlers, Answer.Handler here) {}

    void start(ProblemBoard board) {}

    @Override
    public void close() {}
}

package safekit.lab.acceptance;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import safekit.lab.product.Node;

/** Prints the states and logs of the nodes when a test has failed. */
final class FailureReport implements AfterTestExecutionCallback {
    private final Supplier<List<Node>> nodes;

    FailureReport(Supplier<List<Node>> nodes) {
        this.nodes = nodes;
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isPresent()) {
            System.err.printf(
                    "%s.%s%n%s%n",
                    context.getRequiredTestClass().getSimpleName(),
                    context.getDisplayName(),
                    nodes.get().stream().map(Node::describe).collect(Collectors.joining()));
        }
    }
}

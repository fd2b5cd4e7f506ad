package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.List;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/** What {@code safekit status} reports about the addresses and host names in cluster.xml. */
public final class AddressProblems {
    private AddressProblems() {}

    /**
     * The report of a node that has a cluster, but none of its addresses. It must not advise {@code
     * cluster config}, which would give this node another key than the others have.
     */
    public static Verdict waitingForAddress(String reason) {
        return Verdict.withoutCluster(
                ProblemCode.NODE_ADDRESS_MISSING
                        .problem()
                        .with("reason", Absence.capital(Absence.sentence(reason)))
                        .fixedBy("ip -brief address"));
    }

    /**
     * @param names the host names that the node cannot resolve
     * @param unknown those of them that have no last known address
     */
    public static Problem unresolved(List<String> names, List<String> unknown) {
        Text effect =
                unknown.isEmpty()
                        ? phrase("address.known")
                        : phrase("address.unknown", Text.join(", ", unknown));
        return ProblemCode.NAME_UNRESOLVED
                .here()
                .with("names", Text.join(", ", names))
                .with("effect", effect)
                .fixedBy("getent hosts " + names.getFirst());
    }
}

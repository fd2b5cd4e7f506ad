package safekit.node.admin.web.account;

import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.node.admin.platform.store.Peers;

/** For a node that exchanges its entries with no other. */
public record NoPeers() implements Peers {
    @Override
    public Members members() {
        return Members.NONE;
    }

    @Override
    public List<String> online() {
        return List.of();
    }

    @Override
    public String exchange(String node, String state) throws CommandFailed {
        throw new CommandFailed(Problem.Code.NOT_FOUND, "there is no node " + node);
    }
}

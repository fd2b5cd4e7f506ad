package safekit.node.admin.platform.link;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;
import org.apache.commons.codec.digest.DigestUtils;
import safekit.api.Operation.Trait;
import safekit.api.catalog.Catalog;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.core.protocol.wire.ClusterKey;
import safekit.linux.concurrent.Deadline;
import safekit.node.cluster.OwnNode;
import safekit.node.local.Answer;

/**
 * Lets a node without a cluster come into one. The node shows a code; whoever knows it can give the
 * node a cluster, once. The code is long enough that nobody can try all of them.
 */
final class Invitation implements Answer.Handler {
    /** On this port a node waits that has no cluster yet. */
    static final int PORT = 4800;

    /** The command that asks a node without a cluster for its name and addresses. */
    static final String WHO = "cluster who";

    /** With this word, {@link #WHO} also answers with a line of this word and the node's time. */
    static final String CLOCK = "clock=";

    /** Letters and digits that are hard to confuse. */
    private static final String ALPHABET = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

    private static final int LENGTH = 16;
    private static final int GROUP = 4;

    private final String code;
    private final Deadline expiry;
    private final Answer.Handler here;

    /**
     * @param here runs a command on this node
     * @param valid how long the code is good
     */
    Invitation(Answer.Handler here, Duration valid) {
        this.here = here;
        expiry = Deadline.after(valid);
        var random = new SecureRandom();
        var text = new StringBuilder();
        for (int i = 0; i < LENGTH; i++) {
            text.append(i > 0 && i % GROUP == 0 ? "-" : "");
            text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        code = text.toString();
    }

    /** The code, as people type it. */
    String code() {
        return code;
    }

    /** Derives the key from a code, ignoring dashes, spaces and case. */
    static ClusterKey key(String code) {
        String signs = code.toUpperCase(Locale.ROOT).replaceAll("[^0-9A-Z]", "");
        return ClusterKey.of(DigestUtils.sha256("safekit invitation " + signs));
    }

    @Override
    public int answer(Request request, Answer answer) throws IOException {
        String operation = request.arguments().isEmpty() ? "" : request.arguments().getFirst();
        if (expiry.hasPassed()) {
            answer.error("the code has expired: run safekit cluster invite again");
            return 1;
        }
        if (operation.equals(WHO)) {
            answer.line(OwnNode.shortName());
            OwnNode.fixedAddresses()
                    .forEach(each -> answer.line(each.address() + "/" + each.prefixLength()));
            if (request.arguments().contains(CLOCK)) {
                answer.line(CLOCK + System.currentTimeMillis());
            }
            return 0;
        }
        if (!Catalog.is(operation, Trait.OPEN_TO_INVITER)) {
            answer.error("this node is in no cluster yet and refuses this command");
            return 1;
        }
        return here.answer(request, answer);
    }
}

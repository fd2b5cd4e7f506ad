package safekit.core.config.module.checker;

import java.time.Duration;
import java.util.List;
import safekit.core.config.HostAddress;
import safekit.core.config.Word;
import safekit.core.config.xml.Source;

/** One checker of {@code <check>} (docs/manual/checkers.md). */
public sealed interface Checker {
    /** The names of the elements of all kinds of checker. */
    List<String> TAGS = List.of("tcp", "ping", "intf", "ip", "custom", "module", "splitbrain");

    /**
     * The name of the checker's element, which is also the class of its resource: {@code tcp},
     * {@code ping}, ...
     */
    String tag();

    String ident();

    /** When the checker runs. */
    When when();

    Source source();

    /**
     * The action of the rule that is generated for this checker. Checkers that a default rule
     * covers have none.
     */
    default Action action() {
        return Action.NOACTION;
    }

    /** The name of the resource that the checker sets. */
    default String resource() {
        return tag() + "." + ident();
    }

    /** Tests whether a TCP connection can be opened. */
    record Tcp(String ident, When when, Action action, Target to, Source source)
            implements Checker {
        @Override
        public String tag() {
            return "tcp";
        }
    }

    /** Tests whether an address answers a ping. The port of the target is 0. */
    record Ping(String ident, When when, Action action, Target to, Source source)
            implements Checker {
        @Override
        public String tag() {
            return "ping";
        }
    }

    /** Tests the link of the interface that has this address, or is in its network. */
    record Intf(String ident, HostAddress localAddress, Source source) implements Checker {
        @Override
        public String tag() {
            return "intf";
        }

        @Override
        public When when() {
            return When.PRE;
        }
    }

    /** Tests whether this node has the address. */
    record Ip(String ident, When when, HostAddress address, Duration interval, Source source)
            implements Checker {
        @Override
        public String tag() {
            return "ip";
        }
    }

    /** Runs a program of the user, which sets the resource. */
    record Custom(
            String ident, When when, String exec, String arguments, Action action, Source source)
            implements Checker {
        @Override
        public String tag() {
            return "custom";
        }

        /** The words of {@code arg}; none when a quote is not closed, which is refused. */
        public List<String> words() {
            List<String> words = ShellWords.split(arguments);
            return words == null ? List.of() : words;
        }
    }

    /**
     * Tests whether another module is ready. Without an ident in the file it is {@code
     * <name>_<addr>}.
     */
    record Module(String ident, String name, Target to, boolean secure, Source source)
            implements Checker {
        @Override
        public String tag() {
            return "module";
        }

        @Override
        public When when() {
            return When.PRE;
        }
    }

    /** Tests whether at least one witness answers a ping. */
    record Splitbrain(String ident, List<HostAddress> witnesses, Source source) implements Checker {
        public Splitbrain {
            witnesses = List.copyOf(witnesses);
        }

        @Override
        public String tag() {
            return "splitbrain";
        }

        @Override
        public When when() {
            return When.PRE;
        }
    }

    /** {@code <to>}: what is tested, how often, and how long an answer may take. */
    record Target(HostAddress address, int port, Duration interval, Duration timeout) {}

    /**
     * When a checker runs: always ({@code pre}), or while the scripts of this name have started the
     * application.
     */
    enum When implements Word {
        PRE("pre"),
        PRIM("prim"),
        SECOND("second"),
        BOTH("both");

        private final String word;

        When(String word) {
            this.word = word;
        }

        @Override
        public String word() {
            return word;
        }
    }

    /** What the generated rule does when the resource is down. */
    enum Action implements Word {
        STOP("stop"),
        STOPSTART("stopstart"),
        RESTART("restart"),
        WAIT("wait"),
        NOACTION("noaction");

        private final String word;

        Action(String word) {
            this.word = word;
        }

        @Override
        public String word() {
            return word;
        }
    }
}

package safekit.core.config.module.checker;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import safekit.core.config.HostAddress;
import safekit.core.config.Word;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.CustomXml;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlBuilder;

/**
 * One checker of {@code <check>} (docs/manual/checkers.md).
 *
 * <p>To add a kind of checker, add a record here and a constant to {@link Kind}. The compiler then
 * asks for its case in {@link CheckerReader}, for its probe in {@code Probe} (part node) and for
 * its examples in the tests, and {@code CheckersPageTest} and {@code ManualTest} ask for its rows
 * in the manual.
 */
public sealed interface Checker {
    /** The kinds of checker, each named after its element. */
    enum Kind {
        TCP(true),
        PING(true),
        INTF(false),
        IP(false),
        CUSTOM(false),
        MODULE(true),
        SPLITBRAIN(false),
        HTTP(true);

        private final boolean mustBeDeclared;

        Kind(boolean mustBeDeclared) {
            this.mustBeDeclared = mustBeDeclared;
        }

        /** The kind with this element name, which is also the class of its resources. */
        public static Optional<Kind> of(String tag) {
            return Arrays.stream(values()).filter(kind -> kind.tag().equals(tag)).findFirst();
        }

        public String tag() {
            return name().toLowerCase(Locale.ROOT);
        }

        public boolean isClassOf(String resource) {
            return resource.startsWith(tag() + ".");
        }

        /**
         * Whether a failover rule gets a warning if it names such a resource that no checker sets.
         */
        public boolean mustBeDeclared() {
            return mustBeDeclared;
        }
    }

    Kind kind();

    String ident();

    Source source();

    /** The name of the checker's element and the class of its resource, such as {@code tcp}. */
    default String tag() {
        return kind().tag();
    }

    /** When the checker runs. Kinds that offer no choice run all the time. */
    default When when() {
        return When.PRE;
    }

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
    @Child(name = "tcp")
    record Tcp(
            @Setting(name = "ident", required = true) String ident,
            @Setting(name = "when", required = true) When when,
            @Setting(name = "action") Action action,
            @Child(name = "to") Target to,
            Source source)
            implements Checker {
        @Override
        public Kind kind() {
            return Kind.TCP;
        }
    }

    /** Tests whether a web application gives the expected answer. */
    @Child(name = "http")
    record Http(
            @Setting(name = "ident", required = true) String ident,
            @Setting(name = "when", required = true) When when,
            @Setting(name = "action") Action action,
            @Child(name = "to") HttpTarget to,
            Source source)
            implements Checker {
        @Override
        public Kind kind() {
            return Kind.HTTP;
        }
    }

    /** Tests whether an address answers a ping. The port of the target is 0. */
    @Child(name = "ping")
    record Ping(
            @Setting(name = "ident", required = true) String ident,
            @Setting(name = "when", byDefault = "pre") When when,
            @Setting(name = "action", byDefault = "wait") Action action,
            @Child(name = "to") Target to,
            Source source)
            implements Checker {
        @Override
        public Kind kind() {
            return Kind.PING;
        }
    }

    /** Tests the link of the interface that has this address, or is in its network. */
    @Child(name = "intf")
    record Intf(
            @Setting(name = "ident", required = true) String ident,
            @Setting(name = "local_addr", required = true, in = "to") HostAddress localAddress,
            Source source)
            implements Checker, CustomXml {
        @Override
        public Kind kind() {
            return Kind.INTF;
        }

        @Override
        public void customize(XmlBuilder xml) {
            xml.set("when", when().word());
        }
    }

    /** Tests whether this node has the address. */
    @Child(name = "ip")
    record Ip(
            @Setting(name = "ident", required = true) String ident,
            @Setting(name = "when") When when,
            @Setting(name = "addr", required = true, in = "to") HostAddress address,
            @Setting(name = "interval", byDefault = "10", in = "to") Duration interval,
            Source source)
            implements Checker {
        @Override
        public Kind kind() {
            return Kind.IP;
        }
    }

    /** Runs a program of the user, which sets the resource. */
    @Child(name = "custom")
    record Custom(
            @Setting(name = "ident", required = true) String ident,
            @Setting(name = "when", required = true) When when,
            @Setting(name = "exec", required = true) String exec,
            @Setting(name = "arg") String arguments,
            @Setting(name = "action", byDefault = "noaction") Action action,
            Source source)
            implements Checker {
        @Override
        public Kind kind() {
            return Kind.CUSTOM;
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
    @Child(name = "module")
    record Module(
            @Setting(name = "ident") String ident,
            @Setting(name = "name", required = true) String name,
            @Child(name = "to") Target to,
            @Setting(name = "secure", byDefault = "off", in = "to") boolean secure,
            Source source)
            implements Checker {
        @Override
        public Kind kind() {
            return Kind.MODULE;
        }
    }

    /** Tests whether at least one witness answers a ping. */
    @Child(name = "splitbrain")
    record Splitbrain(
            @Setting(name = "ident", required = true) String ident,
            @Setting(name = "arg", required = true) List<HostAddress> witnesses,
            Source source)
            implements Checker, CustomXml {
        public Splitbrain {
            witnesses = List.copyOf(witnesses);
        }

        @Override
        public Kind kind() {
            return Kind.SPLITBRAIN;
        }

        @Override
        public void customize(XmlBuilder xml) {
            List<String> hosts = witnesses.stream().map(HostAddress::host).toList();
            xml.remove("arg").set("exec", "ping").set("arg", String.join(" ", hosts));
        }
    }

    /** {@code <to>}: what is tested, how often, and how long an answer may take. */
    record Target(
            @Setting(name = "addr", required = true) HostAddress address,
            @Setting(name = "port", max = 65535) int port,
            @Setting(name = "interval", byDefault = "10") Duration interval,
            @Setting(name = "timeout", byDefault = "5") Duration timeout) {}

    /**
     * When a checker runs: always ({@code pre}), or while the scripts of this name have started the
     * application.
     */
    enum When implements Word {
        PRE,
        PRIM,
        SECOND,
        BOTH
    }

    /** What the generated rule does when the resource is down. */
    enum Action implements Word {
        STOP,
        STOPSTART,
        RESTART,
        WAIT,
        NOACTION
    }
}

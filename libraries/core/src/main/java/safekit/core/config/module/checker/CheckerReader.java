package safekit.core.config.module.checker;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;
import safekit.core.config.cluster.Names;
import safekit.core.config.module.application.ScriptReader;
import safekit.core.config.module.checker.Checker.Action;
import safekit.core.config.module.checker.Checker.Target;
import safekit.core.config.module.checker.Checker.When;
import safekit.core.config.module.service.Mode;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.RecordReader;
import safekit.core.config.xml.XmlElement;

/** Reads {@code <check>}. */
public final class CheckerReader {
    private static final int WEB_PORT = 9010;
    private static final int SECURE_WEB_PORT = 9453;

    private final Mode mode;
    private final List<Checker> checkers = new ArrayList<>();

    private CheckerReader(Mode mode) {
        this.mode = mode;
    }

    /**
     * The checkers of all {@code <check>} elements in one list. One {@code <check>} may stand
     * inside another, as in some existing files.
     */
    public static List<Checker> checkers(ElementReader service, Mode mode) {
        var all = new CheckerReader(mode);
        service.children("check").forEach(each -> all.check(service, each));
        return all.checkers;
    }

    private void check(ElementReader parent, XmlElement element) {
        ElementReader reader = parent.open(element);
        for (Checker.Kind kind : Checker.Kind.values()) {
            reader.children(kind.tag());
        }
        for (XmlElement nested : reader.children("check")) {
            reader.findings()
                    .warning(
                            nested.at(),
                            "<check> inside <check>",
                            "its checkers are treated as if they were in the outer one",
                            "remove the inner tag");
        }
        for (XmlElement child : element.children()) {
            if (child.name().equals("check")) {
                check(reader, child);
            } else {
                Checker.Kind.of(child.name())
                        .map(kind -> checker(kind, reader.open(child)))
                        .ifPresent(checkers::add);
            }
        }
    }

    /** Returns null after an error that leaves no usable checker. */
    private @Nullable Checker checker(Checker.Kind kind, ElementReader reader) {
        if (kind != Checker.Kind.MODULE) {
            Names.check(reader, "ident");
        }
        return switch (kind) {
            case TCP -> tcp(reader);
            case HTTP -> http(reader);
            case PING -> ping(reader);
            case INTF -> intf(reader);
            case IP -> ip(reader);
            case CUSTOM -> custom(reader);
            case MODULE -> module(reader);
            case SPLITBRAIN -> splitbrain(reader);
        };
    }

    private static @Nullable Checker tcp(ElementReader reader) {
        ElementReader to = reader.section("to");
        var target = to.as(Target.class);
        var address = (HostAddress) target.get("addr");
        if (to.required("port").isEmpty()) {
            target.set("port", 0);
        }
        Checker tcp = withAction(reader, Checker.Tcp.class).set("to", target.read()).read();
        return hasTarget(reader, address) ? tcp : null;
    }

    private static @Nullable Checker http(ElementReader reader) {
        ElementReader to = reader.section("to");
        HttpTarget target = to.read(HttpTarget.class);
        HostAddress address =
                target.check(to) ? target.location().address() : HostAddress.UNREADABLE;
        Checker http = withAction(reader, Checker.Http.class).set("to", target).read();
        return hasTarget(reader, address) ? http : null;
    }

    private static <T> RecordReader<T> withAction(ElementReader reader, Class<T> kind) {
        boolean pre = reader.text("when", "").equals(When.PRE.word());
        return reader.as(kind)
                .byDefault("when", When.PRIM)
                .byDefault("action", pre ? Action.WAIT : Action.RESTART);
    }

    private static @Nullable Checker ping(ElementReader reader) {
        Target to = reader.section("to").as(Target.class).set("port", 0).read();
        Checker ping = reader.as(Checker.Ping.class).set("to", to).read();
        return hasTarget(reader, to.address()) ? ping : null;
    }

    private static @Nullable Checker intf(ElementReader reader) {
        Checker.Intf intf = reader.read(Checker.Intf.class);
        allowOnlyPre(reader);
        return hasTarget(reader, intf.localAddress()) ? intf : null;
    }

    private @Nullable Checker ip(ElementReader reader) {
        When usual = mode == Mode.MIRROR ? When.PRIM : When.BOTH;
        Checker.Ip ip = reader.as(Checker.Ip.class).byDefault("when", usual).read();
        reader.expect("when", ip.when() == When.PRIM || ip.when() == When.BOTH, "prim or both");
        return hasTarget(reader, ip.address()) ? ip : null;
    }

    private static Checker custom(ElementReader reader) {
        var custom = reader.as(Checker.Custom.class).byDefault("when", When.PRIM).read();
        boolean valid = ShellWords.split(custom.arguments()) != null;
        reader.expect("arg", valid, "words as in a shell, each quote closed");
        return custom;
    }

    private static @Nullable Checker module(ElementReader reader) {
        var module = reader.as(Checker.Module.class);
        var target = reader.section("to").as(Target.class);
        target.byDefault("port", (boolean) module.get("secure") ? SECURE_WEB_PORT : WEB_PORT);
        if (!reader.hasChild("to")) {
            target.set("addr", HostAddress.parse("127.0.0.1"));
        }
        Target to = target.read();
        module.byDefault("ident", module.get("name") + "_" + to.address().host());
        Checker checker = module.set("to", to).read();
        return to.address().equals(HostAddress.UNREADABLE) ? null : checker;
    }

    private static Checker splitbrain(ElementReader reader) {
        var checker = reader.as(Checker.Splitbrain.class).set("ident", reader.required("ident"));
        reader.expect("exec", reader.required("exec").equals("ping"), "ping");
        allowOnlyPre(reader);
        return checker.parse("arg", text -> witnesses(reader, text)).read();
    }

    private static List<HostAddress> witnesses(ElementReader reader, String text) {
        String expected = "addresses or names separated by blanks";
        List<String> words = ScriptReader.words(text);
        reader.expect("arg", !words.isEmpty(), expected);
        List<HostAddress> addresses = new ArrayList<>();
        for (String word : words) {
            HostAddress address = HostAddress.parse(word);
            if (address == null) {
                reader.invalid("arg", word, expected, "");
            } else {
                addresses.add(address);
            }
        }
        return addresses;
    }

    private static void allowOnlyPre(ElementReader reader) {
        reader.expect("when", reader.text("when", "").equals("pre"), "pre");
    }

    /** Whether there is a {@code <to>} with a valid address. Reports a missing element. */
    private static boolean hasTarget(ElementReader reader, HostAddress address) {
        if (!reader.hasChild("to")) {
            reader.error("the checker has no <to>", "it says what is tested", "add <to .../>");
        }
        return !address.equals(HostAddress.UNREADABLE);
    }
}

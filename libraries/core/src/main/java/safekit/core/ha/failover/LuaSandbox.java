package safekit.core.ha.failover;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Buffer;
import org.luaj.vm2.Globals;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaFunction;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaUserdata;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.BaseLib;
import org.luaj.vm2.lib.DebugLib;
import org.luaj.vm2.lib.MathLib;
import org.luaj.vm2.lib.StringLib;
import org.luaj.vm2.lib.TableLib;
import org.luaj.vm2.lib.VarArgFunction;

/**
 * Runs a Lua text that is not trusted to end or to stay small. The text has ordinary Lua without
 * files, processes, clock, random numbers, coroutines and string patterns, and there are limits on
 * its steps, memory and depth of calls. The same text always gives the same result. This is the
 * only class that uses luaj.
 *
 * <p>Values that Lua hands to Java: strings and numbers arrive as strings, tables as maps in no
 * particular order, objects as what Java returned before, and anything else as the name of its type
 * between brackets.
 */
final class LuaSandbox {
    private static final int STEPS_MAX = 100_000;
    private static final int DEPTH_MAX = 100;
    private static final int VALUES_MAX = 250;
    private static final int STRING_MAX = 10_000;

    /** The most memory that a Lua text may use, roughly in bytes. */
    private static final long MEMORY_MAX = 4_000_000;

    /**
     * The form of luaj's error messages: the name that we give to the text, the line, a sentence,
     * sometimes a token.
     */
    private static final Pattern MESSAGE =
            Pattern.compile("=?lua:(\\d+):? (.*?)( [0-9]+ \\(.*\\))?", Pattern.DOTALL);

    private static final List<String> NOT_SAFE =
            List.of("collectgarbage", "dofile", "load", "loadfile", "print", "xpcall");
    private static final List<String> STRINGS =
            List.of("byte", "char", "format", "len", "lower", "rep", "reverse", "sub", "upper");

    /**
     * The forbidden functions of {@code string}: {@code dump}, and those that match a pattern,
     * which can take forever within one step.
     */
    private static final List<String> PATTERNS = List.of("dump", "find", "gmatch", "gsub", "match");

    private static final List<String> RANDOM_FUNCTIONS = List.of("random", "randomseed");
    private static final List<String> TABLES = List.of("insert", "remove", "sort");

    private final Limits limits = new Limits();
    private final Globals globals = new Globals();

    /**
     * A Java function that Lua can call. It throws {@link IllegalArgumentException} for an error in
     * the Lua text.
     */
    interface Host {
        @Nullable Object call(List<Object> arguments);
    }

    LuaSandbox() {
        LuaTable packages = new LuaTable();
        packages.set("loaded", new LuaTable());
        globals.set("package", packages);
        new BaseLib().call(LuaValue.NIL, globals);
        new StringLib().call(LuaValue.NIL, globals);
        new TableLib().call(LuaValue.NIL, globals);
        new MathLib().call(LuaValue.NIL, globals);
        globals.set("package", LuaValue.NIL);
        LuaC.install(globals);
        globals.debuglib = limits;
        LuaValue tostring = globals.get("tostring");
        globals.set("tostring", function(args -> shown(tostring, args)));
        globals.set("string", strings(globals.get("string")));
        globals.set("table", tables(globals.get("table")));
        forbid(globals, "", NOT_SAFE);
        forbid(globals.get("math"), "math.", RANDOM_FUNCTIONS);
        forbid(globals.get("string"), "string.", PATTERNS);
    }

    // ---- what Java gives to Lua and gets from it

    /** Gives the Lua text a function. */
    void define(String name, Host body) {
        globals.set(name, host(body));
    }

    /** Gives the Lua text a table of constants; the value of each is its name. */
    void define(String name, List<String> constants) {
        LuaTable table = new LuaTable();
        constants.forEach(each -> table.set(each, each));
        globals.set(name, table);
    }

    /**
     * Gives the Lua text an object with one method. The text may add values to the object; the sum
     * is the object again.
     */
    void define(String name, String method, Host body, Host added) {
        LuaTable methods = new LuaTable();
        methods.set(method, host(body));
        LuaTable behaviour = new LuaTable();
        behaviour.set(LuaValue.INDEX, methods);
        behaviour.set(LuaValue.METATABLE, LuaValue.valueOf(name));
        LuaValue object = new LuaUserdata(name, behaviour);
        Function<Varargs, Varargs> add =
                args -> {
                    call(added, List.of(plain(args.arg(args.arg1().isuserdata() ? 2 : 1))));
                    return object;
                };
        behaviour.set(LuaValue.ADD, function(add));
        globals.set(name, object);
    }

    /** The line of the Lua text that runs now. */
    int line() {
        return limits.line();
    }

    /** Runs a Lua text. */
    void run(String text) throws LuaFailure {
        // luaj keeps the methods of strings in a static field.
        synchronized (LuaSandbox.class) {
            LuaTable methods = new LuaTable();
            methods.set(LuaValue.INDEX, globals.get("string"));
            methods.set(LuaValue.METATABLE, LuaValue.valueOf("string"));
            LuaString.s_metatable = methods;
            try {
                globals.load(text, "=lua").call();
            } catch (LuaError error) {
                String message = String.valueOf(error.getMessage()).strip();
                Matcher parts = MESSAGE.matcher(message);
                throw parts.matches()
                        ? new LuaFailure(Integer.parseInt(parts.group(1)), parts.group(2).strip())
                        : new LuaFailure(1, message);
            } catch (StackOverflowError deep) {
                throw new LuaFailure(1, "the text is nested too deeply");
            } finally {
                LuaString.s_metatable = null;
            }
        }
    }

    private static LuaFunction host(Host body) {
        return function(args -> {
            List<Object> plain = new ArrayList<>();
            for (int i = 1; i <= args.narg(); i++) {
                plain.add(plain(args.arg(i)));
            }
            Object result = call(body, plain);
            return result == null ? LuaValue.NONE : new LuaUserdata(result);
        });
    }

    private static @Nullable Object call(Host body, List<Object> arguments) {
        try {
            return body.call(arguments);
        } catch (IllegalArgumentException refused) {
            throw new LuaError(String.valueOf(refused.getMessage()));
        }
    }

    private static Object plain(LuaValue value) {
        if (value instanceof LuaTable table) {
            Map<Object, Object> map = new LinkedHashMap<>();
            for (Varargs next = table.next(LuaValue.NIL); !next.isnil(1); ) {
                map.put(
                        next.isnumber(1) ? next.arg1().toint() : shallow(next.arg1()),
                        shallow(next.arg(2)));
                next = table.next(next.arg1());
            }
            return map;
        }
        return shallow(value);
    }

    private static Object shallow(LuaValue value) {
        if (value.isuserdata()) {
            return value.touserdata();
        }
        return value.isstring() ? value.tojstring() : "[" + value.typename() + "]";
    }

    // ---- what the Lua text may use of Lua's libraries

    private static void forbid(LuaValue library, String prefix, List<String> names) {
        for (String name : names) {
            library.set(
                    name,
                    function(args -> {
                        throw new LuaError(prefix + name + " is not available here");
                    }));
        }
    }

    private LuaTable strings(LuaValue all) {
        LuaTable strings = new LuaTable();
        for (String name : STRINGS) {
            LuaValue original = all.get(name);
            strings.set(
                    name,
                    function(args -> {
                        long times = name.equals("rep") ? args.optint(2, 1) : 1;
                        limits.spend(length(args) * Math.max(1, times));
                        return Limits.small(original.invoke(args));
                    }));
        }
        return strings;
    }

    private static long length(Varargs args) {
        long length = 100;
        for (int i = 1; i <= args.narg(); i++) {
            length += 100 + (args.arg(i) instanceof LuaString string ? string.length() : 0);
        }
        return length;
    }

    private LuaTable tables(LuaValue all) {
        LuaTable tables = new LuaTable();
        for (String name : TABLES) {
            LuaValue original = all.get(name);
            tables.set(
                    name,
                    function(args -> {
                        limits.spend(args.checktable(1).length());
                        return original.invoke(args);
                    }));
        }
        tables.set("pack", all.get("pack"));
        tables.set("concat", function(this::concat));
        tables.set("unpack", function(LuaSandbox::unpack));
        return tables;
    }

    private LuaValue concat(Varargs args) {
        LuaTable table = args.checktable(1);
        LuaString between = args.optstring(2, LuaValue.EMPTYSTRING);
        int last = args.optint(4, table.length());
        Buffer all = new Buffer();
        for (long i = args.optint(3, 1); i <= last; i++) {
            LuaString next = table.get((int) i).checkstring();
            limits.spend(1L + next.length() + between.length());
            all.append(next);
            if (i < last) {
                all.append(between);
            }
        }
        return Limits.small(all.tostring()).arg1();
    }

    private static Varargs unpack(Varargs args) {
        LuaTable table = args.checktable(1);
        int first = args.optint(2, 1);
        int last = args.optint(3, table.length());
        if ((long) last - first >= VALUES_MAX) {
            throw new LuaError("too many values");
        }
        return table.unpack(first, last);
    }

    /**
     * Lua's {@code tostring} without the address of a table or function, which is different each
     * time.
     */
    private static Varargs shown(LuaValue tostring, Varargs args) {
        LuaValue value = args.arg1();
        boolean plain = value.isnil() || value.isboolean() || value.isstring();
        return plain ? tostring.invoke(args) : LuaValue.valueOf(value.typename());
    }

    private static LuaFunction function(Function<Varargs, Varargs> body) {
        return new VarArgFunction() {
            @Override
            public Varargs invoke(Varargs args) {
                return body.apply(args);
            }
        };
    }

    /** Counts steps, memory and depth. luaj calls this object before each call and each step. */
    private static final class Limits extends DebugLib {
        private final List<Frame> frames = new ArrayList<>();
        private int steps;
        private long memory;

        /** A call that has not returned yet. The function is null when Java runs it. */
        private static final class Frame {
            private final @Nullable LuaClosure function;
            private final LuaValue[] registers;
            private int place;

            Frame(@Nullable LuaClosure function, LuaValue[] registers) {
                this.function = function;
                this.registers = registers;
            }
        }

        void spend(long bytes) {
            memory += Math.max(0, bytes);
            if (memory > MEMORY_MAX) {
                throw new LuaError("the text needs too much memory");
            }
        }

        static Varargs small(Varargs result) {
            if (result.narg() > VALUES_MAX) {
                throw new LuaError("too many values");
            }
            if (result.arg1() instanceof LuaString string && string.length() > STRING_MAX) {
                throw new LuaError("a string of more than " + STRING_MAX + " bytes");
            }
            return result;
        }

        int line() {
            Frame frame = frames.isEmpty() ? null : frames.getLast();
            return frame == null || frame.function == null
                    ? 1
                    : frame.function.p.lineinfo[frame.place];
        }

        @Override
        public void onCall(LuaFunction function) {
            push(new Frame(null, LuaValue.NOVALS));
        }

        @Override
        public void onCall(LuaClosure function, Varargs rest, LuaValue[] registers) {
            small(rest);
            push(new Frame(function, registers));
        }

        private void push(Frame frame) {
            if (frames.size() == DEPTH_MAX) {
                throw new LuaError("functions call each other too deeply");
            }
            frames.add(frame);
        }

        @Override
        public void onReturn() {
            frames.removeLast();
        }

        @Override
        public void onInstruction(int place, Varargs values, int top) {
            Frame frame = frames.getLast();
            frame.place = place;
            if (++steps > STEPS_MAX) {
                throw new LuaError("the text does not end within " + STEPS_MAX + " steps");
            }
            if (frame.function != null) {
                step(frame.function.p.code[place], frame.registers);
            }
        }

        /** Counts the memory that this instruction takes. */
        private void step(int instruction, LuaValue[] registers) {
            int first = Lua.GETARG_B(instruction);
            int last = Lua.GETARG_C(instruction);
            switch (Lua.GET_OPCODE(instruction)) {
                case Lua.OP_NEWTABLE -> spend(100 + 16L * (first + last));
                case Lua.OP_CLOSURE -> spend(100);
                case Lua.OP_CONCAT -> {
                    long length = 0;
                    for (int i = first; i <= last; i++) {
                        length += registers[i] instanceof LuaString string ? string.length() : 30;
                    }
                    spend(length);
                    if (length > STRING_MAX) {
                        throw new LuaError("a string of more than " + STRING_MAX + " bytes");
                    }
                }
                default -> {}
            }
        }

        @Override
        public String traceback(int level) {
            return "";
        }
    }
}

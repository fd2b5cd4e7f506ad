import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads a class list of Java and prints the lines that make Java resolve, in the archive, what these
 * classes refer to. Java writes such lines itself, but only for code that has run, and a build
 * cannot run a mirror. Without them each process makes hundreds of lambdas while it starts.
 */
final class References {
    /** The classes whose lambdas are worth their room in the archive. */
    private static final Pattern WITH_LAMBDAS =
            Pattern.compile(
                    "(safekit|org/sqlite|jdk/internal/foreign|java/util/regex)/.*"
                            + "|java/util/(Comparator|stream/Collectors)");

    private References() {}

    public static void main(String[] arguments) throws IOException {
        var names = new TreeSet<String>();
        for (String line : Files.readAllLines(Path.of(arguments[0]))) {
            if (!line.startsWith("#") && !line.startsWith("@")) {
                names.add(line.split(" ", 2)[0]);
            }
        }
        for (String name : names) {
            try (InputStream code = ClassLoader.getSystemResourceAsStream(name + ".class")) {
                if (code != null) { // Another release of Java may lack a class.
                    System.out.println(line(name, code.readAllBytes()));
                }
            }
        }
    }

    private static String line(String name, byte[] code) {
        boolean lambdas = WITH_LAMBDAS.matcher(name).matches();
        var line = new StringBuilder("@cp " + name);
        for (PoolEntry entry : ClassFile.of().parse(code).constantPool()) {
            if (entry instanceof ClassEntry
                    || entry instanceof MemberRefEntry
                    || (lambdas && entry instanceof InvokeDynamicEntry)) {
                line.append(' ').append(entry.index());
            }
        }
        return line.toString();
    }
}

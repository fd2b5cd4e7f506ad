package safekit.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XpathGetTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    //user/var[@name='SERVICES']/@value | safeconf.xml | 0 | "a & b;"
                    //user/var[@name='NONE']/@value     | safeconf.xml | 0 | ""
                    //var/@name                         | safeconf.xml | 0 | SERVICES;PORT;
                    count(//var)                        | safeconf.xml | 0 | 2;
                    //var[                              | safeconf.xml | 2 | ""
                    //var                               | missing.xml  | 1 | ""
                    """)
    void it_prints_one_line_for_each_value(
            String expression, String file, int code, String lines, @TempDir Path directory)
            throws IOException {
        Files.writeString(
                directory.resolve("safeconf.xml"),
                """
                <!DOCTYPE safe>
                <safe><service><user>
                  <var name="SERVICES" value="a &amp; b"/><var name="PORT" value="80"/>
                </user></service></safe>
                """);
        var out = new ByteArrayOutputStream();

        int result =
                XpathGet.run(
                        List.of(expression, directory.resolve(file).toString()),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(OutputStream.nullOutputStream(), true, UTF_8));

        assertThat(result).isEqualTo(code);
        assertThat(out.toString(UTF_8).replace('\n', ';')).isEqualTo(lines);
    }
}

package safekit.api.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Kind;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.job.JobReport;

/** What every operation must have. */
class CatalogTest {
    private static final Set<Class<?>> SCALARS =
            Set.of(
                    String.class,
                    Integer.class,
                    Long.class,
                    Double.class,
                    Boolean.class,
                    byte[].class);

    @Test
    void each_operation_has_a_role_that_fits_its_kind() {
        assertThat(Catalog.all())
                .hasSizeGreaterThan(100)
                .allSatisfy(each -> {
                    assertThat(each.role()).as(each.name()).isNotNull();
                    if (each.kind() == Kind.ACTION) {
                        assertThat(each.role())
                                .as("%s changes something", each.name())
                                .isNotEqualTo(Role.MONITOR);
                    }
                });
    }

    @Test
    void each_result_has_a_json_form() {
        var faults = new ArrayList<String>();
        Catalog.all().forEach(each -> findNonJson(each.resultType(), each.name(), faults));

        assertThat(faults).isEmpty();
    }

    @Test
    void a_type_without_a_json_form_is_found() {
        record Bad(List<Path> files, Map<Integer, String> names, Object anything) {}
        var faults = new ArrayList<String>();

        findNonJson(Bad.class, "bad", faults);

        assertThat(faults).hasSize(3);
    }

    @Test
    void each_query_returns_data() {
        assertThat(Catalog.all())
                .filteredOn(each -> each.kind() != Kind.ACTION && !each.is(Trait.PEER))
                .filteredOn(each -> each.resultType() == Done.class)
                .extracting(Operation::name)
                .isEmpty();
    }

    @Test
    void each_command_is_explained() {
        var missing = new ArrayList<String>();
        for (Operation<?> each : Catalog.all()) {
            if (each.is(Trait.PEER) || each.is(Trait.PLUMBING)) {
                continue;
            }
            if (each.summary().isEmpty() || each.examples().isEmpty()) {
                missing.add(each.name() + " needs a summary and an example");
            }
            for (Parameter<?> parameter : each.parameters()) {
                if (parameter.placement() != Parameter.Placement.HIDDEN
                        && parameter.description().isEmpty()) {
                    missing.add(each.name() + " does not describe " + parameter.key());
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    private static void findNonJson(Type type, String where, List<String> faults) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            boolean map = generic.getRawType() == Map.class && arguments[0] == String.class;
            if (map || generic.getRawType() == List.class) {
                findNonJson(arguments[arguments.length - 1], where, faults);
                return;
            }
        } else if (type instanceof Class<?> plain) {
            if (plain.isPrimitive() || plain.isEnum() || SCALARS.contains(plain)) {
                return;
            }
            if (plain.isRecord()) {
                for (RecordComponent each : plain.getRecordComponents()) {
                    if (each.getName().startsWith("is")) {
                        faults.add(where + "." + each.getName() + " is dropped by jackson-jr");
                    }
                    // A job holds the result of any operation.
                    if (plain != JobReport.class || !each.getName().equals("result")) {
                        findNonJson(each.getGenericType(), where + "." + each.getName(), faults);
                    }
                }
                return;
            }
        }
        faults.add(where + " is a " + type.getTypeName());
    }
}

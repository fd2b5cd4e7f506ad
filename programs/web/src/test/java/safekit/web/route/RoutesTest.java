package safekit.web.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import safekit.api.Operation;

class RoutesTest {
    private static List<String> operations() {
        return Routes.all().stream().map(Route::operation).map(Operation::name).toList();
    }

    @Test
    void each_line_of_the_table_names_an_operation() {
        assertThat(operations())
                .containsAll(Routes.table().stream().map(cells -> cells.get(1)).toList());
    }

    @Test
    void each_route_is_found_by_its_own_path() {
        assertThat(Routes.all()).hasSizeGreaterThan(100);
        for (Route route : Routes.all()) {
            List<String> path =
                    route.segments().stream()
                            .map(each -> Route.isVariable(each) ? "x" : each)
                            .toList();
            var match = Objects.requireNonNull(Routes.find(path).get(route.method()));
            assertThat(match.route()).as(route.path()).isSameAs(route);
            assertThat(route.fields().keySet())
                    .as(route.path())
                    .containsAll(match.variables().keySet());
            assertThat(route.path())
                    .matches("(/([a-z][a-z_-]*|\\{[a-z]+}))+")
                    .doesNotStartWith("/nodes/");
        }
    }

    @Test
    void operations_that_are_closed_to_web_callers_have_no_route() {
        assertThat(operations())
                .doesNotContain(
                        "delivery apply",
                        "maintenance begin",
                        "upgrade run",
                        "module package",
                        "web settings");
        assertThat(Routes.all())
                .allSatisfy(route ->
                        assertThat(route.fields())
                                .doesNotContainKeys("user", "identity", "pid", "file"));
        // For the log it is a time; for other operations it is a path on the node.
        assertThat(Routes.all())
                .filteredOn(route -> route.fields().containsKey("from"))
                .extracting(route -> route.operation().name())
                .containsExactly("history log");
    }

    @Test
    void get_never_changes_anything() {
        assertThat(Routes.all())
                .filteredOn(route -> route.method().equals("GET"))
                .noneMatch(route -> route.operation().kind() == Operation.Kind.ACTION);
    }
}

package safekit.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static safekit.architecture.ArchitectureTest.ALL;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** safeadmin is a platform with features, as ARCHITECTURE.md describes. */
class FeaturesTest {
    private static final String ADMIN = "safekit.node.admin";
    private static final String PLATFORM = ADMIN + ".platform";

    /** The features on which others may build. Any other one can be deleted on its own. */
    private static final Set<String> SHARED =
            Set.of(
                    "arbiter",
                    "cluster",
                    "config",
                    "control",
                    "coverage",
                    "data",
                    "files",
                    "health",
                    "imports",
                    "maintenance",
                    "monitoring",
                    "release",
                    "restore");

    @Test
    void the_platform_knows_no_feature() {
        noClasses()
                .that()
                .resideInAPackage(PLATFORM + "..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage(ADMIN + "..").and(not(resideInAPackage(PLATFORM + ".."))))
                .check(ALL);
    }

    @Test
    void features_cannot_take_services_from_the_daemon() {
        classes()
                .that()
                .haveFullyQualifiedName(PLATFORM + ".Daemon")
                .should()
                .onlyHaveDependentClassesThat()
                .resideInAnyPackage(ADMIN, PLATFORM)
                .check(ALL);
    }

    @Test
    void each_package_has_one_entry_in_the_list() {
        var listed =
                ALL.get(ADMIN + ".Features").getConstructorCallsFromSelf().stream()
                        .map(call -> call.getTargetOwner())
                        .filter(type -> type.isAssignableTo(PLATFORM + ".Feature"))
                        .map(FeaturesTest::featureOf);
        assertThat(listed).containsExactlyInAnyOrderElementsOf(features());
    }

    @Test
    void features_build_only_on_shared_ones_and_without_cycles() {
        slices().matching(ADMIN + ".(*)..").should().beFreeOfCycles().check(ALL);
        for (String feature : features()) {
            if (!SHARED.contains(feature)) {
                String own = ADMIN + "." + feature + "..";
                classes()
                        .that()
                        .resideInAPackage(own)
                        .should()
                        .onlyHaveDependentClassesThat()
                        .resideInAnyPackage(ADMIN, own)
                        .check(ALL);
            }
        }
    }

    private static List<String> features() {
        return ALL.stream()
                .filter(type -> type.getPackageName().startsWith(ADMIN + "."))
                .map(FeaturesTest::featureOf)
                .filter(name -> !name.equals("platform"))
                .distinct()
                .toList();
    }

    private static String featureOf(JavaClass type) {
        return type.getPackageName().substring(ADMIN.length() + 1).split("[.]", 2)[0];
    }
}

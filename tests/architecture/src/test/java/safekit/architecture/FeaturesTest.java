package safekit.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static safekit.architecture.ArchitectureTest.ALL;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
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
                    "encryption",
                    "files",
                    "health",
                    "imports",
                    "maintenance",
                    "monitoring",
                    "release",
                    "replica",
                    "restore");

    /**
     * The members of ModuleHome that belong to no feature. A feature's file needs a hook in
     * Feature.
     */
    private static final Set<String> PLATFORM_FILES =
            Set.of(
                    "active",
                    "current",
                    "generationSlots",
                    "home",
                    "lock",
                    "log",
                    "name",
                    "opened",
                    "resources",
                    "safeconf",
                    "socket",
                    "userBin",
                    "userVar",
                    "userconfig");

    private static final Set<String> BETWEEN_PLATFORMS =
            Set.of("AccountOperations.EXCHANGE", "MonitoringOperations.STATUS_NODE");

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

    /** A feature's files and operations are declared in libraries, so imports do not show them. */
    @Test
    void the_platform_uses_only_its_own_files_of_a_module() {
        assertThat(
                        usedByPlatform(access ->
                                access.getTargetOwner().getSimpleName().equals("ModuleHome")))
                .contains("ModuleHome.safeconf")
                .map(member -> member.substring("ModuleHome.".length()))
                .isSubsetOf(PLATFORM_FILES);
    }

    @Test
    void the_platform_uses_only_its_own_operations() {
        assertThat(
                        usedByPlatform(access ->
                                access instanceof JavaFieldAccess field
                                        && field.getTarget()
                                                .getRawType()
                                                .getName()
                                                .equals("safekit.api.Operation")
                                        && field.getTargetOwner()
                                                .getPackageName()
                                                .equals("safekit.api.catalog")))
                .isNotEmpty()
                .allMatch(name ->
                        name.matches("(Job|Event)Operations\\..*")
                                || BETWEEN_PLATFORMS.contains(name));
    }

    private static List<String> usedByPlatform(Predicate<JavaAccess<?>> wanted) {
        return ALL.that(resideInAPackage(PLATFORM + "..")).stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(wanted)
                .map(access -> access.getTargetOwner().getSimpleName() + "." + access.getName())
                .distinct()
                .toList();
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

package safekit.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for the packages of all Maven modules. */
class ArchitectureTest {
    static final JavaClasses ALL =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("safekit");

    private static final int MAX_CLASSES = 40;

    /** Its phases and components refer to each other, and are hidden from all other packages. */
    private static final String STATE_MACHINE = "safekit.core.ha.mirror";

    /** Each package of the replication may use those below it. */
    private static final List<String> REPLICATION =
            List.of(
                    "safekit.replication",
                    "safekit.replication.patch",
                    "safekit.replication.replica",
                    "safekit.replication.verification",
                    "safekit.replication.secondary",
                    "safekit.replication.selection",
                    "safekit.replication.resync",
                    "safekit.replication.primary",
                    "safekit.replication.log",
                    "safekit.replication.stream",
                    "safekit.replication.tree",
                    "safekit.replication.settings",
                    "safekit.replication.quarantine");

    private static final SliceAssignment BY_PACKAGE =
            new SliceAssignment() {
                @Override
                public SliceIdentifier getIdentifierOf(JavaClass type) {
                    return SliceIdentifier.of(type.getPackageName());
                }

                @Override
                public String getDescription() {
                    return "packages";
                }
            };

    @Test
    void packages_are_small_and_have_no_cycles() {
        var sizes = new TreeMap<String, Integer>();
        for (JavaClass type : ALL) {
            if (type.isTopLevelClass() && !type.getSimpleName().equals("package-info")) {
                sizes.merge(type.getPackageName(), 1, Integer::sum);
            }
        }
        assertThat(sizes).hasSizeGreaterThan(50);
        sizes.remove(STATE_MACHINE);
        sizes.values().removeIf(size -> size <= MAX_CLASSES);
        assertThat(sizes).as("packages with more than %d classes", MAX_CLASSES).isEmpty();
        slices().assignedFrom(BY_PACKAGE).should().beFreeOfCycles().check(ALL);
    }

    /** With private fields, no class can change the state of another one. */
    @Test
    void the_state_machine_keeps_its_fields_private() {
        fields().that()
                .areDeclaredInClassesThat()
                .resideInAPackage(STATE_MACHINE)
                .and()
                .areNotFinal()
                .and()
                .doNotHaveFullName(STATE_MACHINE + ".Component.node")
                .should()
                .bePrivate()
                .check(ALL);
    }

    @Test
    void the_replication_is_used_from_above_only() {
        areUsedFromAboveOnly(REPLICATION);
        assertThat(ALL.stream().map(JavaClass::getPackageName).distinct())
                .filteredOn(name -> name.startsWith("safekit.replication"))
                .containsExactlyInAnyOrderElementsOf(REPLICATION);
    }

    @Test
    void the_packages_of_the_platform_are_used_from_above_only() {
        areUsedFromAboveOnly(
                Stream.of("", ".operation", ".table", ".supervision", ".proxy")
                        .map("safekit.node.admin.platform"::concat)
                        .toList());
    }

    private static void areUsedFromAboveOnly(List<String> packages) {
        for (int i = 1; i < packages.size(); i++) {
            noClasses()
                    .that()
                    .resideInAPackage(packages.get(i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packages.subList(0, i).toArray(String[]::new))
                    .check(ALL);
        }
    }
}

package safekit.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.GeneralCodingRules;
import org.junit.jupiter.api.Test;

/** Handlers return results, and only the dispatcher and the transport write to a caller. */
class HandlersTest {
    private static final JavaClasses NODE =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("safekit.node");

    @Test
    void only_the_dispatcher_and_the_transport_write_to_a_connection() {
        noClasses()
                .that()
                .resideInAPackage("safekit.node.admin.*..")
                .and()
                .resideOutsideOfPackages(
                        "safekit.node.admin.platform.operation",
                        "safekit.node.admin.platform.link",
                        "safekit.node.admin.web.gateway")
                .and() // The transports of SNMP's socket, of local steps and of the collector's
                // pipe.
                .haveNameNotMatching(
                        ".*\\.(snmp\\.SnmpCommands.*|platform\\.Daemon|support\\.Main)")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("safekit\\.node\\.local\\.Answer|safekit\\.api\\.Printer")
                .check(NODE);
    }

    @Test
    void handlers_do_not_use_the_standard_streams() {
        noClasses()
                .that()
                .resideInAPackage("safekit.node.admin.*..")
                .and()
                // They are processes of their own.
                .doNotHaveSimpleName("ReceiverMain")
                .and()
                .doNotHaveSimpleName("PatchMain")
                .and()
                .doNotHaveSimpleName("BackupImage")
                .should(GeneralCodingRules.ACCESS_STANDARD_STREAMS)
                .check(NODE);
    }
}

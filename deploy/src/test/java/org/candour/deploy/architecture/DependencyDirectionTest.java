package org.candour.deploy.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.journal.PersonalValueEraser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.JournalRepository;
import org.candour.application.common.store.Store;
import org.candour.application.policy.calendar.DeadlineRecalculator;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Imports run one way")
class DependencyDirectionTest {
  private static final JavaClasses CORE =
      ProductClasses.ALL.that(
          resideOutsideOfPackages(
              "org.candour.config..",
              "org.candour.web..",
              "org.candour.api..",
              "org.candour.deploy.."));

  @Test
  void the_classes_under_test_are_found() {
    assertFalse(CORE.isEmpty());
  }

  @Test
  void the_engine_and_domain_depend_only_on_the_jdk_and_each_other() {
    String[] pure =
        PackageDependencies.PURE.stream()
            .map(PackageDependencies::packageOf)
            .toArray(String[]::new);
    String[] allowed =
        Stream.concat(Stream.of("java..", "org.jspecify.annotations.."), Stream.of(pure))
            .toArray(String[]::new);
    classes()
        .that()
        .resideInAnyPackage(pure)
        .should()
        .onlyDependOnClassesThat(resideInAnyPackage(allowed))
        .because("the same code answers a page, a what-if and a partnership's own examples")
        .check(CORE);
  }

  @ParameterizedTest
  @MethodSource("org.candour.deploy.architecture.PackageDependencies#all")
  void no_package_imports_what_is_built_on_it(String packageName) {
    String[] allowed =
        PackageDependencies.mayImport(packageName).stream()
            .map(PackageDependencies::packageOf)
            .toArray(String[]::new);
    classes()
        .that()
        .resideInAPackage(PackageDependencies.packageOf(packageName))
        .should()
        .onlyDependOnClassesThat(
            resideOutsideOfPackage("org.candour..").or(resideInAnyPackage(allowed)))
        .allowEmptyShould(true)
        .check(CORE);
  }

  @Test
  void only_the_engine_calls_the_validators() {
    noClasses()
        .that()
        .resideOutsideOfPackage("org.candour.engine..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("org.candour.engine..").and(nameMatching(".*(Validator|Assessor)")))
        .because("validation in one place is the same for every caller")
        .check(CORE);
  }

  @Test
  void only_entries_accepted_by_the_engine_are_appended() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(JournalWriter.class, JournalRepository.class)
        .and()
        .doNotHaveSimpleName("RefusalChainWriter") // refusals are not accepted by the engine
        .should()
        .callMethodWhere(
            target(owner(type(JournalRepository.class))).and(target(nameMatching("append"))))
        .because("it hash-chains entries and splits out personal data")
        .check(CORE);
    noClasses()
        .that()
        .doNotBelongToAnyOf(
            CommandContext.class, DeadlineRecalculator.class) // the latter appends nothing
        .and()
        .resideOutsideOfPackage("org.candour.application.people") // starts a partnership's journal
        .and()
        .doNotHaveSimpleName("ServiceEntries") // WaysOutTest lists its callers
        .should()
        .callConstructor(JournalWriter.class, PartnershipId.class, Store.Tx.class, Instant.class)
        .check(CORE);
  }

  @Test
  void every_erasure_goes_through_the_class_that_evicts_cached_cases() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(PersonalValueEraser.class)
        .should()
        .callMethodWhere(
            target(owner(type(JournalRepository.class))).and(target(nameMatching("erase"))))
        .check(CORE);
    noClasses()
        .that()
        .doNotBelongToAnyOf(PartnershipData.class)
        .should()
        .callConstructor(PersonalValueEraser.class, PartnershipId.class, Store.Tx.class)
        .check(CORE);
  }

  @Test
  void every_package_has_its_place_in_the_order() {
    Set<String> placed = PackageDependencies.all().collect(Collectors.toCollection(TreeSet::new));
    Set<String> found =
        CORE.stream()
            .map(JavaClass::getPackageName)
            .filter(name -> name.startsWith("org.candour."))
            .map(
                name ->
                    name.replaceFirst("^org\\.candour\\.", "")
                        .replaceFirst("^((domain\\.)?\\w+).*", "$1"))
            .filter(name -> !name.equals("domain"))
            .collect(Collectors.toCollection(TreeSet::new));
    found.removeAll(placed);
    assertEquals(Set.of(), found);
  }
}

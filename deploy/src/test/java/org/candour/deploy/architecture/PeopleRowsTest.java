package org.candour.deploy.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import org.candour.application.common.store.AppointmentRepository;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The rows of people and appointments")
class PeopleRowsTest {
  @Test
  void are_written_only_with_an_entry_of_their_partnerships_journal() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName("org.candour.application.people.PartnershipJournal")
        .should()
        .callMethodWhere(
            target(owner(type(AppointmentRepository.class)))
                .and(target(nameMatching("upsertPerson|appoint|change"))))
        .because("they are read again only when that journal has a newer entry")
        .check(ProductClasses.ALL);
  }
}

package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.cases.family.Families.details;
import static org.candour.engine.PeopleFixtures.CLERK;
import static org.candour.engine.PeopleFixtures.MANAGER;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FamilyRulesTest {
  private static final CaseScenario WITH_MOTHER =
      CaseScenario.referred()
          .by(MANAGER)
          .does(
              added(
                  1,
                  "name=Ann Reed;relationship=mother;born=1990;address=1 High Street;ethnicity=roma;disability=Deaf;note=In a refuge;do-not-contact=yes"));

  private static final CaseScenario WITH_DATES =
      CaseScenario.referredUnder(Northshire.withHarmAndDates(Northshire.FIRST));

  private static JournalEvent added(int number, String details) {
    return new FamilyEvent.RelativeAdded(Family.relativeId(number), details(details));
  }

  private static VisibleCase seenBy(PersonId person, CaseScenario scenario) {
    return AccessEngine.visibleTo(
        scenario.caseFile(), scenario.assessment(), scenario.assessment(), person);
  }

  @ParameterizedTest
  @CsvSource({
    "address=1 High Street, name",
    "name=Al;born=2030-01-01, born",
    "name=Al;born=2000;died-on=1999, died-on",
    "name=Al;status=living;died-on=1999, died-on",
    "name=Al;relationship=son;related-to=relative-2, related-to",
    "name=Al;relationship=son;related-to=relative-9, related-to",
    "name=Al;related-to=relative-1, relationship",
    "name=Al;relationship=son;second-relationship=father;second-related-to=relative-1, relationship"
  })
  void refuses_bad_details_on_the_field_concerned(String details, String field) {
    assertThat(WITH_MOTHER.by(MANAGER).isRefused(added(2, details)))
        .extracting(Reason::field)
        .containsExactly(Optional.of(field));
  }

  @Test
  void accepts_a_relative_with_no_name_and_a_baby_who_is_due() {
    CaseScenario scenario =
        WITH_MOTHER
            .by(MANAGER)
            .does(
                added(2, "relationship=father"),
                added(3, "relationship=sibling;status=unborn;born=2026-06"));

    assertThat(seenBy(MANAGER, scenario).family().relatives()).hasSize(3);
  }

  private static FamilyMember firstSubject(PersonId reader, CaseScenario scenario) {
    Assessment assessment = scenario.assessment();
    Framework framework =
        scenario.caseFile().frameworkOf(assessment.reviews().get(0)).orElseThrow();
    return seenBy(reader, scenario).family().withFacts(assessment.facts(), framework).subject();
  }

  private static JournalEvent bornOn(String day) {
    return new ReviewEvent.FactsRecorded(details("born=" + day));
  }

  @Test
  void the_first_subject_is_unborn_until_a_date_of_birth_is_recorded() {
    CaseScenario due =
        WITH_DATES.by(MANAGER).does(changed("subject", "status=unborn;born=2026-06-20")).asked();
    CaseScenario born = due.by(MANAGER).does(bornOn("2026-03-01"));
    LocalDate today = LocalDate.of(2026, 3, 2);

    for (PersonId reader : List.of(MANAGER, CLERK)) {
      assertThat(firstSubject(reader, due).isUnborn()).isTrue();
      assertThat(firstSubject(reader, due).born().map(Value::displayText)).contains("20 June 2026");
      assertThat(firstSubject(reader, due).ageOn(today)).isEmpty();
      assertThat(firstSubject(reader, born).ageOn(today)).contains("1 day");
    }
    assertThat(born.by(MANAGER).isRefused(changed("subject", "status=unborn")))
        .extracting(Reason::field)
        .containsExactly(Optional.of("status"));
    CaseScenario died =
        born.by(MANAGER)
            .does(
                changed("subject", "status=died;died-on=2026-03-02"),
                CaseScenario.fact("died", CaseScenario.yes()));
    assertThat(firstSubject(MANAGER, died).hasDied()).as("before the due date").isTrue();
  }

  @Test
  void a_referral_gives_a_due_date_or_a_date_of_birth_but_not_both() {
    CaseScenario.By referrer =
        CaseScenario.blank(Northshire.withHarmAndDates(Northshire.FIRST), "Mon 2 Mar 2026 9:00")
            .by(PeopleFixtures.OFFICER);
    JournalEvent opened = new ReviewEvent.CaseOpened("NS-1");
    JournalEvent child = CaseScenario.fact("child", CaseScenario.yes());
    JournalEvent review = CaseScenario.opened("rapid", "police");
    JournalEvent due = changed("subject", "status=unborn;born=2026-06-20");

    assertThat(firstSubject(MANAGER, referrer.does(opened, child, review, due)).isUnborn())
        .isTrue();
    assertThat(referrer.isRefused(opened, child, bornOn("2026-01-05"), review, due))
        .extracting(Reason::field)
        .containsExactly(Optional.of("status"));
  }

  @Test
  void a_due_date_needs_a_baby_who_is_unborn() {
    CaseScenario.By manager = WITH_DATES.by(MANAGER);

    assertThat(manager.isRefused(bornOn("2026-06-20")))
        .singleElement()
        .satisfies(reason -> assertThat(reason.remedy().orElseThrow()).contains("“Unborn”"));
    assertThat(manager.isRefused(changed("subject", "born=2026-06-20")))
        .extracting(Reason::field)
        .containsExactly(Optional.of("born"));
    assertThat(
            CaseScenario.referredAfterADeath()
                .by(MANAGER)
                .isRefused(changed("subject", "status=unborn")))
        .extracting(Reason::field)
        .containsExactly(Optional.of("status"));
  }

  @Test
  void only_the_business_unit_changes_the_family_after_referral() {
    assertThat(WITH_MOTHER.by(PeopleFixtures.OFFICER).isRefused(added(2, "relationship=father")))
        .extracting(Reason::kind)
        .containsExactly(Reason.Kind.AUTHORITY);
  }

  @Test
  void an_entry_cannot_be_corrected_because_the_new_value_might_not_be_erasable() {
    JournalEvent correction =
        CaseScenario.corrects(WITH_MOTHER.last().sequence(), "ethnicity", new Value.Choice("arab"));

    assertThat(WITH_MOTHER.by(MANAGER).isRefused(correction)).isNotEmpty();
  }

  @Test
  void an_agency_sees_nothing_until_asked_and_then_only_what_it_needs_to_search() {
    assertThat(seenBy(CLERK, WITH_MOTHER).family().relatives()).isEmpty();

    VisibleCase asked =
        seenBy(
            CLERK,
            WITH_MOTHER
                .by(MANAGER)
                .does(added(2, "name=Wrong Person"), new FamilyEvent.RelativeRemoved("relative-2"))
                .asked());

    assertThat(asked.family().relatives()).hasSize(1);
    assertThat(asked.family().relatives().get(0).details())
        .containsOnlyKeys("name", "relationship", "born", "do-not-contact", "hide-address");
    assertThat(asked.journal()).noneMatch(entry -> entry.event() instanceof FamilyEvent);
  }

  private static JournalEvent changed(String member, String details) {
    return new FamilyEvent.FamilyMemberChanged(member, details(details));
  }

  private static List<String> addresses(PersonId reader, CaseScenario scenario) {
    return seenBy(reader, scenario).family().members().stream()
        .flatMap(member -> member.address().stream())
        .toList();
  }

  @Test
  void an_agency_does_not_see_an_address_with_a_warning_whoever_lives_there() {
    CaseScenario asked =
        WITH_MOTHER
            .by(MANAGER)
            .does(
                added(2, "name=Bo Reed;address=1 High Street, Ashmere"),
                added(3, "name=Cy Reed;address=2 Mill Lane;household=yes"),
                changed("subject", "address=Mill Lane"))
            .asked();
    CaseScenario warned =
        asked
            .by(MANAGER)
            .does(
                new ContactEvent.ContactDetailsRecorded(
                    "relative-3", Map.of("safety-warning", new Value.Text("In hiding"))));

    assertThat(addresses(CLERK, asked)).containsExactly("Mill Lane", "2 Mill Lane");
    assertThat(addresses(CLERK, warned)).isEmpty();
    assertThat(addresses(MANAGER, warned)).hasSize(4);
  }

  @Test
  void an_agency_that_has_answered_sees_only_corrections_to_names_and_birth_dates() {
    CaseScenario asked =
        CaseScenario.referred()
            .by(MANAGER)
            .does(added(1, "name=An Reed;born=1990;address=1 High Street"))
            .asked();
    JournalEvent change =
        changed("relative-1", "name=Ann Reed;born=1991;also-known-as=Ann Vale;address=2 Mill Lane");
    CaseScenario answered =
        asked
            .by(CLERK)
            .does(CaseScenario.returns("icb"))
            .by(MANAGER)
            .does(change, added(2, "name=Bo Reed"));

    assertThat(addresses(CLERK, asked.by(MANAGER).does(change))).containsExactly("2 Mill Lane");
    assertThat(seenBy(CLERK, answered).family().relatives())
        .extracting(FamilyMember::details)
        .containsExactly(details("name=Ann Reed;born=1991;address=1 High Street"));
  }
}

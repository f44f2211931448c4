package org.candour.application.people.organisations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Commands;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.people.EnrolledContact;
import org.candour.application.people.PeopleService;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Work that no one can do")
class UnheldWorkTest {
  private static final LocalDate TODAY = LondonTime.dayOf(TestStore.NOW);

  /** A case, and a school that has no contact. Jo works at another school. */
  private record Unit(DirectoryFixture fixture, String reference, String school, String josSchool) {
    static Unit on(TestStore db) {
      DirectoryFixture fixture = DirectoryFixture.on(db);
      String josSchool = fixture.addSchool("Oak School", "jo");
      String school = done(fixture.add(DirectoryFixture.school("Mill School", ""))).organisation();
      return new Unit(fixture, fixture.refer("ann", "council"), school, josSchool);
    }

    void giveAction(String agency) {
      fixture.onCase(
          reference,
          new ActionCommand.AgreeActions(
              "review-1",
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              List.of(
                  new ActionCommand.AgreeActions.Agreed(
                      "Train the staff",
                      agency,
                      Optional.empty(),
                      TODAY.plusDays(30),
                      Optional.of("All are trained"),
                      Optional.empty())),
              Optional.empty()));
    }

    void requestReturn(String agency, Map<String, PersonId> contacts) {
      done(
          fixture
              .casework()
              .returnRequests()
              .execute(
                  fixture.user("ann"),
                  reference,
                  new ReturnRequestCommand.RequestReturns(
                      "review-1",
                      "returns",
                      Set.of(agency),
                      List.of(),
                      contacts,
                      Map.of(),
                      Optional.empty(),
                      Optional.empty(),
                      Map.of(),
                      Map.of(),
                      true),
                  CommandOptions.now()));
    }

    Outcome<Optional<EnrolledContact>> addContact(String by, String agency, String person) {
      return fixture
          .casework()
          .caseContacts()
          .add(
              fixture.user(by),
              reference,
              new OrganisationCommand.AddContact(agency, DirectoryFixture.contact(person), true),
              true,
              CommandOptions.now());
    }

    List<String> inCase(String person) {
      return fixture.view(person, reference).permissions().unheld().stream()
          .map(work -> work.owner().label() + (work.invited() ? ", invited" : ""))
          .sorted()
          .toList();
    }

    List<String> vacanciesAtSchool() {
      return AgencyReturn.in(fixture.view("ann", reference).assessment()).stream()
          .filter(asked -> asked.agency().equals(school))
          .flatMap(asked -> asked.deadline().stream())
          .flatMap(due -> due.party().unassignedReason().stream())
          .toList();
    }

    List<String> onHome(String person) {
      return fixture
          .casework()
          .home()
          .today(fixture.user(person), true)
          .orElseThrow()
          .tasks()
          .rows()
          .stream()
          .filter(task -> task.about().startsWith("No one can do their work"))
          .map(task -> task.name().replaceFirst("Check the invitation for (.*)", "$1, invited"))
          .map(
              name ->
                  Sentence.capitalise(
                      name.replaceFirst("^(Add a contact for |Appoint )(the )?", "")))
          .sorted()
          .toList();
    }

    List<String> emailed(String person) {
      return fixture.mails().stream()
          .filter(mail -> mail.address().equals(DirectoryFixture.contact(person).address()))
          .flatMap(mail -> mail.items().stream())
          .map(MailItem::subject)
          .toList();
    }

    boolean opensCase(String person) {
      return fixture.casework().home().inCase(fixture.user(person), reference).isPresent();
    }
  }

  @Test
  void an_action_waits_for_its_new_contact_who_gets_it_without_the_case(TestStore db) {
    Unit unit = Unit.on(db);
    unit.giveAction(unit.josSchool());
    unit.giveAction("council");
    assertThat(unit.inCase("ann"))
        .isEqualTo(unit.onHome("ann"))
        .doesNotContain("Oak School", "Mill School");
    unit.giveAction(unit.school());
    assertThat(unit.inCase("ann")).isEqualTo(unit.onHome("ann")).contains("Mill School");
    assertThat(unit.onHome("jo")).isEmpty();

    EnrolledContact invited = done(unit.addContact("ann", unit.school(), "kim")).orElseThrow();
    assertThat(unit.inCase("ann")).isEqualTo(unit.onHome("ann")).contains("Mill School, invited");
    unit.fixture().accept("kim", invited.link().orElseThrow());

    assertThat(unit.inCase("ann"))
        .isEqualTo(unit.onHome("ann"))
        .noneMatch(line -> line.startsWith("Mill"));
    assertThat(unit.emailed("kim")).singleElement().asString().contains("action 3");
    assertThat(unit.opensCase("kim")).isFalse();
  }

  @Test
  void a_deadline_says_that_an_agencys_contact_has_been_invited(TestStore db) {
    Unit unit = Unit.on(db);
    unit.requestReturn(unit.school(), Map.of());
    assertThat(unit.vacanciesAtSchool()).containsOnly("This agency has no contact");

    done(unit.addContact("ann", unit.school(), "kim"));

    assertThat(unit.vacanciesAtSchool())
        .containsOnly("This agency’s contact has not accepted their invitation yet");
  }

  @Test
  void a_return_goes_once_to_a_contact_who_already_has_an_account(TestStore db) {
    Unit unit = Unit.on(db);
    unit.requestReturn(unit.school(), Map.of());
    assertThat(unit.inCase("ann")).contains("Mill School");
    assertThat(unit.onHome("ann")).contains("Mill School");
    assertThat(unit.addContact("jo", unit.school(), "jo")).isNotInstanceOf(Outcome.Done.class);
    assertThat(DirectoryFixture.refusedFields(unit.addContact("ann", "nowhere", "jo")))
        .containsExactly("organisation");

    done(unit.addContact("ann", unit.school(), "jo"));

    assertThat(unit.inCase("ann")).doesNotContain("Mill School");
    assertThat(unit.inCase("jo")).isEmpty();
    assertThat(unit.emailed("jo")).singleElement().asString().startsWith("Action needed");
  }

  @Test
  void a_colleague_takes_over_from_a_contact_who_has_left(TestStore db) {
    Unit unit = Unit.on(db);
    DirectoryFixture fixture = unit.fixture();
    PersonId jo = new PersonId("jo");
    fixture.accept(
        "kim",
        done(unit.addContact("ann", unit.josSchool(), "kim")).orElseThrow().link().orElseThrow());
    unit.requestReturn(unit.josSchool(), Map.of(unit.josSchool(), jo));
    assertThat(unit.inCase("ann")).doesNotContain("Oak School");
    PeopleService people = fixture.casework().people();
    people.view(fixture.user("ann"), Optional.empty()).orElseThrow().roster().held().stream()
        .filter(held -> held.appointment().person().equals(jo))
        .forEach(
            held ->
                done(
                    people.execute(
                        fixture.user("ann"), Commands.leave(held.id()), CommandOptions.now())));
    assertThat(unit.inCase("ann")).contains("Oak School");

    done(unit.addContact("ann", unit.josSchool(), "kim"));

    assertThat(unit.inCase("ann")).doesNotContain("Oak School");
    assertThat(unit.emailed("kim")).singleElement().asString().startsWith("Action needed");
  }
}

package org.candour.application.people.organisations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.people.organisations.DirectoryFixture.contact;
import static org.candour.application.people.organisations.DirectoryFixture.refusedFields;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.records.backfill.BackfillService;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Northshire;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.ReturnPeriod;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.validation.Journal;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Changing the request to one agency")
class ReturnChangesTest {
  private static final String REVIEW = "review-1";
  private static final String STEP = "returns";
  private static final LocalDate TODAY = LondonTime.dayOf(TestStore.NOW);

  /** A case in which Jo's school has been asked for a return, and has been emailed. */
  private record Asked(DirectoryFixture unit, String reference, String school) {
    static Asked on(TestStore db) {
      return in(DirectoryFixture.on(db));
    }

    static Asked in(DirectoryFixture unit) {
      done(
          unit.casework()
              .people()
              .execute(
                  unit.user("ann"),
                  new PersonCommand.NamePerson(
                      new PersonId("ann"), "Ann Carter", Optional.of("ann@council.example")),
                  CommandOptions.now()));
      String school = unit.addSchool("Mill School", "jo");
      String reference = unit.refer("ann", "council");
      done(
          unit.casework()
              .returnRequests()
              .execute(
                  unit.user("ann"),
                  reference,
                  new ReturnRequestCommand.RequestReturns(
                      REVIEW,
                      STEP,
                      Set.of(school),
                      List.of(),
                      Map.of(),
                      Map.of(),
                      Optional.empty(),
                      Optional.empty(),
                      Map.of(),
                      new ReturnPeriod(Optional.of(TODAY.minusYears(1)), Optional.empty())
                          .answers(),
                      true),
                  CommandOptions.now()));
      unit.mails();
      return new Asked(unit, reference, school);
    }

    Outcome<Optional<ReturnRequestService.NamedContact>> by(
        String person, ReturnChangeCommand command) {
      return unit.casework()
          .returnRequests()
          .change(unit.user(person), reference, command, CommandOptions.now());
    }

    CaseView view() {
      return unit.view("ann", reference);
    }

    List<String> tasks() {
      return unit.casework().home().view(unit.user("ann")).orElseThrow().datedTasks().stream()
          .map(row -> row.name())
          .toList();
    }

    AgencyReturn owed() {
      return AgencyReturn.find(view().assessment(), REVIEW, STEP, school).orElseThrow();
    }

    List<ReturnProposal> pending() {
      return ReturnProposal.pendingIn(view().assessment(), view().history());
    }

    Optional<ReturnView> formOf(String person) {
      return unit.casework()
          .returns()
          .view(unit.user(person), new ReturnLocator(reference, REVIEW, STEP, school));
    }

    ReturnChangeCommand answer(boolean agree, String reason) {
      return new ReturnChangeCommand.AnswerReturnProposal(
          REVIEW,
          STEP,
          school,
          pending().get(0).sequence(),
          agree,
          Optional.empty(),
          reason,
          false);
    }

    QuestionService questions() {
      return new QuestionService(
          unit.db().store(), unit.db().cache(unit.framework()), unit::now, TestStore.FILES);
    }

    /** Asks the school a question about its return, and returns the question's id. */
    long ask(String text) {
      var ask = new QuestionCommand.AskQuestion(Set.of(school), text, TODAY.plusDays(7));
      return done(questions().execute(unit.user("ann"), reference, ask, CommandOptions.now()))
          .all()
          .stream()
          .mapToLong(question -> question.id())
          .max()
          .orElseThrow();
    }

    void withdraw(long question) {
      var withdraw = new QuestionCommand.WithdrawQuestion(question);
      done(questions().execute(unit.user("ann"), reference, withdraw, CommandOptions.now()));
    }

    void nameContact(String person) {
      done(
          by(
              "ann",
              new ReturnChangeCommand.ChangeReturnContact(
                  REVIEW,
                  STEP,
                  school,
                  Optional.of(new PersonId(person)),
                  Optional.empty(),
                  true)));
    }

    /** Gives the school another member of staff, who has an account. */
    void addColleague(String name) {
      PersonId person = new PersonId(name);
      var people = unit.casework().people();
      var naming = new PersonCommand.NamePerson(person, name, Optional.of(contact(name).address()));
      done(people.execute(unit.user("ann"), naming, CommandOptions.now()));
      var staff =
          Commands.appoint(
              person, school, appointmentsOf("jo").get(0).appointment().holding(), TODAY);
      done(people.execute(unit.user("ann"), staff, CommandOptions.now()));
    }

    List<AppointmentStatus> appointmentsOf(String person) {
      return unit
          .casework()
          .people()
          .view(unit.user("ann"), Optional.empty())
          .orElseThrow()
          .roster()
          .held()
          .stream()
          .filter(held -> held.appointment().person().equals(new PersonId(person)))
          .toList();
    }

    void leave(String person) {
      for (AppointmentStatus held : appointmentsOf(person)) {
        done(
            unit.casework()
                .people()
                .execute(unit.user("ann"), Commands.leave(held.id()), CommandOptions.now()));
      }
    }

    void assertMailed(String address, String subject) {
      assertThat(unit.mails())
          .extracting(RenderedMail::address, RenderedMail::subject)
          .containsExactly(tuple(address, subject + " (" + reference + ")"));
    }
  }

  @Test
  void more_time_is_asked_of_the_business_unit_and_moves_the_date_only_when_agreed(TestStore db) {
    Asked asked = Asked.on(db);
    LocalDate due = asked.owed().dueDate().orElseThrow().minusDays(2);
    done(
        asked.by(
            "ann",
            new ReturnChangeCommand.ChangeReturnDueDate(
                REVIEW, STEP, asked.school(), due, "The panel meets early.")));
    ReturnChangeCommand ask =
        new ReturnChangeCommand.RequestMoreTime(
            REVIEW, STEP, asked.school(), due.plusDays(2), "The teacher is away.");
    assertThat(
            refusedFields(
                asked.by(
                    "jo",
                    new ReturnChangeCommand.RequestMoreTime(
                        REVIEW, STEP, asked.school(), due, ""))))
        .containsExactly("until", ReturnEvent.REASON);

    done(asked.by("jo", ask));
    asked.assertMailed("ann@council.example", "Action needed: Answer a request for more time");
    assertThat(asked.view().tasks())
        .anyMatch(shown -> shown.own() && shown.task().name().endsWith("for more time"));
    assertThat(asked.by("jo", asked.answer(true, ""))).isInstanceOf(Outcome.Refused.class);
    assertThat(refusedFields(asked.by("ann", asked.answer(false, ""))))
        .containsExactly(ReturnEvent.REASON);
    done(asked.by("ann", asked.answer(false, "The pack goes out first.")));
    asked.assertMailed("jo@school.example", "Your request for more time has been declined");
    assertThat(asked.owed().dueDate()).contains(due);

    done(asked.by("jo", ask));
    done(asked.by("ann", asked.answer(true, "")));
    asked.assertMailed("jo@school.example", "Your request for more time has been agreed");
    assertThat(asked.owed().dueDate()).contains(due.plusDays(2));
    assertThat(asked.pending()).isEmpty();

    // Only the panel's chair may go past the policy's deadline.
    done(
        asked.by(
            "jo",
            new ReturnChangeCommand.RequestMoreTime(
                REVIEW, STEP, asked.school(), due.plusDays(9), "Still away.")));
    assertThat(asked.by("ann", asked.answer(true, ""))).isInstanceOf(Outcome.Refused.class);
    assertThat(asked.pending()).hasSize(1);
  }

  @Test
  void more_time_is_asked_only_of_the_role_that_may_give_it_unless_that_is_vacant(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db, Northshire.extendedByDirector());
    Asked asked = Asked.in(unit);
    ReturnChangeCommand ask =
        new ReturnChangeCommand.RequestMoreTime(
            REVIEW,
            STEP,
            asked.school(),
            asked.owed().dueDate().orElseThrow().plusDays(2),
            "The teacher is away.");
    done(asked.by("jo", ask));
    asked.assertMailed("ann@council.example", "Action needed: Answer a request for more time");
    done(asked.by("ann", asked.answer(false, "No one can agree it yet.")));

    PersonId dee = new PersonId("dee");
    var people = unit.casework().people();
    done(
        people.execute(
            unit.user("ann"),
            new PersonCommand.NamePerson(dee, "Dee Ward", Optional.of("dee@council.example")),
            CommandOptions.now()));
    done(
        people.execute(
            unit.user("ann"),
            Commands.appoint(dee, "council", new HoldsPost("director"), TODAY),
            CommandOptions.now()));
    unit.mails();

    done(asked.by("jo", ask));
    asked.assertMailed("dee@council.example", "Action needed: Answer a request for more time");
  }

  @Test
  void a_proposed_colleague_without_an_account_is_the_contact_once_they_accept(TestStore db) {
    Asked asked = Asked.on(db);
    done(
        asked.by(
            "ann",
            new ReturnChangeCommand.ChangeReturnContact(
                REVIEW,
                STEP,
                asked.school(),
                Optional.of(new PersonId("jo")),
                Optional.empty(),
                true)));
    done(
        asked.by(
            "jo",
            new ReturnChangeCommand.ProposeColleague(
                REVIEW, STEP, asked.school(), contact("sam"), "")));
    assertThat(asked.unit().directory().contactsOf(asked.school())).hasSize(1);

    asked
        .unit()
        .accept(
            "sam",
            done(asked.by("ann", asked.answer(true, ""))).orElseThrow().link().orElseThrow());

    assertThat(asked.formOf("sam").orElseThrow().period().from()).contains(TODAY.minusYears(1));
    assertThat(
            AccessRecord.of(Journal.of(asked.view().history()))
                .representativesOf(asked.school())
                .contact())
        .contains(new PersonId("sam"));
    assertThat(asked.formOf("jo")).isPresent();
  }

  @Test
  void a_contacts_conflict_of_interest_asks_the_business_unit_for_another(TestStore db) {
    Asked asked = Asked.on(db);
    done(
        asked
            .unit()
            .casework()
            .access()
            .execute(
                asked.unit().user("jo"),
                asked.reference(),
                Commands.conflict("jo", "A neighbour."),
                CommandOptions.now()));
    Supplier<List<String>> conflicted =
        () ->
            asked
                .unit()
                .casework()
                .returnRequests()
                .respondents(asked.unit().user("ann"), asked.reference())
                .getOrDefault(asked.school(), Respondents.NONE)
                .conflicted();

    asked.assertMailed("ann@council.example", "Action needed: Name another contact for a return");
    assertThat(conflicted.get()).containsExactly("jo");
    assertThat(asked.tasks()).contains("Name another contact for Mill School");

    done(
        asked.by(
            "ann",
            new ReturnChangeCommand.ChangeReturnContact(
                REVIEW,
                STEP,
                asked.school(),
                Optional.empty(),
                Optional.of(contact("sam")),
                true)));
    assertThat(conflicted.get()).isEmpty();
    assertThat(asked.tasks()).doesNotContain("Name another contact for Mill School");
  }

  @Test
  void a_conflict_after_the_return_asks_for_another_contact_only_while_a_question_is_owed(
      TestStore db) {
    Asked asked = Asked.on(db);
    DirectoryFixture unit = asked.unit();
    String task = "Name another contact for Mill School";
    var change =
        new ReturnChangeCommand.ChangeReturnContact(
            REVIEW, STEP, asked.school(), Optional.empty(), Optional.of(contact("sam")), true);
    unit.onCase("jo", asked.reference(), Commands.sendReturn(asked.school(), "Seen twice."));
    assertThat(refusedFields(asked.by("ann", change))).containsExactly("agency");
    long question = asked.ask("When?");
    assertThat(asked.tasks()).doesNotContain(task);
    unit.mails();

    var conflict = Commands.conflict("jo", "A neighbour.");
    done(
        unit.casework()
            .access()
            .execute(unit.user("jo"), asked.reference(), conflict, CommandOptions.now()));
    assertThat(asked.tasks()).contains(task);
    asked.assertMailed("ann@council.example", "Action needed: Name another contact for a return");

    asked.withdraw(question);
    assertThat(asked.tasks()).doesNotContain(task);
    asked.ask("When?");
    assertThat(asked.tasks()).contains(task);

    done(asked.by("ann", change));
    assertThat(asked.tasks()).doesNotContain(task);
  }

  @Test
  void a_new_contact_is_emailed_only_the_questions_that_are_still_unanswered(TestStore db) {
    Asked asked = Asked.on(db);
    DirectoryFixture unit = asked.unit();
    asked.nameContact("jo");
    unit.onCase("jo", asked.reference(), Commands.sendReturn(asked.school(), "Seen twice."));
    asked.addColleague("sam");
    asked.withdraw(asked.ask("Who saw the bruise?"));
    long question = asked.ask("When was the bruise seen?");
    unit.mails();

    asked.nameContact("sam");

    assertThat(unit.mails())
        .singleElement()
        .satisfies(
            mail -> {
              assertThat(mail.address()).isEqualTo("sam@school.example");
              assertThat(mail.subject()).contains("question", asked.reference());
              assertThat(mail.items())
                  .singleElement()
                  .asString()
                  .contains("questions", "" + question);
              assertThat(mail.toString()).doesNotContain("bruise");
            });
  }

  @Test
  void a_contact_who_leaves_after_the_return_is_a_task_only_while_a_reply_is_owed(TestStore db) {
    Asked asked = Asked.on(db);
    BackfillService backfills = asked.unit().casework().backfills();
    String task = "Name another contact for Mill School";
    asked.nameContact("jo");
    asked.addColleague("sam");
    asked
        .unit()
        .onCase("jo", asked.reference(), Commands.sendReturn(asked.school(), "Seen twice."));
    long question = asked.ask("When?");
    assertThat(asked.tasks()).doesNotContain(task);

    asked.leave("jo");
    backfills.refreshTasks(db.here());
    assertThat(asked.tasks()).containsOnlyOnce(task);

    asked.withdraw(question);
    assertThat(asked.tasks()).doesNotContain(task);
    asked.ask("When?");
    asked.ask("Where?");
    assertThat(asked.tasks()).containsOnlyOnce(task);

    asked.nameContact("sam");
    assertThat(asked.tasks()).doesNotContain(task);
  }

  @Test
  void a_contact_who_leaves_is_a_task_to_name_another(TestStore db) {
    Asked asked = Asked.on(db);
    Casework casework = asked.unit().casework();
    asked.nameContact("jo");
    asked.leave("jo");

    assertThat(casework.backfills().refreshTasks(db.here())).isOne();

    assertThat(asked.tasks()).contains("Name another contact for Mill School");
    BackfillService later = db.casework(() -> TestStore.NOW.plus(Duration.ofDays(1))).backfills();
    assertThat(later.refreshTasks(db.here())).as("once more, in case of a slow write").isOne();
    assertThat(later.refreshTasks(db.here())).as("when nobody has joined or left").isZero();
  }

  @Test
  void only_the_business_unit_records_a_nil_return_given_by_telephone(TestStore db) {
    Asked asked = Asked.on(db);
    ReturnChangeCommand nil =
        new ReturnChangeCommand.RecordNilReturn(
            REVIEW,
            STEP,
            asked.school(),
            asked.owed().nilResponses().get(0).id(),
            "Jo, head teacher");

    assertThat(asked.by("jo", nil)).isInstanceOf(Outcome.Refused.class);
    done(asked.by("ann", nil));

    assertThat(asked.owed().status()).isEqualTo(AgencyReturn.Status.NIL_RETURN);
    assertThat(
            refusedFields(
                asked.by(
                    "ann",
                    new ReturnChangeCommand.CloseReturn(
                        REVIEW, STEP, asked.school(), "Too late."))))
        .containsExactly("agency");
  }
}

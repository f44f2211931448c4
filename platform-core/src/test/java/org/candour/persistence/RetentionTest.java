package org.candour.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.appointment.HoldsPost;
import org.candour.body.appointment.WorksFor;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.erasure.ErasureScope;
import org.candour.casework.erasure.ErasureService;
import org.candour.casework.erasure.StoredData;
import org.candour.casework.files.Attachments;
import org.candour.casework.files.FileKeys;
import org.candour.casework.files.SentFile;
import org.candour.casework.files.Vault;
import org.candour.casework.files.Where;
import org.candour.casework.minutes.MinutesPart;
import org.candour.casework.minutes.MinutesService;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.request.Caller;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.Policies;
import org.candour.casework.request.Request;
import org.candour.casework.retention.RecordOf;
import org.candour.casework.retention.RetentionService;
import org.candour.casework.retention.RetentionView;
import org.candour.casework.store.Ids;
import org.candour.casework.store.minutes.MinutesTextRow;
import org.candour.casework.store.opening.ClosingRow;
import org.candour.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.engine.Rules;
import org.candour.engine.people.Held;
import org.candour.journal.Basis;
import org.candour.journal.Happening;
import org.candour.pathway.Retention;
import org.candour.pathway.Retention.KeptFor;
import org.candour.persistence.SaidOfAMeetingLaterTest.Decided;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.proof.Checked;
import org.candour.proof.Fault;
import org.candour.proof.HeadsFolder;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnDatabase
@DisplayName("A record with a retention period")
class RetentionTest {
  private static final Rule RULE = Rules.rule("NS-N-01", "Records are kept for a time.");
  private static final Retention POLICY =
      new Retention(
          List.of(new KeptFor(24, List.of("brief"), RULE), new KeptFor(300, List.of(), RULE)),
          Optional.of(new KeptFor(6, List.of(), RULE)),
          Optional.of(new KeptFor(12, List.of(), RULE)),
          Optional.of(new KeptFor(36, List.of(), RULE)));
  private static final Vault VAULT = Vault.of(new FileKeys(Octets.of(new byte[32])));
  private static final Command.EraseRecord ERASE = new Command.EraseRecord();
  private static final String FIRST_DAY = "2026-01-14";
  private static final String PAST = "2028-02-03";

  /** The business unit at noon on a given day. */
  private record Unit(TestStore db, Instant now, Retention policy) {
    static Unit on(TestStore db, String day) {
      return new Unit(db, Instant.parse(day + "T12:00:00Z"), POLICY);
    }

    Policies policies() {
      return new Policies(new InventedTexts(Northshire.retaining(policy)));
    }

    Casework casework() {
      return new Casework(db.store(), policies(), () -> now);
    }

    Who who() {
      return who("manager");
    }

    Who who(String person) {
      return new Who(db.here(), new PersonId(person));
    }

    RecordOf.Case refers() {
      Command.Refer referral =
          new Command.Refer(
              "brief",
              "council",
              Map.of("name", new Value.Text("Ida Quill"), "adopted", new Value.YesNo(false)),
              Map.of("summary", new Value.Text("A fall.")));
      return new RecordOf.Case(
          done(casework().cases().refer(who(), referral, Terms.now())).reference());
    }

    Outcome<CaseView> records(RecordOf.Case of, Command.OnCase command) {
      return casework().cases().on(who(), of.reference(), command, Terms.now());
    }

    void ends(RecordOf.Case of) {
      Command.OnCase look =
          new Command.DoStep("review-1", "look", Optional.empty(), Optional.empty(), Map.of());
      done(records(of, look));
    }

    Outcome<RetentionView> does(RecordOf of, Command.OnRetention command) {
      return casework().retention().on(who(), of, command, Terms.now());
    }

    void says(Command.OnPeople command) {
      done(casework().people().on(who(), command, Terms.now()));
    }

    RetentionView.Listed list() {
      return casework().retention().list(who()).orElseThrow();
    }

    List<RecordOf> past() {
      return list().past().stream().map(RetentionView.Row::of).toList();
    }

    void attaches(Where where) throws IOException {
      SentFile file =
          new SentFile("Quill.txt", new ByteArrayInputStream("A note.".getBytes(UTF_8)));
      done(
          new Attachments(db.store(), policies(), () -> now, VAULT)
              .attach(who(), where, file, Terms.now()));
    }

    /** Returns the tables that still contain the word, and how many files are still readable. */
    List<String> left(String word) {
      return Stream.of(
              "personal_value where content like ?",
              "minutes_text where content like ?",
              "own_note where content like ?",
              "review_case where about like ?",
              "person where concat(name, ifnull(address, '')) like ?")
          .filter(from -> count(from, "%" + word + "%") > 0)
          .map(from -> from.substring(0, from.indexOf(' ')))
          .toList();
    }

    long files() {
      return count("attached_file where sealed_key is not null and id <> ?", "");
    }

    private long count(String from, String value) {
      return db.store()
          .withSql(
              sql ->
                  sql.query(
                      "select count(*) from " + from + " and partnership = ?",
                      row -> row.getLong(1),
                      List.of(value, db.here().value())))
          .get(0);
    }

    void verifies(Path heads) {
      Checked checked =
          db.store().withSql(sql -> RecordCheck.check(sql, db.here(), new HeadsFolder(heads)));
      // the policy in these tests has no source text
      assertEquals(List.of(Fault.Kind.TEXT), checked.faults().stream().map(Fault::kind).toList());
    }
  }

  private static <T> T done(Outcome<T> outcome) {
    return SaidOfAMeetingLaterTest.done(outcome);
  }

  private static List<String> refused(Outcome<?> outcome) {
    Outcome.Refused<?> refused = assertInstanceOf(Outcome.Refused.class, outcome);
    return refused.reasons().stream().map(Reason::says).toList();
  }

  /** A case that ended on 2 February 2026. */
  private static RecordOf.Case ended(TestStore db) {
    Panel.appointed(db);
    RecordOf.Case its = Unit.on(db, FIRST_DAY).refers();
    Unit.on(db, "2026-02-02").ends(its);
    return its;
  }

  @Test
  void is_listed_and_erased_from_the_day_after_its_last_and_not_before(TestStore db) {
    RecordOf.Case its = ended(db);
    RecordOf.Case goesOn = Unit.on(db, "2026-02-02").refers();
    Unit last = Unit.on(db, "2028-02-02");
    assertEquals(List.of(), last.past());
    assertEquals(
        List.of(
            "It is kept until 2 February 2028: 2 years after the case ended on 2 February 2026."),
        refused(last.does(its, ERASE)));

    Unit next = Unit.on(db, PAST);
    assertEquals(List.of(its), next.past());
    assertEquals(
        List.of("The case has not ended: a step or an action is still open."),
        refused(next.does(goesOn, ERASE)));
    done(next.does(its, ERASE));
    assertEquals(List.of(), next.past());
    assertEquals(List.of("It was erased on 3 February 2028."), refused(next.does(its, ERASE)));
  }

  @Test
  void is_never_past_its_time_where_the_policy_is_silent(TestStore db) {
    RecordOf.Case its = ended(db);
    Unit silent = new Unit(db, Instant.parse("2099-01-01T12:00:00Z"), Retention.notSet());
    assertEquals(new RetentionView.Listed(false, List.of(), false, List.of()), silent.list());
    assertEquals(
        List.of("How long it is kept is not set by this framework, so it is never past its time."),
        refused(silent.does(its, ERASE)));
  }

  @Test
  void loses_all_that_is_personal_stays_ended_and_still_verifies(TestStore db, @TempDir Path heads)
      throws IOException {
    RecordOf.Case its = ended(db);
    Unit unit = Unit.on(db, PAST);
    unit.attaches(new Where.InCase(its.reference()));
    unit.casework()
        .notes()
        .keep(unit.who(), its.reference(), "n", "Quill", Optional.empty(), false);
    assertEquals(List.of("personal_value", "own_note", "review_case"), unit.left("Quill"));
    RetentionView before = unit.casework().retention().view(unit.who(), its).orElseThrow();
    assertEquals(List.of(3, 1), List.of(before.answers(), before.files()));

    done(unit.does(its, ERASE));
    assertEquals(List.of(), unit.left("Quill"));
    assertEquals(List.of(), unit.left("A fall"));
    assertEquals(0, unit.files());
    assertEquals(List.of(), unit.casework().lists().find(unit.who(), "Quill", 1).rows());
    assertEquals(
        "concluded",
        unit.casework().lists().cases(unit.who(), "", 1).rows().get(0).status(),
        "though nobody knows any more whether the court had to be told");
    assertEquals(
        List.of("This case was past its time, and was erased on 3 February 2028."),
        refused(unit.records(its, new Command.RecordFacts(Map.of("name", new Value.Text("Ida"))))));
    assertEquals(
        List.of("This case was past its time, and was erased on 3 February 2028."),
        refused(unit.records(its, new Command.Correct(2, "name", new Value.Text("Ida")))));
    assertEquals(
        Optional.empty(),
        unit.casework()
            .notes()
            .keep(unit.who(), its.reference(), "n", "Quill", Optional.empty(), false));
    unit.verifies(heads);
  }

  @Test
  void is_kept_by_a_hold_until_that_is_lifted(TestStore db) {
    RecordOf.Case its = ended(db);
    Unit early = Unit.on(db, "2026-03-02");
    assertEquals(
        List.of("Say why the record is put on hold."),
        refused(early.does(its, new Command.PlaceHold(" "))));
    assertEquals(
        List.of("It is not on hold."), refused(early.does(its, new Command.LiftHold("No."))));
    RetentionView held = done(early.does(its, new Command.PlaceHold("The Quill inquest.")));
    assertEquals(Optional.of(new RetentionView.Hold("manager", "The Quill inquest.")), held.hold());
    assertEquals(List.of(held.row()), early.list().held());

    Unit unit = Unit.on(db, PAST);
    assertEquals(List.of(), unit.past());
    List<String> onHold =
        List.of("The case has been on hold since 2 March 2026, so nothing of it can be erased.");
    assertEquals(onHold, refused(unit.does(its, ERASE)));
    Command.Erase one = new Command.Erase(List.of(new Command.Erase.Answer(2, "name")), "Asked.");
    assertEquals(onHold, refused(unit.records(its, one)));
    refused(unit.records(its, new Command.Correct(5, "withdrawn", new Value.YesNo(true))));

    done(unit.does(its, new Command.LiftHold("The Quill inquest is over.")));
    assertEquals(List.of(), unit.list().held());
    assertEquals(List.of(its), unit.past());
    done(unit.does(its, ERASE));
    assertEquals(List.of(), unit.left("Quill"));
  }

  @Test
  void is_the_business_units_and_hidden_from_whoever_the_case_is_closed_to(TestStore db) {
    RecordOf.Case its = ended(db);
    Unit unit = Unit.on(db, PAST);
    RetentionService retention = unit.casework().retention();
    new Panel(db, TestStore.NOW).holds("scrutineer", "council");
    new Panel(db, TestStore.NOW).appoint("other", "council", "post", Optional.of("manager"));
    Who scrutineer = unit.who("scrutineer");
    assertEquals(Optional.empty(), retention.list(scrutineer));
    assertEquals(Optional.empty(), retention.view(scrutineer, its));
    assertEquals(
        "The business unit puts records on hold, and erases them.",
        refused(retention.on(scrutineer, its, ERASE, Terms.now())).get(0));

    Who other = unit.who("other");
    Command.OnAccess conflict = new Command.DeclareConflict(other.person(), "A neighbour.");
    done(unit.casework().access().on(other, its.reference(), conflict, Terms.now()));
    assertEquals(List.of(its), unit.past());
    assertEquals(List.of(), retention.list(other).orElseThrow().past());
    assertEquals(Optional.empty(), retention.view(other, its));
    assertInstanceOf(Outcome.NotFound.class, retention.on(other, its, ERASE, Terms.now()));
    done(unit.does(its, new Command.PlaceHold("An inquest.")));
    assertEquals(List.of(), retention.list(other).orElseThrow().held());
  }

  /** Creates a person who is added on the first day and leaves on 2 February 2026. */
  private static RecordOf.Person left(TestStore db) {
    Unit first = Unit.on(db, FIRST_DAY);
    Command.Appoint manages =
        new Command.Appoint(
            first.who().person(),
            "council",
            new HoldsPost("manager"),
            LocalDate.parse(FIRST_DAY),
            Optional.empty(),
            Map.of());
    new FirstPeople(db.store(), first.policies(), first::now)
        .appoint(db.here(), List.of(new FirstPeople.First("Mo Hall", manages)));
    PersonId una = new PersonId("una");
    first.says(new Command.NamePerson(una, "Una Thorn", Optional.of("thorn@example.org")));
    first.says(new Command.NamePerson(una, "Una Thorn-Reed", Optional.empty()));
    first.says(new Command.SayHowToReach(una, Optional.of("01632 960001"), Optional.empty()));
    first.says(holds(una, LocalDate.parse(FIRST_DAY), Optional.of(LocalDate.of(2026, 2, 2))));
    return new RecordOf.Person(una);
  }

  private static Command.Appoint holds(PersonId who, LocalDate from, Optional<LocalDate> until) {
    return new Command.Appoint(who, "council", new WorksFor("council"), from, until, Map.of());
  }

  @Test
  void of_somebody_who_left_goes_with_every_name_they_had(TestStore db, @TempDir Path heads) {
    RecordOf.Person una = left(db);
    Unit last = Unit.on(db, "2029-02-02");
    assertEquals(List.of(), last.past());
    assertEquals(
        List.of("It is kept until 2 February 2029: 3 years after their last day, 2 February 2026."),
        refused(last.does(una, ERASE)));

    Unit next = Unit.on(db, "2029-02-03");
    assertEquals(List.of(una), next.past());
    assertEquals(List.of("personal_value", "person"), next.left("Thorn"));
    assertEquals("What is known of Name erased", done(next.does(una, ERASE)).row().title());
    assertEquals(List.of(), next.left("Thorn"));
    assertEquals(List.of(), next.left("thorn@"));
    assertEquals(List.of(), next.left("960001"));
    assertEquals(List.of(), next.past());
    next.verifies(heads);
  }

  @Test
  void of_somebody_is_kept_by_a_hold_and_by_coming_back(TestStore db) {
    RecordOf.Person una = left(db);
    Unit unit = Unit.on(db, "2029-02-03");
    done(unit.does(una, new Command.PlaceHold("A tribunal.")));
    assertEquals(List.of(), unit.past());
    assertEquals(List.of(una), unit.list().held().stream().map(RetentionView.Row::of).toList());
    List<String> onHold =
        List.of(
            "What is known of this person has been on hold since 3 February 2029, so nothing of it can be erased.");
    assertEquals(onHold, refused(unit.does(una, ERASE)));
    long named =
        unit
                .casework()
                .people()
                .view(unit.who(), Optional.empty())
                .orElseThrow()
                .roster()
                .held()
                .stream()
                .filter(held -> held.appointment().person().equals(una.person()))
                .findFirst()
                .orElseThrow()
                .place()
            - 2;
    Command.Erase one =
        new Command.Erase(List.of(new Command.Erase.Answer(named, "name")), "Asked.");
    assertEquals(onHold, refused(unit.casework().people().on(unit.who(), one, Terms.now())));

    done(unit.does(una, new Command.LiftHold("It is over.")));
    assertEquals(List.of(una), unit.past());
    unit.says(holds(una.person(), LocalDate.of(2029, 3, 1), Optional.empty()));
    assertEquals(List.of(), unit.past());
    assertEquals(
        List.of("They have not left: an appointment of theirs has no last day."),
        refused(unit.does(una, ERASE)));

    new Panel(db, TestStore.NOW).holds("scrutineer", "council");
    RetentionService retention = unit.casework().retention();
    assertEquals(Optional.empty(), retention.view(unit.who("scrutineer"), una));
    assertInstanceOf(
        Outcome.NotFound.class, retention.on(unit.who("scrutineer"), una, ERASE, Terms.now()));
  }

  @Test
  void of_a_meeting_leaves_its_notes_about_a_case_to_go_with_that_case(
      TestStore db, @TempDir Path heads) throws IOException {
    Decided decided = Decided.on(db);
    RecordOf.Meeting meeting = new RecordOf.Meeting("panel", decided.meeting());
    RecordOf.Case its = new RecordOf.Case(decided.reference());
    Unit then = Unit.on(db, "2026-02-02");
    then.attaches(new Where.AtMeeting("panel", decided.meeting()));
    MinutesService minutes = then.casework().minutes();
    for (MinutesPart part :
        minutes
            .view(then.who(), "panel", decided.meeting(), Optional.empty())
            .orElseThrow()
            .parts()) {
      String note = part.title().contains(its.reference()) ? "Ida" : "Tea";
      Command.OnMinutes write = new Command.WriteMinutes(part.id(), note, part.mark());
      done(minutes.on(then.who(), "panel", decided.meeting(), write, Terms.now()));
    }
    Command.OnMinutes send = new Command.SendMinutes(Optional.empty());
    done(minutes.on(then.who(), "panel", decided.meeting(), send, Terms.now()));
    MinutesTextRow unsent =
        new MinutesTextRow(
            "panel",
            decided.meeting(),
            "other-business",
            1,
            then.who().person(),
            then.now(),
            Octets.utf8("More Tea"));
    db.run(tx -> tx.minutes().put(db.here(), unsent));
    String item =
        db.store()
            .inTransaction(
                tx ->
                    tx.meetings()
                        .ofCase(
                            db.here(),
                            tx.cases().byReference(db.here(), its.reference()).orElseThrow().id()))
            .get(0)
            .item()
            .item();
    long sent =
        db.store().inTransaction(tx -> tx.journals().of(db.here(), Ids.ofBody("panel")).size());
    Command.Erase note = new Command.Erase(List.of(new Command.Erase.Answer(sent, item)), "Asked.");
    done(then.does(its, new Command.PlaceHold("An inquest.")));
    assertEquals(
        List.of("The case has been on hold since 2 February 2026, so nothing of it can be erased."),
        refused(
            then.casework()
                .meetings()
                .on(then.who(), "panel", decided.meeting(), note, Terms.now())));
    done(then.does(its, new Command.LiftHold("It is over.")));
    new Panel(db, TestStore.NOW).appoint("other", "council", "post", Optional.of("manager"));
    Who other = then.who("other");
    Command.OnAccess conflict = new Command.DeclareConflict(other.person(), "A neighbour.");
    done(then.casework().access().on(other, its.reference(), conflict, Terms.now()));
    assertEquals(
        List.of("This meeting shows you no such item on its agenda."),
        refused(
            then.casework().meetings().on(other, "panel", decided.meeting(), note, Terms.now())));
    Terms why =
        new Terms(
            Basis.ACT, Optional.empty(), Optional.of("Twice."), Optional.empty(), Optional.empty());
    Command.OnCase mistake = new Command.SetAside(Optional.empty(), "Sent twice.");
    done(then.casework().cases().on(then.who(), its.reference(), mistake, why));
    assertTrue(refused(then.does(meeting, ERASE)).get(0).contains("1 year after the meeting of"));

    Unit unit = Unit.on(db, PAST);
    assertEquals(List.of(its, meeting), unit.past());
    done(unit.does(meeting, new Command.PlaceHold("An inquiry.")));
    assertTrue(
        refused(unit.does(meeting, ERASE)).get(0).startsWith("The meeting has been on hold"));
    assertTrue(refused(unit.does(its, ERASE)).get(0).contains("have notes about this case"));
    done(unit.does(meeting, new Command.LiftHold("The inquiry is over.")));

    done(unit.does(meeting, ERASE));
    assertEquals(List.of(), unit.left("Tea"));
    assertEquals(List.of(), unit.left("inquiry"));
    assertEquals(0, unit.files());
    assertEquals(List.of("personal_value"), unit.left("Ida"));
    done(unit.does(its, ERASE));
    assertEquals(List.of(), unit.left("Ida"));
    assertEquals(List.of(), unit.past());
    unit.verifies(heads);
  }

  /** A case that was closed as a mistake after the chair sent its minutes back. */
  private static Decided commentedOn(TestStore db) {
    Decided decided = Decided.on(db);
    Unit unit = Unit.on(db, "2026-02-02");
    MinutesService minutes = unit.casework().minutes();
    Command.OnMinutes send = new Command.SendMinutes(Optional.empty());
    long sent =
        done(minutes.on(unit.who(), "panel", decided.meeting(), send, Terms.now()))
            .sent()
            .orElseThrow()
            .place();
    Command.OnMinutes comment = new Command.AnswerMinutes(sent, false, "The child is called Ida.");
    done(minutes.on(unit.who("director"), "panel", decided.meeting(), comment, Terms.now()));
    Terms why =
        new Terms(
            Basis.ACT, Optional.empty(), Optional.of("Twice."), Optional.empty(), Optional.empty());
    done(
        unit.casework()
            .cases()
            .on(
                unit.who(),
                decided.reference(),
                new Command.SetAside(Optional.empty(), "Sent twice."),
                why));
    return decided;
  }

  @Test
  void of_a_case_takes_the_comments_on_its_minutes_with_it(TestStore db, @TempDir Path heads) {
    Decided decided = commentedOn(db);
    Unit unit = Unit.on(db, PAST);
    done(unit.does(new RecordOf.Meeting("panel", decided.meeting()), ERASE));
    unit.casework().erasureCleanup().run(db.here());
    assertThat(unit.left("Ida")).containsExactly("personal_value");

    done(unit.does(new RecordOf.Case(decided.reference()), ERASE));
    assertThat(unit.left("Ida")).isEmpty();
    MinutesService minutes = unit.casework().minutes();
    MinutesPart item =
        minutes
            .view(unit.who(), "panel", decided.meeting(), Optional.empty())
            .orElseThrow()
            .parts()
            .stream()
            .filter(part -> part.title().contains(decided.reference()))
            .findFirst()
            .orElseThrow();
    Command.OnMinutes write = new Command.WriteMinutes(item.id(), "Ida", item.mark());
    assertThat(minutes.on(unit.who(), "panel", decided.meeting(), write, Terms.now()))
        .isInstanceOf(Outcome.Refused.class);
    unit.verifies(heads);
  }

  @Test
  void of_a_case_that_an_earlier_release_erased_loses_its_comments_in_the_cleanup(
      TestStore db, @TempDir Path heads) {
    Decided decided = commentedOn(db);
    Unit unit = Unit.on(db, PAST);
    done(
        new CommandRunner(db.store(), unit.policies(), unit::now)
            .<String>write(
                unit.who(),
                ERASE,
                Terms.now(),
                Optional.empty(),
                change -> {
                  CaseEntries cases = new CaseEntries(change);
                  Request.Opened opened = cases.find(decided.reference());
                  cases.erase(
                      opened.row(),
                      opened.journal(),
                      List.of(new Happening.RetentionEnded(Optional.empty(), Optional.empty())));
                  return new CommandRunner.Written<>("erased", "retention");
                },
                Outcome.Done::new));
    RecordOf meeting = new RecordOf.Meeting("panel", decided.meeting());
    done(unit.does(meeting, new Command.PlaceHold("An inquiry.")));
    unit.casework().erasureCleanup().run(db.here());
    assertThat(unit.left("Ida")).containsExactly("personal_value");

    done(unit.does(meeting, new Command.LiftHold("It is over.")));
    unit.casework().erasureCleanup().run(db.here());
    assertThat(unit.left("Ida")).isEmpty();
    unit.verifies(heads);
  }

  @Test
  void of_a_case_keeps_comments_on_its_minutes_from_a_user_with_a_conflict_of_interest(
      TestStore db) {
    Decided decided = commentedOn(db);
    Unit unit = Unit.on(db, PAST);
    new Panel(db, TestStore.NOW).appoint("other", "council", "post", Optional.of("manager"));
    Who other = unit.who("other");
    Casework casework = unit.casework();
    ErasureScope meeting = new ErasureScope.Meeting("panel", decided.meeting());
    assertThat(
            casework
                .minutes()
                .view(other, "panel", decided.meeting(), Optional.empty())
                .orElseThrow()
                .back())
        .contains("Ida");
    StoredData.Item comment = casework.erasure().list(other, meeting).orElseThrow().items().get(0);

    done(
        casework
            .access()
            .on(
                other,
                decided.reference(),
                new Command.DeclareConflict(other.person(), "A neighbour."),
                Terms.now()));
    assertThat(
            casework
                .minutes()
                .view(other, "panel", decided.meeting(), Optional.empty())
                .orElseThrow()
                .toString())
        .doesNotContain("called Ida");
    assertThat(casework.meetings().view(other, "panel", decided.meeting()).orElseThrow().toString())
        .doesNotContain("called Ida");
    assertThat(casework.erasure().list(other, meeting).orElseThrow().items()).isEmpty();
    Command.Erase byPlace =
        new Command.Erase(
            List.of(new Command.Erase.Answer(comment.place().orElseThrow(), "reason")), "Asked.");
    assertThat(casework.meetings().on(other, "panel", decided.meeting(), byPlace, Terms.now()))
        .isInstanceOf(Outcome.Refused.class);

    done(
        casework
            .erasure()
            .erase(
                unit.who(),
                meeting,
                new Command.EraseItems(Set.of(comment.id()), "Asked."),
                Terms.now()));
    assertThat(unit.left("Ida")).isEmpty();
  }

  @Test
  void can_be_erased_and_closed_to_leavers_in_a_closed_partnership(TestStore db) {
    RecordOf.Person una = left(db);
    Unit first = Unit.on(db, FIRST_DAY);
    RecordOf.Case ended = first.refers();
    Unit unit = Unit.on(db, PAST);
    Unit.on(db, "2026-02-02").ends(ended);
    unit.says(holds(una.person(), LocalDate.parse(PAST), Optional.empty()));
    done(unit.does(ended, new Command.PlaceHold("An inquest.")));
    Held appointment =
        unit
            .casework()
            .people()
            .view(unit.who(), Optional.empty())
            .orElseThrow()
            .roster()
            .held()
            .stream()
            .filter(
                held ->
                    held.appointment().person().equals(una.person())
                        && held.appointment().until().isEmpty())
            .findFirst()
            .orElseThrow();
    db.run(
        tx ->
            tx.openings()
                .change(db.here(), new ClosingRow(1, true, unit.now(), unit.who().person())));
    assertThat(unit.casework().partnerships().standing(unit.who("una"))).isPresent();

    unit.says(
        new Command.EndAppointment(
            appointment.id(),
            Optional.empty(),
            Happening.AppointmentEnded.Because.LEFT,
            Optional.empty()));
    assertThat(unit.casework().partnerships().standing(unit.who("una"))).isEmpty();
    long end = db.get(tx -> tx.journals().of(db.here(), Ids.ofPartnership(db.here()))).size();
    for (Command.OnPeople givesAccess :
        List.of(
            new Command.WithdrawAppointment(end, "A mistake."),
            holds(una.person(), LocalDate.of(2028, 3, 1), Optional.empty()))) {
      assertThat(unit.casework().people().on(unit.who(), givesAccess, Terms.now()))
          .isEqualTo(new Outcome.Refused<>(List.of(Caller.CLOSED)));
    }

    done(unit.does(ended, new Command.LiftHold("It is over.")));
    done(
        unit.records(
            ended, new Command.Erase(List.of(new Command.Erase.Answer(2, "name")), "Asked.")));
    done(unit.does(ended, ERASE));
    assertThat(unit.left("Quill")).isEmpty();
    assertThat(unit.left("A fall")).isEmpty();
  }

  @Test
  void has_no_personal_value_that_is_missing_from_the_lists_of_stored_data(TestStore db)
      throws IOException {
    left(db);
    Decided decided = commentedOn(db);
    Unit unit = Unit.on(db, "2026-02-02");
    unit.attaches(new Where.AtMeeting("panel", decided.meeting()));
    MinutesService minutes = unit.casework().minutes();
    for (MinutesPart part :
        minutes
            .view(unit.who(), "panel", decided.meeting(), Optional.empty())
            .orElseThrow()
            .parts()) {
      done(
          minutes.on(
              unit.who(),
              "panel",
              decided.meeting(),
              new Command.WriteMinutes(part.id(), "Tea", part.mark()),
              Terms.now()));
    }
    ErasureService erasure = unit.casework().erasure();
    for (ErasureScope scope :
        List.of(
            new ErasureScope.Partnership(),
            new ErasureScope.Meeting("panel", decided.meeting()),
            new ErasureScope.Case(decided.reference()))) {
      Set<String> all =
          erasure.list(unit.who(), scope).orElseThrow().items().stream()
              .map(StoredData.Item::id)
              .collect(Collectors.toSet());
      done(
          erasure.erase(
              unit.who(), scope, new Command.EraseItems(all, "Everything."), Terms.now()));
    }
    assertThat(unit.count("personal_value where content not like ?", "%Everything.%")).isZero();
    assertThat(unit.left("Tea")).isEmpty();
    assertThat(unit.files()).isZero();
  }
}

package org.candour.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.erasure.ErasureScope;
import org.candour.casework.journal.Redactor;
import org.candour.casework.mail.OutgoingMail;
import org.candour.casework.mail.WrittenMail;
import org.candour.casework.notes.NoteService;
import org.candour.casework.notes.OwnNote;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Policies;
import org.candour.casework.store.AppointmentRow;
import org.candour.casework.store.PersonRow;
import org.candour.spreadsheet.ReadBack;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Private notes and tasks on a case")
class OwnNotesTest {
  private static final LocalDate TUESDAY = LocalDate.of(2026, 1, 20);

  private static Casework casework(TestStore db, Instant when) {
    return new Casework(db.store(), new Policies(new InventedTexts()), () -> when);
  }

  private static List<String> texts(AskedCase at, String person) {
    return at.casework().notes().on(AskedCase.who(at.db(), person), at.reference()).stream()
        .flatMap(List::stream)
        .map(OwnNote::text)
        .toList();
  }

  private static boolean keeps(
      AskedCase at, String id, String text, Optional<LocalDate> by, boolean done) {
    Who ann = AskedCase.who(at.db(), "ann");
    return at.casework().notes().keep(ann, at.reference(), id, text, by, done).isPresent();
  }

  @Test
  void are_seen_by_whoever_wrote_them_alone_and_are_in_no_record(TestStore db) {
    AskedCase at = AskedCase.referred(db);
    int entries = at.seen().history().size();
    assertTrue(keeps(at, "a", "Ring the school.", Optional.of(TUESDAY), false));
    assertTrue(keeps(at, "b", "Ask Sam.", Optional.empty(), false));
    assertEquals(List.of("Ring the school.", "Ask Sam."), texts(at, "ann"));
    assertEquals(List.of(), texts(at, "ben"));
    assertEquals(List.of(), at.casework().notes().tasks(AskedCase.who(db, "ben")));
    assertEquals(entries, at.seen().history().size());
    assertTrue(keeps(at, "b", "", Optional.empty(), false));
    assertEquals(List.of("Ring the school."), texts(at, "ann"));
    assertFalse(keeps(at, "b/c", "No id.", Optional.empty(), false));
  }

  @Test
  void are_on_the_list_of_work_until_they_are_done_and_in_no_spreadsheet(TestStore db)
      throws IOException {
    AskedCase at = AskedCase.referred(db);
    Who ann = AskedCase.who(db, "ann");
    keeps(at, "a", "Later.", Optional.of(TUESDAY.plusDays(1)), false);
    keeps(at, "b", "First.", Optional.of(TUESDAY), false);
    keeps(at, "c", "No task.", Optional.empty(), false);
    assertEquals(
        List.of("First.", "Later."),
        at.casework().notes().tasks(ann).stream().map(task -> task.note().text()).toList());
    keeps(at, "b", "First.", Optional.of(TUESDAY), true);
    assertEquals(1, at.casework().notes().tasks(ann).size());
    assertEquals(
        List.of(at.reference()),
        at.casework().notes().tasks(ann).stream().map(task -> task.reference()).toList());
    Lists.Wanted mine = new Lists.Wanted(true, Lists.Wanted.Due.ALL);
    assertTrue(at.casework().lists().work(ann, mine, 1).toString().contains("Later."));
    String sheet = ReadBack.rows(at.casework().lists().dueFile(ann, mine).content(), 0).toString();
    assertTrue(sheet.contains(at.reference()), sheet);
    assertFalse(sheet.contains("Later."), sheet);
  }

  @Test
  void are_shown_no_more_once_the_case_is_closed_to_them(TestStore db) {
    AskedCase at = AskedCase.referred(db);
    keeps(at, "a", "Ring the school.", Optional.of(TUESDAY), false);
    Who ann = AskedCase.who(db, "ann");
    AskedCase.done(
        at.casework()
            .access()
            .on(
                ann,
                at.reference(),
                new Command.DeclareConflict(ann.person(), "I know the family."),
                Terms.now()));
    assertEquals(List.of(), texts(at, "ann"));
    assertEquals(List.of(), at.casework().notes().tasks(ann));
  }

  @Test
  void are_told_by_mail_two_working_days_before_without_a_word_of_them(TestStore db) {
    AskedCase at = AskedCase.referred(db);
    PersonId ann = new PersonId("ann");
    db.run(
        tx ->
            tx.appointments()
                .know(db.here(), new PersonRow(ann, "Ann", Optional.of("ann@example.org"))));
    keeps(at, "a", "Ring the school.", Optional.of(TUESDAY), false);
    assertEquals(List.of(), told(db, Instant.parse("2026-01-15T09:00:00Z")));
    assertEquals(
        List.of(
            "This is due soon: A task that you set yourself. Case "
                + at.reference()
                + ". Due by 20 January 2026."),
        told(db, Instant.parse("2026-01-16T09:00:00Z")));
    assertEquals(List.of(), told(db, Instant.parse("2026-01-19T09:00:00Z")));
    assertEquals(
        List.of(
            "This is overdue: A task that you set yourself. Case "
                + at.reference()
                + ". It was due by 20 January 2026."),
        told(db, Instant.parse("2026-01-21T09:00:00Z")));
  }

  /** Returns the task reminders sent at this time. */
  private static List<String> told(TestStore db, Instant when) {
    casework(db, when).reminders().put(db.here());
    OutgoingMail outgoing =
        new OutgoingMail(
            db.store(), new Policies(new InventedTexts()), () -> when.plus(Duration.ofMinutes(15)));
    Optional<WrittenMail> mail = outgoing.next(db.here());
    mail.ifPresent(outgoing::sent);
    assertFalse(mail.toString().contains("school"));
    return mail.stream()
        .flatMap(its -> its.parts().stream())
        .flatMap(
            part ->
                part.lines().stream()
                    .map(line -> part.heading() + ": " + line.what() + ". " + line.more()))
        .filter(line -> line.contains("task"))
        .toList();
  }

  @Test
  void lose_the_text_that_is_erased_from_the_case_and_can_be_erased_unseen(TestStore db) {
    AskedCase at = AskedCase.referred(db);
    keeps(at, "a", "Ring the school about the fall.", Optional.empty(), false);
    keeps(at, "b", "They said: A fall.", Optional.empty(), false);
    AskedCase.done(
        at.does(
            "ben",
            new Command.Erase(
                List.of(new Command.Erase.Answer(3, "summary")), "The family asked for it."),
            Terms.now().having(at.seen().tag())));
    assertThat(texts(at, "ann"))
        .containsExactlyInAnyOrder(
            "Ring the school about the fall.", "They said: " + Redactor.MARKER);

    Command.EraseItems all = new Command.EraseItems(Set.of("private-notes"), "The family asked.");
    AskedCase.done(
        at.casework()
            .erasure()
            .erase(
                AskedCase.who(db, "ben"), new ErasureScope.Case(at.reference()), all, Terms.now()));
    assertThat(texts(at, "ann")).containsExactly(Redactor.MARKER, Redactor.MARKER);
  }

  @Test
  void go_a_week_after_whoever_wrote_them_has_left(TestStore db) {
    AskedCase at = AskedCase.referred(db);
    keeps(at, "a", "Ring the school.", Optional.empty(), false);
    AppointmentRow held = db.get(tx -> tx.appointments().of(db.here(), new PersonId("ann"))).get(0);
    LocalDate last = LocalDate.of(2026, 1, 14);
    db.run(
        tx ->
            tx.appointments()
                .change(
                    db.here(),
                    new AppointmentRow(
                        held.id(),
                        held.person(),
                        held.agency(),
                        held.kind(),
                        held.body(),
                        held.holding(),
                        held.from(),
                        Optional.of(last))));
    assertEquals(0, forgotten(db, last.plusDays(7)));
    assertEquals(1, forgotten(db, last.plusDays(8)));
  }

  private static int forgotten(TestStore db, LocalDate day) {
    NoteService notes = casework(db, day.atTime(12, 0).toInstant(java.time.ZoneOffset.UTC)).notes();
    return notes.forgetOfThoseWhoLeft(db.here());
  }
}

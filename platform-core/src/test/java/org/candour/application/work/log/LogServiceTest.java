package org.candour.application.work.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refused;
import static org.candour.application.work.log.LoggedCase.email;
import static org.candour.application.work.log.LoggedCase.eml;
import static org.candour.application.work.log.LoggedCase.entry;
import static org.candour.application.work.log.LoggedCase.note;
import static org.candour.application.work.log.LoggedCase.withToDo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.notes.shared.NoteCorrection;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.FileCommand;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.command.LogCommand.AddLogEntry;
import org.candour.application.common.command.LogCommand.Kind;
import org.candour.application.common.command.LogCommand.Readers;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.document.read.text.SampleFiles;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A case's log")
class LogServiceTest {
  private static List<String> texts(LogView log) {
    return log.items().stream().map(LogItem::text).toList();
  }

  private static AddLogEntry call(String with, Optional<LocalDate> day, String text) {
    return new AddLogEntry(
        Kind.CALL, with, day, text, Optional.empty(), Optional.empty(), Optional.empty(), false);
  }

  @Test
  void is_for_the_unit_by_default_and_private_by_default_outside_it(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    on.join("colleague");
    on.add("manager", call("Asha", Optional.of(on.today().minusDays(2)), "For the unit."));
    on.add("manager", entry(Kind.CALL, "The coroner", "For all.", Readers.WHOLE_CASE));
    done(on.run("nurse", call("Sam", Optional.empty(), "For me.")));

    assertThat(on.log("colleague").items())
        .extracting(LogItem::kind, LogItem::with, LogItem::day, LogItem::readers)
        .containsExactly(
            tuple(Kind.CALL, "The coroner", on.today(), Readers.WHOLE_CASE),
            tuple(Kind.CALL, "Asha", on.today().minusDays(2), Readers.BUSINESS_UNIT));
    assertThat(texts(on.log("nurse")))
        .containsExactlyInAnyOrder("For all.", "Call with Sam on 19 January 2026\nFor me.");
    assertThat(SharedNote.in(on.log("manager").view()))
        .extracting(SharedNote::text)
        .containsExactly("For all.");
    assertThat(on.log("officer").items()).isEmpty();
    assertThat(refused(on.run("nurse", note("Mine.", Readers.BUSINESS_UNIT))))
        .contains("Only the business unit");
  }

  @Test
  void refuses_an_entry_with_nothing_said_no_one_named_or_a_future_date(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    for (String person : List.of("manager", "nurse")) {
      assertThat(refused(on.run(person, call(" ", Optional.of(on.today().plusDays(1)), " "))))
          .contains("Enter who it was with", "today or in the past", "Enter what was said");
      assertThat(on.log(person).items()).isEmpty();
    }
  }

  @Test
  void has_one_pin_which_only_the_entrys_readers_see(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    long shared = on.add("nurse", note("Shared.", Readers.WHOLE_CASE)).sequence().orElseThrow();
    long own = on.add("manager", note("Ours.", Readers.BUSINESS_UNIT)).sequence().orElseThrow();
    assertThat(refused(on.run("nurse", new LogCommand.PinLogEntry(shared, true))))
        .contains("Only the business unit");

    done(on.run("manager", new LogCommand.PinLogEntry(shared, true)));
    assertThat(LogItem.pinnedIn(on.log("nurse").view()).map(LogItem::text)).contains("Shared.");

    done(on.run("manager", new LogCommand.PinLogEntry(own, true)));
    assertThat(LogItem.pinnedIn(on.log("manager").view()).map(LogItem::text)).contains("Ours.");
    assertThat(LogItem.pinnedIn(on.log("nurse").view())).isEmpty();

    on.panel().onCase("manager", on.reference(), Commands.withdraw(own));
    assertThat(LogItem.pinnedIn(on.log("manager").view())).isEmpty();
    assertThat(on.run("manager", new LogCommand.PinLogEntry(1, true)))
        .isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void keeps_a_colleagues_to_do_in_the_unit_even_on_a_shared_entry(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    on.join("colleague");
    LogItem.ToDo toDo =
        on.add(
                "manager",
                withToDo(note("Shared.", Readers.WHOLE_CASE), "Ring Asha", "colleague", on.today()))
            .toDo()
            .orElseThrow();
    assertThat(toDo.stranded()).isFalse();
    assertThat(on.log("nurse").items().get(0).toDo()).isEmpty();

    LogCommand close = new LogCommand.CloseToDo(toDo.sequence().orElseThrow());
    assertThat(on.run("nurse", close)).isInstanceOf(Outcome.Refused.class);
    assertThat(done(on.run("colleague", close)).items().get(0).hasOpenToDo()).isFalse();
    assertThat(refused(on.run("manager", close))).contains("already done");
  }

  @Test
  void refuses_a_to_do_that_no_one_could_do_and_saves_none_of_its_entry(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    on.at().conflictedColleague(on.reference());
    AddLogEntry ours = note("Ours.", Readers.BUSINESS_UNIT);
    for (String owner : List.of("nurse", "colleague", "nobody")) {
      assertThat(refused(on.run("manager", withToDo(ours, "Ring", owner, on.today()))))
          .contains("Select someone in the business unit");
    }
    assertThat(refused(on.run("manager", withToDo(ours, " ", "manager", on.today().minusDays(1)))))
        .contains("Enter what needs to be done", "today or in the future");
    assertThat(
            refused(
                on.run(
                    "manager",
                    withToDo(note("Mine.", Readers.ONLY_ME), "Ring", "nurse", on.today()))))
        .contains("must be your own");
    assertThat(on.log("manager").items()).isEmpty();
  }

  @Test
  void makes_an_outsiders_to_do_a_private_task(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    done(
        on.run(
            "nurse",
            withToDo(note("Shared.", Readers.WHOLE_CASE), "Read it", "nurse", on.today())));

    assertThat(on.at().casework().notes().tasks(on.panel().user("nurse")))
        .extracting(task -> task.note().text())
        .containsExactly("Read it");
    assertThat(on.log("manager").items()).singleElement().matches(item -> item.toDo().isEmpty());
  }

  @Test
  void reads_a_saved_email_and_copies_an_attachment_to_the_papers_on_request(TestStore db)
      throws IOException {
    LoggedCase on = LoggedCase.on(db);
    LogItem item = on.addEmail("Bail.eml", eml("Do not ring.", "Conditions.txt", "No contact."));
    LogItem.Email email = item.email().orElseThrow();
    assertThat(List.of(item.with(), item.day().toString(), email.subject(), email.text()))
        .containsExactly("Sam Okoro <sam@police.example>", "2026-01-12", "Bail", "Do not ring.");
    assertThat(on.papers("manager")).isEmpty();

    String id = email.attachments().get(0).id();
    TenantUser nurse = on.panel().user("nurse");
    assertThat(on.service().open(on.at().manager(), on.reference(), id)).isPresent();
    assertThat(on.service().open(nurse, on.reference(), id)).isEmpty();
    assertThat(on.service().addToPapers(nurse, on.reference(), id, CommandOptions.now()))
        .isInstanceOf(Outcome.NotFound.class);

    done(on.service().addToPapers(on.at().manager(), on.reference(), id, CommandOptions.now()));
    assertThat(on.papers("nurse")).extracting(FileView::name).containsExactly("Conditions.txt");
  }

  @Test
  void reads_outlook_html_and_forwarded_emails_as_plain_text(TestStore db) throws IOException {
    LoggedCase on = LoggedCase.on(db);
    LogItem outlook = on.addEmail("a.msg", SampleFiles.msg("Voicemail.wav", new byte[] {0, 1, 2}));
    assertThat(outlook.with()).isEqualTo("Łukasz");
    assertThat(outlook.email().orElseThrow().text())
        .isEqualTo("Home visit\n\n[Attached only in the saved email: Voicemail.wav]");

    byte[] html = eml("Content-Type: text/html\n\n<p>Only <b>HTML</b><img src=\"cid:logo\"></p>");
    assertThat(on.addEmail("b.eml", html).email().orElseThrow().text()).isEqualTo("Only HTML");

    LogItem forwarded =
        on.addEmail(
            "c.eml",
            eml("Content-Type: message/rfc822\n\nFrom: Asha <asha@example.org>\n\nInner words."));
    assertThat(forwarded.with()).startsWith("Sam Okoro");
    assertThat(forwarded.email().orElseThrow().text())
        .contains("Attached email", "From: Asha", "Inner words.");
  }

  @Test
  void takes_a_20_megabyte_email_and_says_that_its_text_was_cut(TestStore db) throws IOException {
    LoggedCase on = LoggedCase.on(db);
    byte[] large = eml("Word ".repeat(5_000), "Scan.bin", "\u0001".repeat(15 << 20));
    assertThat(large.length).isGreaterThan(20 << 20);

    LogItem.Email email = on.addEmail("Large.eml", large).email().orElseThrow();
    assertThat(email.text())
        .contains("[The rest is in the saved email.]", "Scan.bin")
        .hasSizeLessThan(20_000);
    assertThat(email.original().orElseThrow().file().length()).isEqualTo(large.length);
  }

  @Test
  void refuses_an_encrypted_email_another_file_and_any_wider_readers(TestStore db)
      throws IOException {
    LoggedCase on = LoggedCase.on(db);
    byte[] sealed =
        eml(
            "Content-Type: application/pkcs7-mime; name=smime.p7m\nContent-Transfer-Encoding: base64\n\nAAEC\n");
    assertThat(refused(on.upload("a.eml", sealed))).contains("encrypted");
    assertThat(refused(on.upload("a.txt", "Words.".getBytes(StandardCharsets.UTF_8))))
        .contains("not a saved email");

    String token = done(on.upload("b.eml", eml("\nWords."))).token();
    assertThat(refused(on.run("manager", email(token, Readers.WHOLE_CASE))))
        .contains("always for the business unit only");
    assertThat(refused(on.run("manager", email(token, Readers.ONLY_ME))))
        .contains("always for the business unit only");
    done(on.run("manager", email(token, Readers.BUSINESS_UNIT)));
    assertThat(refused(on.run("manager", email(token, Readers.BUSINESS_UNIT))))
        .contains("no longer available");
  }

  private static List<String> listed(LoggedCase on, String person) {
    return rows(on, person).stream().map(ListedTask::name).toList();
  }

  private static List<ListedTask> rows(LoggedCase on, String person) {
    ListRows.WorkFilter mine = new ListRows.WorkFilter(true, ListRows.WorkFilter.Due.ALL);
    return on.at().casework().lists().work(on.panel().user(person), mine, 1).due().rows().stream()
        .filter(row -> row.isFrom(ListedTask.Source.TO_DO))
        .toList();
  }

  @Test
  void lists_a_to_do_for_its_owner_and_then_for_the_unit_if_they_leave_or_have_a_conflict(
      TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    on.joinUnitForToday("director");
    on.join("colleague");
    AddLogEntry ours = note("Ours.", Readers.BUSINESS_UNIT);
    long first =
        on.add("manager", withToDo(ours, "Ring Asa", "director", on.today()))
            .toDo()
            .orElseThrow()
            .sequence()
            .orElseThrow();
    on.add("manager", withToDo(ours, "Ring Sam", "colleague", on.today().plusDays(1)));
    on.panel()
        .onCase(
            "manager",
            on.reference(),
            new CorrectionCommand.Correct(
                first, LogEvent.ToDoSet.WHAT, new Value.Text("Ring Asha")));
    assertThat(listed(on, "director")).containsExactly("Ring Asha");
    assertThat(on.at().casework().home().view(on.panel().user("director")).toString())
        .contains("Ring Asha");
    assertThat(listed(on, "manager")).isEmpty();

    on = on.tomorrow();
    on.panel()
        .changeAccess("manager", on.reference(), Commands.conflict("colleague", "A relative."));
    assertThat(listed(on, "director")).isEmpty();
    assertThat(listed(on, "colleague")).isEmpty();
    assertThat(listed(on, "manager")).containsExactly("Ring Asha", "Ring Sam");
    assertThat(on.log("manager").items()).allMatch(item -> item.toDo().orElseThrow().stranded());

    done(on.run("manager", new LogCommand.CloseToDo(first)));
    assertThat(listed(on, "manager")).containsExactly("Ring Sam");
  }

  private static void rewrite(LoggedCase on, String person, long entry, String text) {
    on.panel()
        .onCase(
            person,
            on.reference(),
            new CorrectionCommand.Correct(entry, LogEvent.TEXT, new Value.Text(text)));
  }

  @Test
  void names_everyone_who_corrected_an_entry_beside_its_author(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    on.join("colleague");
    LogItem first = on.add("manager", note("First.", Readers.WHOLE_CASE));
    LogItem other = on.add("colleague", note("Other.", Readers.BUSINESS_UNIT));
    long entry = first.sequence().orElseThrow();
    done(on.run("manager", new LogCommand.PinLogEntry(entry, true)));
    LoggedCase later = on.tomorrow();

    rewrite(on, "manager", entry, "Second.");
    rewrite(on, "colleague", entry, "Third.");
    rewrite(later, "manager", entry, "Fourth.");

    for (String reader : List.of("manager", "nurse")) {
      LogView log = later.log(reader);
      LogItem item = log.item(entry).orElseThrow();
      assertThat(item.author()).isEqualTo(first.author());
      assertThat(item.corrections())
          .containsExactly(
              new NoteCorrection(other.author(), on.panel().now()),
              new NoteCorrection(first.author(), later.panel().now()));
      assertThat(LogItem.pinnedIn(log.view()).orElseThrow().corrections())
          .isEqualTo(item.corrections());
      assertThat(SharedNote.in(log.view()))
          .map(SharedNote::corrections)
          .containsExactly(item.corrections());
    }
    assertThat(
            later.log("manager").item(other.sequence().orElseThrow()).orElseThrow().corrections())
        .isEmpty();
  }

  private static Outcome<FileView> copy(LoggedCase on, String id, CommandOptions options)
      throws IOException {
    return on.service().addToPapers(on.at().manager(), on.reference(), id, options);
  }

  private static List<String> inPapers(LoggedCase on) {
    return on.log("manager").items().stream()
        .flatMap(item -> item.email().orElseThrow().inPapers().stream())
        .toList();
  }

  @Test
  void copies_an_attachment_once_and_again_only_if_the_copy_is_removed(TestStore db)
      throws IOException {
    LoggedCase on = LoggedCase.on(db);
    String id =
        on.addEmail("a.eml", eml("See it.", "Bail.txt", "No contact."))
            .email()
            .orElseThrow()
            .attachments()
            .get(0)
            .id();
    String namesake =
        on.addEmail("b.eml", eml("See it.", "Bail.txt", "A curfew."))
            .email()
            .orElseThrow()
            .attachments()
            .get(0)
            .id();
    assertThat(inPapers(on)).isEmpty();

    FileView first = done(copy(on, id, CommandOptions.now()));
    done(
        on.at()
            .attachments()
            .chooseForPacks(
                on.at().manager(),
                on.reference(),
                new FileCommand.ChooseFileForPacks(first.sequence(), false),
                CommandOptions.now()));
    assertThat(refused(copy(on, id, CommandOptions.now())))
        .contains("already in the case’s papers");
    assertThat(on.papers("manager")).hasSize(1);
    assertThat(inPapers(on)).containsExactly(id);

    on.panel().onCase("manager", on.reference(), Commands.withdraw(first.sequence()));
    assertThat(inPapers(on)).isEmpty();
    FileView second = done(copy(on, id, CommandOptions.now()));

    done(
        on.at()
            .attachments()
            .erase(
                on.at().manager(),
                new AttachmentTarget.InCase(on.reference()),
                second.sequence(),
                "Added in error.",
                CommandOptions.now()));
    assertThat(inPapers(on)).isEmpty();
    done(copy(on, id, CommandOptions.now()));
    done(copy(on, namesake, CommandOptions.now()));
    assertThat(inPapers(on)).containsExactlyInAnyOrder(id, namesake);
  }

  @Test
  void gives_a_call_the_date_that_was_promised_in_it_until_the_chase_is_withdrawn(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    Optional<LocalDate> friday = Optional.of(on.today().plusDays(4));
    long chase = on.chased(on.add("manager", call("Asha", Optional.empty(), "By Friday.")), friday);
    on.chased(on.add("manager", call("Asha", Optional.empty(), "No date.")), Optional.empty());

    assertThat(on.log("manager").items())
        .extracting(LogItem::text, LogItem::promised)
        .containsExactly(tuple("No date.", Optional.empty()), tuple("By Friday.", friday));

    on.panel().onCase("manager", on.reference(), Commands.withdraw(chase));
    assertThat(on.log("manager").items())
        .extracting(LogItem::promised)
        .containsOnly(Optional.empty());
  }

  @Test
  void keeps_the_addresses_of_an_emails_links_and_marks_its_struck_words(TestStore db)
      throws IOException {
    byte[] html =
        eml(
            """
      Content-Type: text/html

      <p>Read <a href="https://example.org/plan">the <b>plan</b></a> by <s>Monday</s> Friday.</p>
      <p><a href="https://example.org/">example.org</a>, <a href="mailto:a@example.org">a@example.org</a>,
      <a href="#top">top</a><a hidden href="https://example.org/hidden"><s>unseen</s></a></p>
      <p style="text-decoration: line-through">Ring her.</p>
      """);

    assertThat(
            LoggedCase.on(db)
                .addEmail("a.eml", html)
                .email()
                .orElseThrow()
                .text()
                .split("\n\n", -1))
        .containsExactly(
            "Read the plan (https://example.org/plan) by [struck out: Monday] Friday.",
            "example.org, a@example.org, top",
            "[struck out: Ring her.]");
  }

  private static long toDoFor(LoggedCase on, String owner) {
    AddLogEntry entry =
        withToDo(call("Asha", Optional.empty(), "Rang."), "Ring back", owner, on.today());
    return on.add("manager", entry).toDo().orElseThrow().sequence().orElseThrow();
  }

  private static LogCommand handOver(long toDo, String person) {
    return new LogCommand.ChangeToDo(toDo, Optional.of(new PersonId(person)), Optional.empty());
  }

  private static LogCommand move(long toDo, LocalDate day) {
    return new LogCommand.ChangeToDo(toDo, Optional.empty(), Optional.of(day));
  }

  @Test
  void gives_a_to_do_another_person_or_date_and_leaves_the_rest_as_it_was(TestStore db) {
    LoggedCase before = LoggedCase.on(db);
    before.join("colleague");
    long toDo = toDoFor(before, "manager");
    LoggedCase on = before.tomorrow();

    LogView handed = done(on.run("manager", handOver(toDo, "colleague")));
    assertThat(handed.openToDo(toDo).map(LogItem.ToDo::dueOn)).contains(before.today());
    assertThat(listed(on, "colleague")).containsExactly("Ring back");
    assertThat(listed(on, "manager")).isEmpty();

    LocalDate later = on.today().plusDays(3);
    LogView moved = done(on.run("manager", move(toDo, later)));
    assertThat(moved.items())
        .map(item -> item.toDo().orElseThrow())
        .extracting(LogItem.ToDo::what, each -> each.owner().value(), LogItem.ToDo::dueOn)
        .containsExactly(tuple("Ring back", "colleague", later));
    assertThat(rows(on, "colleague"))
        .map(row -> row.task().orElseThrow().lastDay().orElseThrow())
        .containsExactly(later);
    assertThat(done(on.run("manager", move(toDo, later))).view().history())
        .hasSameSizeAs(moved.view().history());

    done(on.run("colleague", new LogCommand.CloseToDo(toDo)));
    assertThat(listed(on, "colleague")).isEmpty();
    assertThat(refused(on.run("manager", handOver(toDo, "manager")))).contains("already done");
  }

  @Test
  void refuses_to_change_a_to_do_for_an_outsider_to_an_outsider_or_into_the_past(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    on.at().conflictedColleague(on.reference());
    long toDo = toDoFor(on, "manager");

    for (String owner : List.of("nurse", "colleague", "nobody")) {
      assertThat(refused(on.run("manager", handOver(toDo, owner))))
          .contains("Select someone in the business unit");
    }
    assertThat(refused(on.run("manager", move(toDo, on.today().minusDays(1)))))
        .contains("today or in the future");
    for (long place : List.of(toDo, 1L)) {
      assertThat(refused(on.run("nurse", move(place, on.today()))))
          .contains("Only the business unit");
    }
    assertThat(listed(on, "manager")).containsExactly("Ring back");
  }

  @Test
  void lets_the_unit_move_and_take_over_the_to_do_of_someone_who_has_left(TestStore db) {
    LoggedCase before = LoggedCase.on(db);
    before.joinUnitForToday("director");
    before.join("colleague");
    long toDo = toDoFor(before, "director");
    LoggedCase on = before.tomorrow();

    done(on.run("manager", move(toDo, on.today().plusDays(2))));
    assertThat(listed(on, "manager")).containsExactly("Ring back");

    LogView taken = done(on.run("colleague", handOver(toDo, "colleague")));
    assertThat(taken.openToDo(toDo).map(LogItem.ToDo::stranded)).contains(false);
    assertThat(listed(on, "manager")).isEmpty();
  }

  @Test
  void keeps_an_open_to_do_when_its_call_is_withdrawn_until_it_is_done_or_withdrawn(TestStore db) {
    LoggedCase on = LoggedCase.on(db);
    long kept = toDoFor(on, "manager");
    long unwanted = toDoFor(on, "manager");
    for (LogItem call : on.log("manager").items()) {
      on.panel()
          .onCase("manager", on.reference(), Commands.withdraw(call.sequence().orElseThrow()));
    }

    assertThat(listed(on, "manager")).containsExactly("Ring back", "Ring back");
    assertThat(on.log("manager").items())
        .extracting(LogItem::isLeftOverToDo, LogItem::text, LogItem::with, LogItem::hasOpenToDo)
        .containsExactly(tuple(true, "", "", true), tuple(true, "", "", true));
    assertThat(on.log("nurse").items()).isEmpty();

    done(on.run("manager", move(unwanted, on.today().plusDays(1))));
    on.panel().onCase("manager", on.reference(), Commands.withdraw(unwanted));
    assertThat(done(on.run("manager", new LogCommand.CloseToDo(kept))).items()).isEmpty();
    assertThat(listed(on, "manager")).isEmpty();
  }
}

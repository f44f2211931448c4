package org.candour.web.cases.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileConcealment;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.notes.shared.NoteCorrection;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.lists.PrivateNote;
import org.candour.application.work.log.LogItem;
import org.candour.application.work.log.LogView;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormFlow;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The Log tab")
class LogPageTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 3, 16);
  private static final CaseView VIEW = CasePageFixture.any().view();
  private static final PrivateNote TASK =
      new PrivateNote(
          "a", "Ring <Jo>.", CasePageFixture.NOW, Optional.of(TODAY.plusDays(1)), false);

  private static LogItem note(int daysAgo, Optional<LogItem.ToDo> toDo) {
    return new LogItem(
        Optional.empty(),
        "n" + daysAgo,
        LogCommand.Kind.NOTE,
        "",
        TODAY.minusDays(daysAgo),
        CasePageFixture.NOW,
        "<b>Note</b> " + daysAgo,
        Optional.empty(),
        LogCommand.Readers.ONLY_ME,
        "Ann",
        List.of(),
        false,
        Optional.empty(),
        toDo);
  }

  private static FormFlow flow(List<LogItem> items, int page) {
    LogView log =
        new LogView(VIEW, items, false, List.of(), List.of(VIEW.caller().user().person()));
    return FormFlow.of(
            "log/log.vm", Page.plain("Log"), form -> LogPage.of(log, page, Optional.empty(), TODAY))
        .controls(LogEntryForm.CONTROLS);
  }

  private static Document page(List<LogItem> items, int number) {
    return Jsoup.parse(
        TestPageRenderer.html(flow(items, number).show(LogEntryForm.opening(VIEW, "", TODAY))));
  }

  @Test
  void has_twenty_entries_to_a_page_and_keeps_an_older_open_to_do_on_the_first() {
    LogItem.ToDo late =
        new LogItem.ToDo(
            Optional.empty(),
            "Ring Jo",
            new PersonId("ann"),
            "Ann",
            false,
            TODAY.minusDays(1),
            false);
    List<LogItem> items =
        IntStream.range(0, 25)
            .mapToObj(age -> note(age, Optional.of(late).filter(any -> age == 24)))
            .toList();

    Elements first = page(items, 1).select(".cd-rows--log > li");
    assertThat(first).hasSize(21);
    assertThat(first.get(0).text()).contains("Today", "<b>Note</b> 0", "Only me");
    assertThat(first.get(20).text()).contains("To-do: Ring Jo", "overdue", "Mark as done");
    assertThat(page(items, 2).select(".cd-rows--log > li")).hasSize(5);
  }

  @Test
  void opens_its_form_on_a_call_for_the_business_unit_today() {
    Document page = page(List.of(), 1);
    assertThat(page.select("input[checked]").eachAttr("value"))
        .containsExactly("call", "business-unit");
    assertThat(page.select("[name=log-day-day]").val()).isEqualTo("16");
  }

  @Test
  void keeps_what_was_typed_and_says_what_a_to_do_lacks() {
    String html =
        TestPageRenderer.submitted(
            flow(List.of(), 1),
            formData(
                "kind",
                "note",
                "note-text",
                "Rang twice.",
                "readers",
                "business-unit",
                "to-do",
                "yes"));
    assertThat(html)
        .contains("Rang twice.", "Enter what needs to be done", "Enter the to-do’s date");
  }

  @Test
  void fills_in_the_form_that_changes_a_private_note() {
    String html = TestPageRenderer.html(PrivateNoteController.flow(VIEW, TASK).show());
    assertThat(html).contains("Ring &lt;Jo&gt;.", "name=\"by-day\" type=\"text\" value=\"17\"");
  }

  @Test
  void marks_a_private_task_done_without_its_text() {
    PrivateNoteForm form = new PrivateNoteForm(formData("do", "done", "note", "a"), TASK);
    assertThat(List.of(form.text(), form.dueDate(), form.done(), form.removes()))
        .containsExactly(TASK.text(), TASK.by(), true, false);
  }

  @Test
  void folds_its_form_until_something_has_been_typed() {
    assertThat(page(List.of(), 1).select("details:not([open]) [name=note-text]")).hasSize(1);
    String begun =
        TestPageRenderer.html(flow(List.of(), 1).show(LogEntryForm.opening(VIEW, "Rang.", TODAY)));
    String refused =
        TestPageRenderer.submitted(flow(List.of(), 1), formData("do", "add", "kind", "call"));
    for (String html : List.of(begun, refused)) {
      assertThat(Jsoup.parse(html).select("details[open] [name=note-text]")).hasSize(1);
    }
  }

  private static LogItem call(List<NoteCorrection> corrections, Optional<LogItem.Email> email) {
    return new LogItem(
        Optional.empty(),
        "c",
        LogCommand.Kind.CALL,
        "Asha",
        TODAY,
        CasePageFixture.NOW,
        "Rang.",
        Optional.of(TODAY.plusDays(3)),
        LogCommand.Readers.BUSINESS_UNIT,
        "Martin",
        corrections,
        true,
        email,
        Optional.empty());
  }

  @Test
  void says_who_corrected_an_entry_and_when_here_and_on_the_summary() {
    LogItem corrected =
        call(
            List.of(new NoteCorrection("Grace", Instant.parse("2026-03-16T09:15:00Z"))),
            Optional.empty());
    LogItem untouched = call(List.of(), Optional.empty());
    String mark = "Corrected by Grace on 16 March 2026 at 9:15am";

    assertThat(page(List.of(corrected), 1).text()).contains("Martin", mark);
    assertThat(WhereWeAre.of(VIEW, Optional.of(corrected)).byline()).contains("Martin", mark);
    assertThat(page(List.of(untouched), 1).text()).doesNotContain("Corrected");
    assertThat(WhereWeAre.of(VIEW, Optional.of(untouched)).byline()).doesNotContain("Corrected");
  }

  private static FileView attachment(String id) {
    return new FileView(
        1,
        new AttachedFile(id, "text/plain", 9, "", Optional.empty()),
        Optional.empty(),
        Optional.empty(),
        id + ".txt",
        id,
        "Ann",
        CasePageFixture.NOW,
        FileView.State.OPENS,
        false,
        FileConcealment.NONE,
        List.of(),
        Optional.empty());
  }

  @Test
  void offers_only_the_attachments_that_the_papers_lack() {
    LogItem.Email email =
        new LogItem.Email(
            "",
            "",
            Optional.empty(),
            "Bail",
            "",
            Optional.empty(),
            List.of(attachment("held"), attachment("new")),
            List.of("held"));

    Document page = page(List.of(call(List.of(), Optional.of(email))), 1);

    assertThat(page.select("[name=attachment]").eachAttr("value")).containsExactly("new");
    assertThat(page.select(".cd-email .cd-bar:contains(In the case’s papers)").eachText())
        .singleElement()
        .asString()
        .contains("held.txt");
  }

  @Test
  void shows_the_date_that_was_promised_in_a_call() {
    LogItem call = call(List.of(), Optional.empty());

    assertThat(page(List.of(call), 1).select(".cd-text").text())
        .isEqualTo("Rang. Promised for 19 March.");
    assertThat(WhereWeAre.of(VIEW, Optional.of(call)).text())
        .endsWith("Promised for 19 March 2026.");
    assertThat(page(List.of(note(0, Optional.empty())), 1).text()).doesNotContain("Promised");
  }

  private static LogItem.ToDo unitsToDo(PersonId owner, boolean done) {
    return new LogItem.ToDo(Optional.of(7L), "Ring <Jo>", owner, "Ann", false, TODAY, done);
  }

  @Test
  void offers_to_change_only_an_open_to_do_and_fills_in_its_person_and_date() {
    PersonId reader = VIEW.caller().user().person();
    LogItem.ToDo open = unitsToDo(reader, false);
    String link = "a:contains(Change person or date)";
    assertThat(page(List.of(note(0, Optional.of(open))), 1).select(link).attr("href"))
        .endsWith("/log?change=7");
    assertThat(page(List.of(note(0, Optional.of(unitsToDo(reader, true)))), 1).select(link))
        .isEmpty();

    LogView log = new LogView(VIEW, List.of(), false, List.of(), List.of(reader));
    Document form = Jsoup.parse(TestPageRenderer.html(new ToDoForm(log, open).flow().show()));
    assertThat(form.text()).contains("Ring <Jo>").doesNotContain("Anyone in the business unit");
    assertThat(form.select("option[selected]").val()).isEqualTo(reader.value());
    assertThat(form.select("[name=to-do-due-day]").val()).isEqualTo("16");

    ToDoForm leavers = new ToDoForm(log, unitsToDo(new PersonId("gone"), false));
    assertThat(
            Jsoup.parse(TestPageRenderer.html(leavers.flow().show()))
                .select("option[selected]")
                .text())
        .isEqualTo("Anyone in the business unit");
  }

  @Test
  void lists_a_reminder_that_was_sent_by_hand() {
    JournalEntry last = VIEW.history().get(VIEW.history().size() - 1);
    JournalEntry reminder =
        RecordCopy.with(
            RecordCopy.with(last, "sequence", last.sequence() + 1),
            "event",
            new QuestionEvent.QuestionChased("review-1", "returns", "police", 4));
    CaseView view =
        RecordCopy.with(
            VIEW, "history", Stream.concat(VIEW.history().stream(), Stream.of(reminder)).toList());
    LogView log = new LogView(view, List.of(), false, List.of(), List.of());

    assertThat(LogPage.of(log, 1, Optional.empty(), TODAY).lines())
        .extracting(LogLine::heading)
        .contains("Agency reminded of a question");
  }
}

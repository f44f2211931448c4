package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.application.cases.returns.ChronologyTarget;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnView.Saved;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImporter;
import org.candour.application.people.auth.SavedForm;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SeenSubjects;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Pager;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.savedforms.UnsentDrafts;
import org.jsoup.Connection;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of a chronology")
class ChronologyPagesTest {
  private static final Field ASKED =
      Chronology.field(
          "chronology", "What was done?", Optional.empty(), Optional.of("No contact"), Map.of());
  private static final Map<String, Value> LATE = entry(2, "Seen <b>at</b> home");
  private static final Map<String, Value> EARLY = entry(1, "Not seen");

  private static Map<String, Value> entry(int day, String event) {
    return Map.of(
        Chronology.DAY, new Value.Moment(new OnDate(LocalDate.of(2026, 1, day))),
        Chronology.EVENT, new Value.Text(event));
  }

  private static ReturnView asking(Value saved) {
    return RecordCopy.with(
        ReturnViewFixture.any(new Saved("chronology", saved, "Sam Field", CasePageFixture.NOW, 7)),
        "askedQuestions",
        List.of(
            new PathwayQuestion(ASKED, Optional.empty(), Set.of(), Optional.empty(), Set.of())));
  }

  private static DraftChronology rows(Value saved) {
    return DraftChronology.of(asking(saved)).orElseThrow();
  }

  private static Value saved(ReturnCommand command) {
    ReturnCommand.SaveReturn save = (ReturnCommand.SaveReturn) command;
    assertEquals(7, save.seen().get("chronology"));
    return save.answers().get("chronology");
  }

  @Test
  void keep_its_entries_in_date_order() {
    DraftChronology draftChronology = rows(new Value.Rows(List.of(LATE)));
    Value both = saved(draftChronology.replace("", List.of(EARLY)));
    assertEquals(new Value.Rows(List.of(EARLY, LATE)), both);
    assertEquals(
        new Value.Text(""),
        saved(draftChronology.replace(DraftChronology.fingerprint(LATE), List.of())));
  }

  @Test
  void show_its_entries_and_one_to_be_changed() {
    DraftChronology draftChronology = rows(new Value.Rows(List.of(EARLY, LATE)));
    String html = list(draftChronology, "");
    assertTrue(html.contains("2 entries, 1 January 2026 to 2 January 2026"), html);
    assertTrue(html.contains("Seen &lt;b&gt;at&lt;/b&gt; home"), html);
    assertTrue(html.contains("/return/police/chronology/2"), html);
    assertTrue(
        list(draftChronology, DraftChronology.fingerprint(LATE)).contains("value=\"remove\""));
    assertTrue(list(rows(new Value.Text("")), "").contains("No contact"));
  }

  private static String list(DraftChronology draftChronology, String was) {
    return rendered(
        "returns/chronology.vm",
        ChronologyPage.of(draftChronology, 1, was, FormData.empty(), List.of()));
  }

  @Test
  void are_separate_from_the_return_form_which_sends_what_is_saved() {
    ReturnView view = asking(new Value.Rows(List.of(EARLY)));
    ReturnForm form = new ReturnForm(view, FormData.empty());
    String html =
        rendered(
            "returns/return.vm",
            ReturnPage.of(
                view,
                List.of(),
                UnsentDrafts.NONE,
                form.formData(),
                List.<FieldError>of(),
                CasePageFixture.NOW,
                1));
    assertTrue(html.contains("Write the chronology"), html);
    assertFalse(html.contains("name=\"answer-chronology"), html);
    assertEquals(
        Map.of("chronology", new Value.Rows(List.of(EARLY))),
        ((ReturnCommand.SendReturn) form.send()).answers());
  }

  @Test
  void are_left_by_a_button_that_knows_whether_an_entry_is_typed() {
    Element form =
        Jsoup.parse(list(rows(new Value.Text("")), ""))
            .selectFirst("form:has([name=do][value=back])");
    FormData untouched = FormData.empty();
    for (Connection.KeyVal field : ((FormElement) form).formData()) {
      untouched = untouched.with(field.key(), field.value());
    }

    assertFalse(DraftChronology.isTyped(untouched));
    assertTrue(DraftChronology.isTyped(untouched.with("entry-event", "Bruise on the ear")));
  }

  @Test
  void name_each_column_in_its_cells_for_a_phone() {
    assertThat(
            Jsoup.parse(list(rows(new Value.Rows(List.of(EARLY))), ""))
                .select(".cd-table--stacked td[data-label]"))
        .extracting(cell -> cell.attr("data-label") + ": " + cell.text())
        .containsExactly("Date: 1 January 2026", "What happened: Not seen");
  }

  @Test
  void hold_up_the_return_while_an_entry_is_only_a_draft() {
    ReturnView view = asking(new Value.Text(""));
    String url = ReturnPage.url(view);
    UnsentDrafts unsent = UnsentDrafts.below(url, List.of(draftAt(url + "/chronology")));
    String html =
        rendered(
            "returns/return.vm",
            ReturnPage.of(
                view, List.of(), unsent, FormData.empty(), List.of(), CasePageFixture.NOW, 1));

    assertThat(html).contains(url + "/chronology?kept=draft-1", "name=\"leave-unsent\"");
    assertThat(unsent.check(FormData.empty())).hasSize(1);
    assertThat(unsent.check(TestPageRenderer.formData("leave-unsent", "yes"))).isEmpty();
    assertThat(
            UnsentDrafts.below(url, List.of(draftAt(url), draftAt(url + "-2/chronology")))
                .check(FormData.empty()))
        .isEmpty();
  }

  private static SavedForm draftAt(String address) {
    return new SavedForm(
        new PartnershipId("here"),
        "draft-1",
        CasePageFixture.NOW,
        CasePageFixture.NOW,
        address,
        "Events",
        Map.of());
  }

  @Test
  void offer_a_workbook_that_imports_as_the_same_entries() throws Exception {
    Map<String, Value> partial =
        Map.of(
            Chronology.DAY, new Value.Partly(2025, Optional.of(3)),
            Chronology.EVENT, new Value.NotKnown());
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    new ChronologyWorkbookTemplate(ASKED, List.of(partial, EARLY)).file().writeTo(file);

    ImportPreview<ChronologyTarget.Entry> preview =
        TableImporter.preview(
            ImportSource.read(new PartnershipId("here"), file.toByteArray()),
            new ChronologyTarget(ASKED, List.of(), LocalDate.of(2026, 12, 24), SeenSubjects.NONE),
            ImportChoices.NONE);

    assertEquals(
        List.of(partial, EARLY),
        preview.parsedRows().stream().map(ChronologyTarget.Entry::values).toList());
  }

  @Test
  void add_only_the_new_entries_of_a_workbook_that_comes_back() throws Exception {
    Value day = Objects.requireNonNull(EARLY.get(Chronology.DAY));
    Map<String, Value> typed =
        Map.of(
            Chronology.DAY, day,
            Chronology.TIME, new Value.Text("9.30am"),
            Chronology.EVENT, new Value.Text("Rang  the school."));
    Map<String, Value> later = entry(1, "Rang the surgery.");
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    new ChronologyWorkbookTemplate(ASKED, List.of(EARLY, typed, later)).file().writeTo(file);

    ImportPreview<ChronologyTarget.Entry> preview =
        TableImporter.preview(
            ImportSource.read(new PartnershipId("here"), file.toByteArray()),
            new ChronologyTarget(
                ASKED, List.of(EARLY, typed), LocalDate.of(2026, 12, 24), SeenSubjects.NONE),
            ImportChoices.NONE);

    assertEquals(
        List.of(later), preview.parsedRows().stream().map(ChronologyTarget.Entry::values).toList());
  }

  @Test
  void ask_which_of_several_subjects_was_seen() {
    WhoSeenControl control =
        new WhoSeenControl(
            SeenSubjects.of(
                List.of(
                    new FamilyMember("a", Map.of("name", new Value.Text("Mila Novak"))),
                    new FamilyMember("b", Map.of("name", new Value.Text("Noah Novak")))),
                true));
    Map<String, Value> yes = Map.of(Chronology.SEEN, new Value.YesNo(true));
    Map<String, Value> mila = Chronology.sightingOf(List.of("a"));
    FormData ticked = control.prefill(FormData.empty(), mila);

    Field column =
        new Field(Chronology.SEEN, "Seen", Optional.empty(), FieldKind.YES_NO, List.of(), true);
    DraftChronology draft = rows(new Value.Text(""));
    Pager pager = ChronologyPage.of(draft, 1, "", ticked, List.of()).pager();
    Question question =
        Question.of(
            ChronologyPage.ENTRY + column.id(), column, Optional.empty(), false, ticked, List.of());
    String html =
        rendered(
            "returns/chronology.vm",
            new ChronologyPage(
                "Case",
                "Police",
                "Events",
                "",
                "",
                "/a",
                new EarlierEntries(List.of(), List.of()),
                List.of(),
                List.of(),
                pager,
                List.of(question),
                control.options(ticked),
                "",
                ""));

    assertTrue(html.matches("(?s).*name=\"who-seen\"[^>]*value=\"a\"[^>]* checked.*"), html);
    assertEquals(mila, WhoSeenControl.apply(ticked, yes));
    assertFalse(control.error(ticked, yes).isPresent());
    assertFalse(control.error(control.prefill(FormData.empty(), yes), yes).isPresent());
    assertTrue(control.error(FormData.empty(), yes).isPresent());
    assertTrue(control.error(ticked, Map.of(Chronology.SEEN, new Value.YesNo(false))).isPresent());
  }

  @Test
  void explain_the_time_and_refuse_only_an_impossible_time_or_a_future_day() {
    Field timed =
        Chronology.field(
            "chronology", "What?", Optional.empty(), Optional.empty(), Chronology.defaultColumns());
    DraftChronology draft =
        new DraftChronology(
            asking(new Value.Text("")),
            new PathwayQuestion(timed, Optional.empty(), Set.of(), Optional.empty(), Set.of()));
    LocalDate today = LocalDate.of(2026, 1, 5);
    FormData typed = FormData.empty().with("entry-event", "Seen").with("entry-day", today);
    Function<FormData, List<FieldError>> errors =
        data ->
            ChronologyController.checkEntry(
                draft, FormAnswers.read(ChronologyPage.ENTRY, draft.columns(), data), data, today);

    assertTrue(list(draft, "").contains("comes first on its day"));
    assertEquals(List.of(), errors.apply(typed.with("entry-time", "about 3ish")));
    List<FieldError> both =
        errors.apply(typed.with("entry-time", "25:70").with("entry-day", today.plusDays(1)));
    assertTrue(FieldError.messageFor("entry-time", both).contains("not a real time"));
    assertTrue(FieldError.messageFor("entry-day", both).contains("in the future"));
  }
}

package org.candour.web.cases.returns;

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
import org.candour.application.cases.returns.ChronologyTarget;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnView.Saved;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImporter;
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
import org.candour.web.common.Pager;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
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
                view, List.of(), form.formData(), List.<FieldError>of(), CasePageFixture.NOW, 1));
    assertTrue(html.contains("Write the chronology"), html);
    assertFalse(html.contains("name=\"answer-chronology"), html);
    assertEquals(
        Map.of("chronology", new Value.Rows(List.of(EARLY))),
        ((ReturnCommand.SendReturn) form.send()).answers());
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
                "/b",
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
}

package org.candour.web.notes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseView;
import org.candour.casework.notes.OwnNote;
import org.candour.web.Render;
import org.candour.web.Scenes;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The private notes page")
class OwnNotesPageTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 3, 16);
  private static final OwnNote TASK =
      new OwnNote("a", "Ring <Jo>.", Scenes.NOW, Optional.of(TODAY.plusDays(1)), false);
  private static final OwnNote NOTE =
      new OwnNote("b", "Ask Sam.", Scenes.NOW, Optional.empty(), false);

  private static String render(Optional<OwnNote> changed, Submitted said, List<FieldError> wrong) {
    CaseView view = Scenes.all().findFirst().orElseThrow().view();
    return Render.page(
        "notes/notes.vm",
        CaseHead.below(view, "Your notes and tasks"),
        OwnNotesPage.of(view, List.of(TASK, NOTE), changed, said, wrong, TODAY));
  }

  private static Submitted sent(String... fields) {
    MultivaluedMap<String, String> sent = new MultivaluedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      sent.putSingle(fields[i], fields[i + 1]);
    }
    return new Submitted(sent);
  }

  @Test
  void has_what_is_to_be_done_above_the_notes() {
    String html = render(Optional.empty(), Submitted.nothing(), List.of());
    assertTrue(html.contains("Ring &lt;Jo&gt;."), html);
    assertTrue(html.contains("Due tomorrow"), html);
    assertTrue(html.indexOf("To do") < html.indexOf("Ask Sam."), html);
  }

  @Test
  void has_a_note_in_its_form_that_is_to_be_changed() {
    String html = render(Optional.of(TASK), Submitted.nothing(), List.of());
    assertTrue(html.contains("Change your note"), html);
    assertTrue(html.contains("name=\"by-day\" type=\"text\" value=\"17\""), html);
  }

  @Test
  void keeps_what_was_typed_and_says_what_is_missing() {
    Submitted said =
        sent(
            "do",
            "write",
            "note",
            "c",
            "text",
            "",
            "by-day",
            "31",
            "by-month",
            "2",
            "by-year",
            "2026");
    OwnNoteForm form = new OwnNoteForm(said, Optional.empty());
    assertEquals(List.of("text", "by"), form.wrong().stream().map(FieldError::control).toList());
    String html = render(Optional.empty(), said, form.wrong());
    assertTrue(html.contains("Enter your note"), html);
    assertTrue(html.contains("The day must be a real date"), html);
    assertTrue(html.contains("name=\"note\" value=\"c\""), html);
  }

  @Test
  void takes_a_task_for_done_without_its_text() {
    OwnNoteForm form = new OwnNoteForm(sent("do", "done", "note", "a"), Optional.of(TASK));
    assertEquals(TASK.text(), form.text());
    assertEquals(TASK.by(), form.by());
    assertTrue(form.done());
    assertFalse(form.removes());
  }
}

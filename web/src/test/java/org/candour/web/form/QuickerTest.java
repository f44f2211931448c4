package org.candour.web.form;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.Map;
import java.util.Optional;
import org.candour.journal.Happening;
import org.candour.journal.StepOf;
import org.candour.web.Paths;
import org.candour.web.Render;
import org.candour.web.cases.CaseHead;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A form for a step that was done in the meantime")
class QuickerTest {
  private static final StepOf STEP = new StepOf("", "told");

  private final Paths done =
      new Paths()
          .does(
              "manager",
              new Happening.StepDone("", "told", Optional.empty(), Optional.empty(), Map.of()));

  private static Submitted wrote(String text) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putSingle("answer-how", text);
    return new Submitted(form);
  }

  @Test
  void leads_to_the_result_where_it_is_a_second_press() {
    assertTrue(Quicker.pressedTwice(done.view("manager"), STEP, wrote("")));
    assertFalse(Quicker.pressedTwice(done.view("manager"), STEP, wrote("By a letter.")));
    assertFalse(Quicker.pressedTwice(done.view("director"), STEP, wrote("")));
  }

  @Test
  void says_who_was_quicker_and_gives_back_what_was_written() {
    Quicker quicker =
        Quicker.of(done.view("director"), STEP, "/case", wrote("By a letter.")).orElseThrow();
    String html =
        Render.page("form/quicker.vm", CaseHead.below(done.view("director"), "Done"), quicker);
    assertTrue(html.contains("Somebody else recorded “"), html);
    assertTrue(html.contains("By a letter."), html);
    assertTrue(
        Quicker.of(done.view("director"), new StepOf("review-1", "one"), "", wrote("")).isEmpty());
  }
}

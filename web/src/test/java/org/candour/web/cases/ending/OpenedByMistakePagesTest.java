package org.candour.web.cases.ending;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.rule.Reason;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The pages that close a case as opened by mistake")
class OpenedByMistakePagesTest {
  private static SetAsideForm form(CasePageFixture scenes, String... pairs) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      form.putSingle(pairs[i], pairs[i + 1]);
    }
    return new SetAsideForm(scenes.view(), new FormData(form));
  }

  private static String render(SetAsideForm form, String template, List<FieldError> errors) {
    return TestPageRenderer.page(
        "cases/ending/" + template + ".vm",
        CaseHeader.subpage(form.view(), "Close"),
        form.page(errors));
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void ask_how_it_came_about_and_show_it_to_check(CasePageFixture scenes) {
    SetAsideForm empty = form(scenes);
    String html = render(empty, "form", empty.errors());
    assertTrue(html.contains("href=\"#reason\">Enter why the case was opened"), html);
    SetAsideForm form = form(scenes, "instead", "T-2", "reason", "Sent <twice>");
    assertEquals(List.of(), form.errors());
    String check = render(form, "check", List.of());
    assertTrue(check.contains("Sent &lt;twice&gt;"), check);
    assertEquals(new ReviewCommand.SetAside(Optional.of("T-2"), "Sent <twice>"), form.command());
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void show_a_field_error_if_the_other_case_does_not_exist(CasePageFixture scenes) {
    Reason none =
        Reason.integrity("instead", "You do not have access to a case with that reference.");
    SetAsideForm form = form(scenes, "instead", "T-2", "reason", "Sent twice");
    String html = render(form, "form", List.of(SetAsideForm.errors(none)));
    assertTrue(html.contains("href=\"#instead\">You do not have access to a case"), html);
    assertFalse(html.contains("name=\"why\""), html);
  }
}

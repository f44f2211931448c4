package org.candour.web.cases.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.casework.cases.CaseView;
import org.candour.form.Field;
import org.candour.web.Render;
import org.candour.web.Scenes;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormFilling;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Refills;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The form for what is known of a case")
class FactsFormTest {
  private static final Pattern HIDDEN =
      Pattern.compile("<input type=\"hidden\" name=\"(shown|sure)\" value=\"([^\"]*)\">");

  private static FactsForm form(CaseView view, Submitted said) {
    return new FactsForm(view, view.caller(), said);
  }

  private static String page(CaseView view, Submitted said, List<FieldError> wrong) {
    return Render.page(
        "cases/steps/facts.vm",
        CaseHead.below(view, "What is known of the case"),
        form(view, said).page(wrong));
  }

  /** Returns the form data that a browser submits for this page, with these fields changed. */
  private static Submitted sent(CaseView view, String page, String... changed) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    List<Field> fields = List.copyOf(view.framework().facts().values());
    form.putAll(FormFilling.with("fact-", fields, view.assessment().facts().values()).fields());
    Matcher hidden = HIDDEN.matcher(page);
    while (hidden.find()) {
      form.putSingle(hidden.group(1), hidden.group(2));
    }
    for (int i = 0; i < changed.length; i += 2) {
      form.putSingle(changed[i], changed[i + 1]);
    }
    return new Submitted(form);
  }

  private static List<String> says(List<FieldError> wrong) {
    return wrong.stream().map(w -> w.control() + ": " + w.reason().says()).toList();
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void records_nothing_of_a_page_that_nobody_touched(Scenes scenes) {
    CaseView view = scenes.view();
    String page = page(view, Submitted.nothing(), List.of());
    assertEquals(
        List.of(": Change at least one of the answers, or cancel"),
        says(form(view, sent(view, page)).wrong()));
  }

  @Test
  void asks_once_about_a_death_before_the_birth() {
    CaseView view =
        Scenes.all()
            .map(Scenes::view)
            .filter(its -> its.framework().facts().containsKey("died-on"))
            .filter(its -> its.framework().partnership().value().equals("mk-together"))
            .findFirst()
            .orElseThrow();
    String page = page(view, Submitted.nothing(), List.of());
    Submitted slip = sent(view, page, "fact-died-on-year", "2025");
    List<FieldError> wrong = form(view, slip).wrong();
    assertEquals(1, wrong.size());
    assertTrue(says(wrong).get(0).startsWith("fact-died-on: “"), says(wrong).toString());
    assertTrue(says(wrong).get(0).contains("lies before “Date of birth”. Check both dates"));
    String asked = page(view, slip, wrong);
    assertEquals(
        List.of(), says(form(view, sent(view, asked, "fact-died-on-year", "2025")).wrong()));
    assertEquals(1, form(view, sent(view, asked, "fact-died-on-year", "2024")).wrong().size());
  }

  @Test
  void that_was_sent_too_late_still_says_what_it_was_written_over() {
    CaseView view = Scenes.all().map(Scenes::view).findFirst().orElseThrow();
    String page = page(view, Submitted.nothing(), List.of());
    String address = CaseHead.address(view.caller(), view.reference()) + "/facts";
    String refilled = Refills.page(page, address, Map.of("shown", List.of("born:then")));
    assertTrue(refilled.contains("value=\"born:then\""), refilled);
  }
}

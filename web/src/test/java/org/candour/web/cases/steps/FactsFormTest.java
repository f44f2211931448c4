package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.cases.CaseView;
import org.candour.domain.form.Field;
import org.candour.domain.framework.FactUse;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.savedforms.FormRefillFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The form for what is known of a case")
class FactsFormTest {
  private static final Pattern HIDDEN =
      Pattern.compile("<input type=\"hidden\" name=\"(shown|sure)\" value=\"([^\"]*)\">");

  private static FactsForm form(CaseView view, FormData formData) {
    return new FactsForm(view, formData);
  }

  private static String page(CaseView view) {
    return TestPageRenderer.html(form(view, FormData.empty()).flow().show());
  }

  /** Returns the form data that a browser submits for this page, with these fields changed. */
  private static FormData submitted(CaseView view, String page, String... changed) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    List<Field> fields = List.copyOf(view.framework().facts().values());
    form.putAll(FormPrefill.with("fact-", fields, view.assessment().facts().values()).fields());
    Matcher hidden = HIDDEN.matcher(page);
    while (hidden.find()) {
      form.putSingle(hidden.group(1), hidden.group(2));
    }
    for (int i = 0; i < changed.length; i += 2) {
      form.putSingle(changed[i], changed[i + 1]);
    }
    return new FormData(form);
  }

  private static List<String> messages(List<FieldError> errors) {
    return errors.stream().map(w -> w.control() + ": " + w.reason().message()).toList();
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void records_nothing_when_submitted_unchanged(CasePageFixture scenes) {
    CaseView view = scenes.view();
    String page = page(view);
    assertThat(page).contains(" checked");
    assertEquals(
        List.of(": Change at least one of the answers, or cancel"),
        messages(form(view, submitted(view, page)).errors()));
  }

  @Test
  void cannot_undo_an_answer_by_which_a_decision_raises_a_task() {
    CaseView view = CasePageFixture.withStep("dudley", "template-to-panel").view();

    assertThat(form(view, FormData.empty()).fields())
        .extracting(Field::id)
        .contains("died", "nominee-tells-family")
        .doesNotContain("immediate-danger");
  }

  @Test
  void asks_once_about_a_death_before_the_birth() {
    CaseView view =
        CasePageFixture.all()
            .map(CasePageFixture::view)
            .filter(caseView -> caseView.framework().facts().containsKey("died-on"))
            .filter(caseView -> caseView.framework().partnership().value().equals("mk-together"))
            .findFirst()
            .orElseThrow();
    String page = page(view);
    FormData slip = submitted(view, page, "fact-died-on-year", "2025");
    List<FieldError> errors = form(view, slip).errors();
    assertEquals(1, errors.size());
    assertTrue(messages(errors).get(0).startsWith("fact-died-on: “"), messages(errors).toString());
    assertTrue(
        messages(errors).get(0).contains("cannot be before “Date of birth”. Check both dates"));
    String asked = TestPageRenderer.submitted(form(view, slip).flow(), slip);
    assertEquals(
        List.of(),
        messages(form(view, submitted(view, asked, "fact-died-on-year", "2025")).errors()));
    assertEquals(
        1, form(view, submitted(view, asked, "fact-died-on-year", "2024")).errors().size());
  }

  @Test
  void keeps_the_original_values_when_submitted_after_the_session_expired() {
    CaseView view = CasePageFixture.all().map(CasePageFixture::view).findFirst().orElseThrow();
    String page = page(view);
    String address = CaseHeader.url(view.caller(), view.reference()) + "/facts";
    String refilled = FormRefillFixture.page(page, address, Map.of("shown", List.of("born:then")));
    assertTrue(refilled.contains("value=\"born:then\""), refilled);
  }

  @Test
  void asks_only_the_questions_of_its_own_review_but_loses_no_other_answer() {
    CaseView view = CasePageFixture.withStep("dudley", "template-to-panel").view();

    assertThat(page(view)).as("this fixture has answered every fact").contains("fact-course-name");
    assertThat(
            FactUse.foreignTo(
                view.framework().pathway("safeguarding-adult-review").stream().toList(),
                view.framework()))
        .contains("audit-questions", "child-name", "died")
        .doesNotContain("adult-died", "nominee-tells-family");
    assertThat(
            form(view, TestPageRenderer.formData("fact-course-name", "Neglect")).command().facts())
        .containsOnlyKeys("course-name");
  }
}

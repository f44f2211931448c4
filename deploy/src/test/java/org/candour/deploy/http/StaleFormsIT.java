package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.deploy.launch.Http;
import org.candour.deploy.launch.TestClock;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Makes the same check of each kind of form that edits stored values, whichever way it is
 * protected.
 */
@DisplayName("A form that was opened earlier")
class StaleFormsIT extends AbstractHttpTestCase {
  private final RawHttpUser unit = businessUnit().waitingForRateLimits();

  @Test
  void does_not_undo_a_change_to_a_meeting_or_a_case() {
    String meeting = page(book(unit, MK + "/bodies/lcrp", 0));

    assertKept(meeting, "where-owen-pritchard", "room");
    assertKept(meeting + "/move", "link", "https://meet.example.org/changed");
    assertKept(refer(unit, "Invented.") + "/facts", "fact-subject-name", "Sam Reed");
  }

  @Test
  void does_not_undo_a_change_to_an_organisation_or_an_audit() {
    String name = "School " + UUID.randomUUID();
    String school = "{'do': 'add-organisation', 'agency': 'education', 'name': '%s'}";
    String organisation =
        enter(unit, MK + "/organisations", school.formatted(name)).json().path("id").asText();

    assertKept(
        "/p/mk-together/organisations/details?organisation=" + organisation,
        "location",
        "Leafield");
    assertKept(newAuditQuestions(), "text-training", "Staff are trained.");
  }

  @Test
  void asks_before_replacing_a_change_to_the_same_answer() {
    String page = "/p/mk-together/letterhead";
    FormElement stale = open(page, "telephone");
    submit(stale, Map.of("telephone", "01632 960 801"));

    RawHttpResponse conflict = submit(stale, Map.of("telephone", "01632 960 802"));

    assertSays(409, "01632 960 801", conflict);
    submit(form(conflict, "telephone"), Map.of());
    assertThat(values(open(page, "telephone"))).containsEntry("telephone", "01632 960 802");
    submit(open(page, "telephone"), Map.of("telephone", values(stale).get("telephone")));
  }

  @Test
  void does_not_undo_a_change_to_a_setting() {
    assertKeptAndUndo("/p/mk-together/privacy/edit", "privacy-sharing", "The coroner.");
    assertKeptAndUndo(
        "/p/mk-together/people/reach?who=owen-pritchard", "telephone", "01632 960 803");
  }

  @Test
  void shows_the_newer_of_a_draft_and_a_saved_answer_and_offers_the_other() {
    String page = newAuditQuestions();
    String field = "text-training";
    FormElement closed = open(page, field);
    FormElement other = open(page, field);
    closed.attr("action", "/kept/draft");
    assertThat(submit(closed, Map.of(field, "Ask the school")).status()).isEqualTo(204);

    submit(other, Map.of(field, "Staff are trained."));

    RawHttpResponse reopened = unit.get(page);
    assertThat(values(form(reopened, field))).containsEntry(field, "Staff are trained.");
    assertThat(reopened.body()).contains("Ask the school").doesNotContain("We saved your answers");

    submit(closed, Map.of(field, "Governors are trained too."));
    RawHttpResponse typedLater = unit.get(page);
    assertThat(values(form(typedLater, field))).containsEntry(field, "Governors are trained too.");
    assertThat(typedLater.body()).contains("Staff are trained.");
  }

  private String newAuditQuestions() {
    String answers =
        "{'answers': {'title': 'Invented', 'assessments-due': '%s'}}"
            .formatted(TestClock.today().plusDays(9));
    String audit =
        done(unit, MK + "/matters/section-11-audit", answers).json().path("reference").asText();
    return "/p/mk-together/cases/" + audit + "/audit/questions";
  }

  private void assertKeptAndUndo(String page, String field, String value) {
    String before = values(open(page, field)).get(field);
    assertKept(page, field, value);
    submit(open(page, field), Map.of(field, before));
  }

  /** Changes a field in one copy of a form, then submits an older copy as it is. */
  private void assertKept(String page, String field, String value) {
    FormElement stale = open(page, field);
    assertThat(submit(open(page, field), Map.of(field, value)).status()).as(page).isIn(200, 303);
    assertThat(values(open(page, field))).as(page).containsEntry(field, value);

    assertThat(submit(stale, Map.of()).status()).as(page).isIn(200, 303, 409, 422);

    assertThat(values(open(page, field))).as(page).containsEntry(field, value);
  }

  private FormElement open(String page, String field) {
    return form(unit.get(page), field);
  }

  private static FormElement form(RawHttpResponse page, String field) {
    Element control =
        Jsoup.parse(page.body()).expectFirst("form[method=post] [name=" + field + "]");
    return (FormElement) control.closest("form");
  }

  private static Map<String, String> values(FormElement form) {
    Map<String, String> values = new LinkedHashMap<>();
    form.formData().forEach(field -> values.put(field.key(), field.value()));
    return values;
  }

  private RawHttpResponse submit(FormElement form, Map<String, String> changes) {
    // A name can have several values, and a browser also sends the button that is pressed.
    Stream<Map.Entry<String, String>> untouched =
        Stream.concat(
                form.formData().stream().map(field -> Map.entry(field.key(), field.value())),
                form.select("button[value=attendance]").stream()
                    .limit(1)
                    .map(button -> Map.entry(button.attr("name"), button.val())))
            .filter(field -> !changes.containsKey(field.getKey()));
    Stream<String> fields =
        Stream.concat(untouched, changes.entrySet().stream())
            .flatMap(field -> Stream.of(field.getKey(), field.getValue()));
    return unit.postBody(form.attr("action"), Http.encode(fields.toList()));
  }
}

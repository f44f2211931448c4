package org.candour.web.common.savedforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.TEMPLATES;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.people.auth.SavedForm;
import org.candour.web.common.CsrfField;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.FormElement;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A long form")
class DraftStamperTest {

  private static final String URL = "/p/north/cases/N-1/facts";

  private static final Instant NOW = Instant.parse("2026-03-16T10:00:00Z");

  private static String page(String formAttributes, String fields) {
    return "<main><div class=\"govuk-main-wrapper\"><form method=\"post\" action=\""
        + URL
        + "\""
        + formAttributes
        + "><input type=\"hidden\" name=\"csrf\" value=\"token\">"
        + fields
        + "<div class=\"govuk-button-group\"><button>Record</button><a href=\"/\">Cancel</a></div></form></div></main>";
  }

  private static String area(String name, String text) {
    return "<label for=\"%1$s\">The %1$s</label><textarea id=\"%1$s\" name=\"%1$s\">%2$s</textarea>"
        .formatted(name, text);
  }

  private static String hidden(String name, String value) {
    return "<input type=\"hidden\" name=\"%s\" value=\"%s\">".formatted(name, value);
  }

  private static Document open(
      String page, String requested, Optional<RawPostedForm> posted, SavedForm... drafts) {
    return open(page, requested, posted, Optional.empty(), drafts);
  }

  private static Document open(
      String page,
      String requested,
      Optional<RawPostedForm> posted,
      Optional<Instant> lastSaved,
      SavedForm... drafts) {
    return Jsoup.parse(
        new DraftStamper(
                URL,
                requested,
                posted,
                draft -> lastSaved.filter(draft.savedAt()::isAfter).isPresent(),
                new CsrfField("csrf", "token"),
                TEMPLATES)
            .apply(page, ids -> Stream.of(drafts).filter(draft -> ids.test(draft.id())).toList()),
        "https://candour.example.org");
  }

  private static Document open(String page, SavedForm... drafts) {
    return open(page, "", Optional.empty(), drafts);
  }

  /** Returns what a browser would post. */
  private static Map<String, List<String>> fields(Document page) {
    Map<String, List<String>> fields = new LinkedHashMap<>();
    ((FormElement) page.expectFirst("form[action=" + URL + "]"))
        .formData()
        .forEach(
            field ->
                fields.computeIfAbsent(field.key(), name -> new ArrayList<>()).add(field.value()));
    return fields;
  }

  private static DraftToken token(Document page) {
    return DraftToken.in(fields(page)).orElseThrow();
  }

  private static SavedForm draftOf(Document typed) {
    DraftToken token = token(typed);
    return new SavedForm(
        token.partnership(),
        token.window().id(),
        NOW,
        NOW,
        token.page(),
        "Details",
        DraftAnswers.changedIn(fields(typed), token.baseline()).toStore());
  }

  private static SavedForm type(String page, String... namesAndTexts) {
    Document opened = open(page);
    for (int at = 0; at < namesAndTexts.length; at += 2) {
      opened.expectFirst("#" + namesAndTexts[at]).val(namesAndTexts[at + 1]);
    }
    return draftOf(opened);
  }

  @Test
  void a_form_without_long_text_has_a_draft_if_it_asks_for_one() {
    String page = page(" data-always-drafted", "<input id=\"name\" name=\"name\" value=\"\">");
    SavedForm draft = type(page, "name", "Nia");

    assertThat(fields(open(page, draft))).containsEntry("name", List.of("Nia"));
  }

  @Test
  void has_a_save_button_after_its_own_unless_it_already_saves() {
    assertThat(open(page("", area("what", ""))).select(".govuk-button-group > *").eachText())
        .containsExactly("Record", "Save draft", "Cancel");

    Document saving = open(page(" data-saves", area("what", "")));
    assertThat(saving.select("button").eachText()).containsExactly("Record");
    assertThat(fields(saving)).containsKey(DraftToken.FIELD);
  }

  @Test
  void is_one_with_a_text_area_that_has_not_opted_out() {
    assertThat(
            List.of(
                page("", area("why", "")),
                page(" data-draft=\"false\"", area("what", "")),
                page("", "<input name=\"what\">")))
        .allSatisfy(page -> assertThat(fields(open(page))).doesNotContainKey(DraftToken.FIELD));
  }

  @Test
  void saves_only_what_was_changed() {
    String page =
        page(
            "",
            hidden("table", "Some rows") + area("what", "A fall.") + area("safety", "At home."));
    Document untouched = open(page);

    assertThat(DraftAnswers.changedIn(fields(untouched), token(untouched).baseline()).isEmpty())
        .isTrue();
    assertThat(SavedForms.texts(type(page, "safety", "Fostered"))).containsExactly("Fostered");
  }

  @Test
  void restores_its_draft_with_a_notice_and_unfolds_it() {
    String page =
        page(
            "",
            "<input type=\"checkbox\" id=\"urgent\" name=\"urgent\" value=\"yes\" checked><details id=\"a\">"
                + area("what", "")
                + "</details><details id=\"b\">"
                + area("more", "")
                + "</details>");
    Document typed = open(page);
    typed.expectFirst("#what").val("<b>$1 & \\ more");
    typed.expectFirst("#urgent").removeAttr("checked");
    SavedForm draft = draftOf(typed);

    Document reopened = open(page, draft);

    assertThat(fields(reopened))
        .containsEntry("what", List.of("<b>$1 & \\ more"))
        .doesNotContainKey("urgent");
    assertThat(reopened.select("details[open]").eachAttr("id")).containsExactly("a");
    assertThat(reopened.text()).contains("They have not been sent", "Delete draft");
    assertThat(token(reopened).window().origin()).isEqualTo(draft.id());
    assertThat(token(reopened).window().id()).isNotEqualTo(draft.id());
    assertThat(fields(open(page, "none", Optional.empty(), draft)))
        .containsEntry("what", List.of(""));
  }

  @Test
  void shows_an_answer_saved_after_its_draft_and_offers_the_older_text() {
    SavedForm draft =
        type(
            page("", area("what", "") + area("safety", "")),
            "what",
            "A note",
            "safety",
            "At home.");
    String saved = page("", area("what", "The full answer.") + area("safety", ""));

    Document reopened = open(saved, "", Optional.empty(), Optional.of(NOW.plusSeconds(1)), draft);

    assertThat(fields(reopened))
        .containsEntry("what", List.of("The full answer."))
        .containsEntry("safety", List.of("At home."));
    assertThat(reopened.text()).contains("The what was “A note”").doesNotContain("We saved");
    assertThat(token(reopened).window().origin()).as("typing on keeps the older text").isEmpty();
    assertThat(fields(open(saved, draft))).containsEntry("what", List.of("The full answer."));
    assertThat(reopened.select("a").eachAttr("href")).contains(URL + "?kept=" + draft.id());
    Document chosen = open(saved, draft.id(), Optional.empty(), draft);
    assertThat(fields(chosen)).containsEntry("what", List.of("A note"));
    assertThat(chosen.text()).contains("It will replace").doesNotContain("We saved");
  }

  @Test
  void puts_a_newer_draft_first_and_keeps_a_colleagues_other_changes() {
    SavedForm draft =
        type(
            page("", hidden("seen", "1") + area("what", "A fall.") + area("safety", "At home.")),
            "what",
            "A bad fall.");

    Document reopened =
        open(
            page(
                "", hidden("seen", "2") + area("what", "A burn.") + area("safety", "In hospital.")),
            "",
            Optional.empty(),
            Optional.of(NOW.minusSeconds(1)),
            draft);

    assertThat(fields(reopened))
        .containsEntry("what", List.of("A bad fall."))
        .containsEntry("safety", List.of("In hospital."))
        .containsEntry("seen", List.of("2"));
    assertThat(reopened.select(".govuk-notification-banner li").eachText())
        .containsExactly("The what is now “A burn.”");
  }

  @Test
  void shows_the_answers_to_questions_that_it_no_longer_asks() {
    SavedForm draft =
        type(
            page("", area("what", "") + area("school", "")),
            "what",
            "A fall.",
            "school",
            "Millbrook");

    Document reopened = open(page("", area("what", "") + area("added", "From the record.")), draft);

    assertThat(fields(reopened))
        .containsEntry("what", List.of("A fall."))
        .containsEntry("added", List.of("From the record."));
    assertThat(reopened.select("p.cd-own-words").eachText()).containsExactly("Millbrook");
    assertThat(open(page("", ""), draft.id(), Optional.empty(), draft).text())
        .contains("no longer on this page", "A fall.", "Millbrook");
  }

  @Test
  void does_not_take_the_draft_of_another_form_at_the_same_url() {
    SavedForm draft =
        type(page("", hidden("comment", "5") + area("reply", "")), "reply", "Agreed.");

    assertThat(open(page("", hidden("comment", "6") + area("reply", "")), draft).text())
        .doesNotContain("Agreed.");
  }

  @Test
  void restores_the_newest_of_two_windows_and_links_to_the_other() {
    String page = page("", area("what", ""));
    SavedForm older = type(page, "what", "First window");
    SavedForm newer = type(page, "what", "Second window");

    Document reopened = open(page, newer, older);

    assertThat(fields(reopened)).containsEntry("what", List.of("Second window"));
    assertThat(reopened.select("a").eachAttr("href")).contains(URL + "?kept=" + older.id());
    assertThat(fields(open(page, older.id(), Optional.empty(), newer, older)))
        .containsEntry("what", List.of("First window"));
  }

  @Test
  void keeps_its_window_and_its_input_when_it_is_refused() {
    Document first = open(page("", area("what", "")));
    RawPostedForm posted = new RawPostedForm("token", "Details", fields(first));
    SavedForm other = type(page("", area("what", "")), "what", "Elsewhere");

    Document refused = open(page("", area("what", "Just typed")), "", Optional.of(posted), other);

    assertThat(token(refused)).isEqualTo(token(first));
    assertThat(
            token(open(page("", hidden("id", "new") + area("what", "")), "", Optional.of(posted))))
        .isEqualTo(token(first));
    assertThat(fields(refused)).containsEntry("what", List.of("Just typed"));
  }

  @Test
  void ignores_a_token_that_is_malformed_or_leads_elsewhere() {
    String valid = token(open(page("", area("what", "")))).serialise();

    assertThat(
            List.of(
                "",
                valid.substring(1),
                valid.replace(URL, "//example.org/p/north/a"),
                valid.replace(URL, URL + "%zz")))
        .allSatisfy(
            token -> assertThat(DraftToken.in(Map.of(DraftToken.FIELD, List.of(token)))).isEmpty());
  }
}

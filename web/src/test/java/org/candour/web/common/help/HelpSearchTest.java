package org.candour.web.common.help;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.candour.web.TestPageRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HelpSearchTest {
  private static final String RESULTS = ".cd-help__results > li";

  private static Document search(String query) {
    return Jsoup.parse(TestPageRenderer.html(new HelpController().index(query)));
  }

  @ParameterizedTest
  @CsvSource({
    "how do I extend a deadline, tasks#extend-a-deadline",
    "extending deadlines, tasks#extend-a-deadline",
    "who can see a case, confidentiality#check-who-can-see-a-case",
    "quorum, meetings#quorum",
    "consent, agency-contact#consent-gdpr-and-your-lawful-basis",
    "GDPR, agency-contact#consent-gdpr-and-your-lawful-basis",
    "lawful basis, agency-contact#consent-gdpr-and-your-lawful-basis",
    "partners disagree, meetings#if-partners-disagree",
    "dissent, meetings#disagreements",
    "cancel meeting, meetings#change-or-cancel-a-meeting",
    "cancelled meetings, meetings#change-or-cancel-a-meeting",
    "How do I invite someone?, people#invite-a-person",
    "chasing returns, returns#chase-a-return",
    "I can't sign in, agency-contact#if-you-cannot-sign-in",
    "reset password, agency-contact#reset-your-password",
    "export all data, business-manager#export-all-your-data",
    "get our data out if we leave, business-manager#export-all-your-data",
    "what is a legal hold, records#legal-holds",
    "record a decision, meetings#record-the-decision",
    "bank holiday, non-working-days#bank-holidays",
    "appointing reviewers, reviews#appoint-a-reviewer"
  })
  void an_ordinary_question_finds_its_answer_first(String question, String answer) {
    assertThat(HelpSearch.search(question).results())
        .map(result -> result.section().href())
        .startsWith("/help/" + answer);
  }

  @Test
  void a_result_gives_the_page_and_heading_and_marks_each_form_of_the_words() {
    var first = search("extending deadlines").select(RESULTS).get(0);

    assertThat(first.select("h2 a[href='/help/tasks#extend-a-deadline']").text())
        .isEqualTo("Extend a deadline");
    assertThat(first.select(".govuk-hint").text()).isEqualTo("Tasks");
    assertThat(first.select("mark").eachText())
        .isNotEmpty()
        .allMatch(word -> word.matches("(?i)extend.*|deadline.*"));
  }

  @Test
  void an_excerpt_is_the_part_of_the_best_passage_around_its_first_match() {
    String filler = "word ".repeat(100);
    Excerpt excerpt =
        Excerpt.of(
            List.of("Only a pack.", filler + "Packs are sent late. " + filler),
            List.of("pack", "late"));

    assertThat(
            excerpt.parts().stream()
                .map(part -> part.marked() ? "[" + part.text() + "]" : part.text())
                .collect(Collectors.joining()))
        .startsWith("… word ")
        .contains("[Packs] are sent [late].")
        .endsWith(" word …")
        .hasSizeLessThan(260);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "  ", "how do I", "*:* && (\"~\\"})
  void a_search_with_no_word_to_look_for_asks_for_one(String query) {
    Document page = search(query);

    assertThat(page.select(".govuk-error-message").text()).contains("Enter a word");
    assertThat(page.select(RESULTS)).isEmpty();
  }

  @Test
  void a_very_long_search_is_kept_for_shortening() {
    String longest = "pack ".repeat(39) + "packs";
    Document page = search(longest + "!");

    assertThat(search(longest).select(RESULTS)).isNotEmpty();
    assertThat(page.select(".govuk-error-message").text()).contains("200 characters or fewer");
    assertThat(page.select("input[name=q]").val()).isEqualTo(longest + "!");
  }

  @Test
  void query_syntax_has_no_meaning() {
    assertThat(HelpSearch.search("+(\"cancel\"~ AND -meeting*^ [/\\").results())
        .isEqualTo(HelpSearch.search("cancel meeting").results());
  }

  @Test
  void the_query_is_escaped_and_appears_only_in_the_box() {
    String query = "\"><zzyzx>$qqq #qqq()";
    Document page = search(query);

    assertThat(page.select("input[name=q]").val()).isEqualTo(query);
    assertThat(page.select("zzyzx")).isEmpty();
    assertThat(page.text()).contains("Nothing in Help matches").doesNotContain("zzyzx");
  }

  @ParameterizedTest
  @CsvSource({"index, false", "privacy, false", "meetings, true"})
  void every_page_has_the_search_and_a_long_one_has_contents(String topic, boolean isLong) {
    Document page = Jsoup.parse(TestPageRenderer.html(new HelpController().topic(topic)));

    assertThat(page.select("form[method=get][action=/help] input[name=q]")).hasSize(1);
    assertThat(page.select(".govuk-error-message")).isEmpty();
    assertThat(page.select("h1")).hasSize(1);
    assertThat(page.select(".cd-help__contents a").eachText())
        .isEqualTo(isLong ? page.select(".cd-help > h2").eachText() : List.of());
  }
}

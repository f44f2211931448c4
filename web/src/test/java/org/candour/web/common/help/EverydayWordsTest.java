package org.candour.web.common.help;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.common.search.EnglishWords;
import org.candour.application.common.search.SectionIndex;
import org.candour.application.common.search.Synonyms;
import org.candour.application.common.search.Wording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches Help in the words that a business manager, a teacher or a police officer would type. */
class EverydayWordsTest {
  private static List<String> found(String question) {
    return HelpSearch.search(question).results().stream()
        .map(result -> result.section().href().replace("/help/", ""))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "login, agency-contact#if-you-cannot-sign-in",
    "log in, agency-contact#if-you-cannot-sign-in",
    "Log-on, agency-contact#if-you-cannot-sign-in",
    "trouble logging in, agency-contact#if-you-cannot-sign-in",
    "locked out, agency-contact#if-you-cannot-sign-in",
    "forgot passcode, agency-contact#reset-your-password",
    "2FA, agency-contact#if-you-lose-your-phone",
    "lost my mobile, agency-contact#if-you-lose-your-phone",
    "logout, privacy#sign-a-person-out-everywhere",
    "stolen laptop, privacy#sign-a-person-out-everywhere",
    "annual leave, people#arrange-cover",
    "I am going on holiday, people#arrange-cover",
    "vacation, people#arrange-cover",
    "sickness, people#arrange-cover",
    "off sick, people#arrange-cover",
    "maternity leave, people#arrange-cover",
    "out of office, people#arrange-cover",
    "cannot attend the meeting, panel-member#prepare-for-a-meeting-or-send-apologies",
    "Christmas closure, non-working-days#non-working-days",
    "public holidays, non-working-days#bank-holidays",
    "add a user, people#invite-a-person",
    "new starter, people#invite-a-person",
    "someone has left, people#appointments",
    "leaver, people#appointments",
    "handover, people#arrange-cover",
    "I need more time, agency-contact#if-you-need-more-time-or-are-the-wrong-person",
    "delete a meeting, meetings#change-or-cancel-a-meeting",
    "delete a file, files#if-you-attach-the-wrong-file",
    "upload a document, files#attach-a-file",
    "undo, cases#correct-a-mistake",
    "coroner, cases#update-parallel-proceedings",
    "scoping form, returns#agency-returns",
    "nothing to report, agency-contact#send-your-return",
    "substitute, people#deputies",
    "nudge, returns#chase-a-return",
    "chase up agencies, returns#chase-a-return",
    "extension, tasks#extend-a-deadline",
    "push back a deadline, tasks#extend-a-deadline",
    "reschedule, meetings#change-or-cancel-a-meeting",
    "delete, records#erase-part-of-a-record",
    "right to be forgotten, records#erase-part-of-a-record",
    "delete a case, records#dispose-of-a-record",
    "shredding, records#dispose-of-a-record",
    "typo, cases#correct-a-mistake",
    "data protection, agency-contact#consent-gdpr-and-your-lawful-basis",
    "DSAR, subject-access#answer-a-subject-access-request",
    "SAR request, subject-access#answer-a-subject-access-request",
    "anonymise, name-check#the-name-check",
    "export to Excel, cases#spreadsheets",
    "import from Excel, importing#importing-a-table",
    "family tree, family#the-genogram",
    "Ofsted, learning#download-evidence-for-an-inspector",
    "unsubscribe, email#choose-how-often-you-are-emailed",
    "permissions, confidentiality#who-sees-what",
    "expenses, reviews#track-costs",
    "s11, audits#audits-and-self-assessments"
  })
  void an_everyday_word_finds_the_answer_first(String question, String answer) {
    assertThat(found(question)).startsWith(answer);
  }

  @ParameterizedTest
  @CsvSource({
    "organization, organisation",
    "Organizations, organisations",
    "scrutinize, scrutinise",
    "anonymized, anonymised",
    "color, colour",
    "canceled meeting, cancelled meeting",
    "signoff, sign-off",
    "signin, sign in",
    "nonworking days, non-working days",
    "selfassessment, self-assessment",
    "multiagency, multi-agency",
    "DOB, date of birth",
    "e-mails, emails",
    "dead line, deadline",
    "spread sheet, spreadsheet",
    "pass word, password"
  })
  void another_spelling_finds_the_same_answer(String other, String spelling) {
    assertThat(found(other)).startsWith(found(spelling).get(0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"DHR", "SCR", "CSPR", "IMR", "DSL"})
  void an_abbreviation_finds_its_meaning(String abbreviation) {
    assertThat(found(abbreviation)).first().asString().startsWith("glossary#");
  }

  @ParameterizedTest
  @ValueSource(strings = {"I know the family", "I know this family", "what if I know the child"})
  void knowing_the_family_finds_conflicts_of_interest_first(String question) {
    assertThat(found(question)).first().asString().containsPattern("#.*conflicts?-of-interest$");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "we do not know the family",
        "I don't know this family",
        "we don’t know the child"
      })
  void not_knowing_the_family_finds_how_to_reply_first(String question) {
    assertThat(found(question)).startsWith("agency-contact#send-your-return");
  }

  @Test
  void an_abbreviation_with_two_meanings_finds_both() {
    assertThat(found("SAR"))
        .anyMatch(answer -> answer.startsWith("glossary#"))
        .contains("subject-access#answer-a-subject-access-request");
  }

  /** Most of these share a word with an everyday phrase that means something else. */
  @ParameterizedTest
  @CsvSource({
    "arrange cover, people#arrange-cover",
    "annual report, annual-report#write-the-annual-report",
    "bank holidays, non-working-days#bank-holidays",
    "access log, confidentiality#the-access-log",
    "the access log in a case, confidentiality#the-access-log",
    "leave a file out, packs#leave-a-file-out",
    "password, agency-contact#reset-your-password",
    "chase, returns#chase-a-return",
    "deadline, tasks#extend-a-deadline",
    "legal hold, records#legal-holds",
    "subject access request, subject-access#answer-a-subject-access-request"
  })
  void the_words_of_the_guides_still_find_their_own_section_first(String question, String answer) {
    assertThat(found(question)).startsWith(answer);
  }

  @Test
  @Tag("long")
  void no_synonym_changes_what_a_heading_finds_first() throws IOException {
    List<HelpSection> sections =
        HelpPageTest.topics().stream()
            .sorted()
            .flatMap(topic -> HelpMarkdown.of(topic).orElseThrow().sections().stream())
            .toList();
    SectionIndex index = new SectionIndex(sections);
    Synonyms synonyms = HelpSearch.readSynonyms();

    assertThat(sections)
        .map(HelpSection::heading)
        .isNotEmpty()
        .allSatisfy(
            heading -> {
              Wording typed = EnglishWords.wording(heading);
              assertThat(index.rank(typed, synonyms.reword(heading), 1))
                  .isEqualTo(index.rank(typed, typed, 1));
            });
  }

  @Test
  void a_word_with_a_synonym_is_still_searched_for_as_typed() {
    assertThat(found("holiday")).contains("people#arrange-cover", "non-working-days#bank-holidays");
  }

  @Test
  void the_excerpt_marks_the_word_that_the_guide_uses() {
    assertThat(HelpSearch.search("organizations").results())
        .first()
        .satisfies(
            result ->
                assertThat(result.excerpt().parts())
                    .filteredOn(Excerpt.Part::marked)
                    .isNotEmpty()
                    .allMatch(part -> part.text().matches("(?i)organisation.*")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"zzyzx", "banana trombone", "loginn", "flibbertize", "xlogin => qqq"})
  void nonsense_finds_nothing(String question) {
    assertThat(HelpSearch.search(question).error()).isEmpty();
    assertThat(found(question)).isEmpty();
  }

  /** Each ideograph is a word, so no question has more. Lucene limits the size of a query. */
  @Test
  void the_question_with_most_words_is_answered() {
    String ideographs =
        IntStream.range(0, 194)
            .mapToObj(i -> Character.toString(0x4E00 + i))
            .collect(Collectors.joining());

    assertThat(found("login " + ideographs)).startsWith("agency-contact#if-you-cannot-sign-in");
  }
}

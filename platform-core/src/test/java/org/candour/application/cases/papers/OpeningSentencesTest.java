package org.candour.application.cases.papers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.cases.papers.PaperFixtures.DECLARED;
import static org.candour.application.cases.papers.PaperFixtures.YES;
import static org.candour.application.cases.papers.PaperFixtures.day;
import static org.candour.application.cases.papers.PaperFixtures.declaring;
import static org.candour.application.cases.papers.PaperFixtures.subject;
import static org.candour.application.cases.papers.PaperFixtures.subjects;
import static org.candour.application.cases.papers.PaperFixtures.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.cases.family.SubjectView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.protections.RestrictedWords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The sentences that open a paper")
class OpeningSentencesTest {

  private static final Value NAME = text("Ana Reed");
  private static final Value ERASED = new Value.Erased();
  private static final String UNDATED = " The date of the incident is not recorded.";

  private static String opening(PaperSubjects subjects) {
    return new OpeningSentences(subjects)
        .passages().stream()
            .flatMap(PlainPassages::texts)
            .collect(Collectors.joining(" "))
            .replaceAll("\\s+", " ")
            .strip();
  }

  private static String opening(Map<String, Value> facts) {
    return opening(subjects(subject(facts)));
  }

  @Test
  void give_the_age_at_the_incident() {
    assertThat(
            opening(
                Map.of(
                    "who",
                    NAME,
                    "hurt",
                    YES,
                    "since",
                    day("2026-10-14"),
                    "when",
                    day("2026-12-29"))))
        .isEqualTo(
            "Ana Reed, aged 10 weeks, was seriously harmed. The incident was on 29 December 2026.");
    assertThat(opening(Map.of("who", NAME, "since", day("1944-01-01"), "when", day("2026-11-02"))))
        .isEqualTo("This review is about Ana Reed, aged 82. The incident was on 2 November 2026.");
  }

  @Test
  void put_a_death_before_harm_with_the_age_at_death() {
    assertThat(
            opening(
                Map.of(
                    "who",
                    NAME,
                    "hurt",
                    YES,
                    "lost",
                    YES,
                    "since",
                    day("2012-01-02"),
                    "when",
                    day("2027-01-01"),
                    "until",
                    day("2027-01-03"))))
        .isEqualTo("Ana Reed died on 3 January 2027, aged 15. The incident was on 1 January 2027.");
  }

  @Test
  void say_which_date_is_missing() {
    assertThat(opening(Map.of("who", NAME, "lost", YES)))
        .isEqualTo("Ana Reed died. The date of death is not recorded.");
    assertThat(opening(Map.of("who", text("ليلى حسن"), "hurt", YES, "since", day("2020-01-01"))))
        .isEqualTo("ليلى حسن was seriously harmed." + UNDATED);
  }

  @Test
  void give_no_age_from_a_partial_date() {
    Value march = new Value.Partly(2026, Optional.of(3));

    assertThat(opening(Map.of("who", NAME, "since", day("2020-01-01"), "when", march)))
        .isEqualTo("This review is about Ana Reed. The incident was in March 2026.");
    assertThat(opening(Map.of("who", NAME, "since", march, "when", day("2026-11-02"))))
        .isEqualTo("This review is about Ana Reed. The incident was on 2 November 2026.");
  }

  @Test
  void describe_someone_with_no_name() {
    Map<String, Value> unborn = Map.of(FamilyFields.STATUS, new Value.Choice("unborn"));

    assertThat(opening(Map.of()))
        .isEqualTo("This review is about a person whose name is not recorded." + UNDATED);
    assertThat(opening(subjects(subject(DECLARED, unborn, Map.of()))))
        .isEqualTo("This review is about an unborn baby." + UNDATED);
    assertThat(opening(subjects(subject(DECLARED, unborn, Map.of("hurt", YES)))))
        .startsWith("An unborn baby was seriously harmed.");
  }

  @Test
  void give_up_to_four_subjects_a_line_each_and_more_a_table() {
    SubjectView ion = subject(Map.of("who", text("Ion Reed"), "hurt", YES));
    SubjectView ana = subject(Map.of("who", NAME, "lost", YES, "until", day("2027-03-06")));

    assertThat(opening(subjects(ana, ion)))
        .isEqualTo(
            "This review is about 2 people. Ana Reed died on 6 March 2027. Ion Reed was seriously harmed."
                + UNDATED);
    assertThat(new OpeningSentences(subjects(ana, ion, ion, ion)).passages()).hasSize(5);
    List<Passage> six = new OpeningSentences(subjects(ana, ion, ion, ion, ion, ion)).passages();
    assertThat(six)
        .hasSize(2)
        .startsWith(new Passage.Verdict("This review is about 6 people.", ""));
    assertThat(((Passage.Table) six.get(1)).rows())
        .hasSize(6)
        .first()
        .asString()
        .contains("Ana Reed", "Death, 6 Mar 2027");
  }

  @Test
  void never_rest_on_a_guessed_meaning() {
    Map<String, Value> guessable =
        Map.of("child-name", NAME, "died", YES, "incident-on", day("2026-11-02"), "hurt", YES);
    Facts guessed = new Facts(guessable);
    assertThat(guessed.isYes(Meaning.SUBJECT_DIED)).isTrue();

    for (DeclaredMeanings meanings :
        List.of(declaring(Map.of()), declaring(Map.of("hurt", Meaning.SUBJECT_HARMED)))) {
      assertThat(
              opening(
                  new PaperSubjects(
                      List.of(subject(meanings, Map.of(), guessable)), meanings, true)))
          .isEmpty();
    }
  }

  @Test
  void drop_a_withheld_or_erased_value_without_calling_it_not_recorded() {
    assertThat(opening(Map.of("who", ERASED, "hurt", YES, "when", day("2026-11-02"))))
        .isEqualTo("The incident was on 2 November 2026.");
    assertThat(opening(Map.of("who", text(RestrictedWords.MARKER), "when", ERASED))).isEmpty();
    assertThat(opening(Map.of("who", NAME, "lost", YES, "until", ERASED)))
        .isEqualTo("Ana Reed died.");
    assertThat(opening(new PaperSubjects(List.of(subject(Map.of("who", NAME))), DECLARED, false)))
        .isEqualTo("This review is about Ana Reed.");
  }

  @Test
  void replace_a_yes_or_no_but_not_a_choice_that_says_more() {
    OpeningSentences sentences = new OpeningSentences(subjects());

    assertThat(sentences.replaces(Field.ofPersonal("lost", "Died", FieldKind.YES_NO))).isTrue();
    assertThat(sentences.replaces(Field.ofPersonal("lost", "Type", FieldKind.CHOICE))).isFalse();
    assertThat(sentences.replaces(Field.ofPersonal("died", "Died", FieldKind.YES_NO))).isFalse();
  }

  @Test
  void are_matched_by_details_that_leave_out_what_was_erased() {
    assertThat(FamilyTables.details(subject(Map.of("who", NAME, "since", ERASED)), true))
        .extracting(fact -> fact.label() + ": " + fact.value())
        .containsExactly(
            "Name: Ana Reed",
            "Sex: Not recorded",
            "Ethnicity: Not recorded",
            "Disability: Not recorded");
  }

  @Test
  void put_a_death_first_and_give_a_shared_date_once() {
    SubjectView ion =
        subject(Map.of("who", text("Ion Reed"), "hurt", YES, "when", day("2027-03-01")));
    SubjectView ana =
        subject(
            Map.of(
                "who", NAME, "lost", YES, "until", day("2027-03-06"), "when", day("2027-03-01")));

    assertThat(opening(subjects(ion, ana)))
        .endsWith(
            "people. Ana Reed died on 6 March 2027. Ion Reed was seriously harmed. The incident was on 1 March 2027.");
  }

  @Test
  void are_matched_by_details_that_say_a_date_of_birth_is_not_recorded() {
    assertThat(FamilyTables.details(subject(Map.of()), true))
        .extracting(fact -> fact.label() + ": " + fact.value())
        .contains("Date of birth: Not recorded");
    assertThat(FamilyTables.details(subject(Map.of()), false))
        .noneMatch(fact -> fact.label().equals("Date of birth"));
  }
}

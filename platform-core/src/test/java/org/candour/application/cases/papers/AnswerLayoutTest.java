package org.candour.application.cases.papers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.cases.papers.PaperFixtures.DECLARED;
import static org.candour.application.cases.papers.PaperFixtures.YES;
import static org.candour.application.cases.papers.PaperFixtures.day;
import static org.candour.application.cases.papers.PaperFixtures.text;

import java.util.List;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.Attribution;
import org.candour.engine.reports.ReviewAnswer.Origin;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Answers in a paper")
class AnswerLayoutTest {

  private static final AnswerLayout LAYOUT =
      new AnswerLayout(DECLARED, RestrictedWords.of("The neighbour is our source.", List.of()));

  private static PaperAnswer answer(Field question, Value value, Origin origin, String source) {
    return new PaperAnswer(
        question,
        value,
        question.displayText(value),
        origin,
        new Attribution(source, "4 January 2027"));
  }

  private static PaperAnswer referred(String id, FieldKind kind, Value value) {
    return answer(Field.ofPersonal(id, id + "?", kind), value, Origin.REFERRAL, "Referral");
  }

  private static Passage labelled(String label, boolean bold, String note, String words) {
    return new Passage.Labelled(
        List.of(new Passage.Labelled.Row(label, bold, note, List.of(new Passage.Words(words)))));
  }

  @Test
  void share_a_row_up_to_40_characters_with_dates_in_order() {
    assertThat(
            LAYOUT.passages(
                List.of(
                    referred("told", FieldKind.DAY, day("2026-12-31")),
                    referred("long", FieldKind.TEXT, text("x".repeat(41))),
                    referred("short", FieldKind.TEXT, text("x".repeat(40))),
                    referred("erased", FieldKind.TEXT, new Value.Erased()),
                    referred("seen", FieldKind.DAY, day("2026-12-29")))))
        .containsExactly(
            new Passage.Facts(
                List.of(
                    new Passage.Facts.Fact("seen?", "29 Dec 2026"),
                    new Passage.Facts.Fact("short?", "x".repeat(40)),
                    new Passage.Facts.Fact("told?", "31 Dec 2026"))),
            labelled("long?", false, "Referral, 4 Jan 2027", "x".repeat(41)));
  }

  @Test
  void are_dated_as_at_only_if_they_are_declared_to_be_about_the_present() {
    Field guessed = Field.ofPersonal("parallel-proceedings", "Any cases?", FieldKind.TEXT);
    PaperAnswer declared =
        answer(guessed.meaning(Meaning.PROCEEDINGS), text("On bail."), Origin.REFERRAL, "Referral");

    assertThat(LAYOUT.passages(List.of(declared)))
        .containsExactly(
            labelled("Parallel proceedings", true, "Referral, as at 4 Jan 2027", "On bail."));
    assertThat(LAYOUT.label(guessed)).isEqualTo("Any cases?");
  }

  @Test
  void are_never_cut_but_lose_restricted_words() {
    String words = "One more word. ".repeat(1_000);

    assertThat(
            LAYOUT
                .passages(
                    List.of(
                        referred(
                            "account",
                            FieldKind.NARRATIVE,
                            text(words + "The neighbour is our source."))))
                .toString())
        .contains(words, RestrictedWords.MARKER)
        .doesNotContain("neighbour");
  }

  @Test
  void from_agencies_follow_their_question_as_a_subheading() {
    Field question = Field.ofPersonal("learnt", "What was learnt?", FieldKind.NARRATIVE);

    assertThat(LAYOUT.passages(List.of(answer(question, text("Ask."), Origin.AGENCY, "Police"))))
        .containsExactly(
            new Passage.Subheading("What was learnt?"), labelled("Police", true, "", "Ask."));
  }

  @Test
  void share_a_table_if_a_decision_has_several_points() {
    PaperAnswer first =
        answer(
            Field.ofPersonal("a", "Themes?", FieldKind.YES_NO), YES, Origin.DECISION, "Decision");
    PaperAnswer second =
        answer(Field.ofPersonal("b", "Areas?", FieldKind.YES_NO), YES, Origin.DECISION, "Decision");

    assertThat(LAYOUT.passages(List.of(first)))
        .containsExactly(labelled("Themes?", false, "", "Yes"));
    assertThat(LAYOUT.passages(List.of(first, second)))
        .singleElement()
        .extracting(table -> ((Passage.Table) table).rows())
        .isEqualTo(List.of(List.of("Themes?", "Yes"), List.of("Areas?", "Yes")));
  }
}

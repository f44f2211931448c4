package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.builder.Author.STEPS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.builder.Author;
import org.candour.domain.form.PathwayQuestion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An edit does what its form says, and the approver's list says what it does. */
class EditEffectsTest {
  private static final String RETURN = STEPS + ".agency-facts";
  private final Author author = Author.ofTemplate();

  private List<String> save(String path, String... fields) {
    String base = author.policy().yaml();
    author.save(path, fields);
    return Drafts.lines(Drafts.compare(base, author.policy().yaml()));
  }

  private List<PathwayQuestion> returnQuestions() {
    return author.review().step("agency-facts").orElseThrow().questions();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void addingAQuestionKeepsTheMainOneWhetherOrNotItIsWritten(boolean written) {
    if (!written) {
      author.without(RETURN + ".asks");
    }
    PathwayQuestion main = returnQuestions().get(0);

    assertThat(
            save(
                RETURN + ".asks",
                "new-question.1.name: Contacts",
                "new-question.1.means: something else"))
        .singleElement()
        .asString()
        .endsWith("new question “Contacts”");
    assertThat(returnQuestions()).hasSize(2).startsWith(main);
  }

  @Test
  void aTextThatDisplacesTheMainQuestionListsItAsRemoved() {
    author.without(RETURN + ".asks");
    String edited =
        Drafts.put(
            author.policy().yaml(),
            RETURN + ".asks",
            Map.of("seen", Map.of("name", "Seen on", "takes", "date")));

    assertThat(Drafts.lines(Drafts.compare(author.policy().yaml(), edited)))
        .last()
        .asString()
        .endsWith("question “What information does your agency hold?” is removed");
  }

  @Test
  void requiringAnAnswerIsNotANewQuestion() {
    String form = "reviews.rapid-review.referral.asks";

    assertThat(save(form, "detail.person-name.required: yes"))
        .singleElement()
        .asString()
        .endsWith("“Name of the child” must now be answered");
    assertThat(save(form, "detail.person-name.required: "))
        .singleElement()
        .asString()
        .endsWith("“Name of the child” is now optional");
    assertThat(save(form, "question.what-happened.required: yes"))
        .singleElement()
        .asString()
        .endsWith("“What happened?” must now be answered");
  }

  @Test
  void delegationWeakensNothingAndNoDeadlineNamesTheFormerOwner() {
    String base =
        author
            .with(STEPS + ".decision.event", "the safeguarding partners made their decision")
            .policy()
            .yaml();
    author.save(STEPS + ".decision", "who: who-new", "who-new: Subgroup", "who-type: bodies");
    author.save(STEPS + ".outcome-sent", "who: subgroup");
    DraftComparison comparison = Drafts.compare(base, author.policy().yaml());

    assertThat(author.policy().yaml())
        .doesNotContain("made their decision")
        .contains("event: the outcome was sent");
    assertThat(comparison.departures()).hasSize(2).allMatch(Departure::ownerOnly);
    assertThat(DraftQuestions.about(comparison).all()).isEmpty();
    assertThat(comparison.lines(Optional.empty()))
        .extracting(ChangeLine::risk)
        .doesNotContain(ChangeLine.Risk.NATIONAL_RULE);
  }
}

package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.RestrictableReturn;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.sections.SectionGap;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.form.Replacement;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.RecordCopy;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A question that the policy leaves to the report")
class ReportQuestionsTest {
  private static final String SECTION = "facts";
  private static final String QUESTION = "summary";
  private static final ReportCommand SUBMIT =
      new ReportCommand.SubmitReport(REVIEW, Optional.empty());

  private ReportFixture at;

  private void drafted(TestStore db) {
    at =
        new ReportFixture(
            DecidedCase.on(db),
            ReportFixture.policy(PathwayFixtures.withQuestionInReport(), List.of(QUESTION)));
    done(at.save("manager", "analysis", "Written.", 0));
    at.check("manager");
  }

  @Test
  void is_a_gap_until_it_has_its_own_answer_which_is_printed(TestStore db) {
    drafted(db);
    done(at.save("manager", SECTION, "What happened:\nOther text.", 0));

    assertThat(section().isMissing()).isTrue();
    assertThat(at.execute("manager", SUBMIT))
        .isInstanceOf(Outcome.Refused.class)
        .asString()
        .contains("NS-K-21");

    done(answer(QUESTION, "She fell twice."));
    done(at.save("manager", SECTION, "New text.", section().revision()));
    at.signOff();

    assertThat(paper()).contains("New text.", "She fell twice.");
    assertThat(done(answer(QUESTION, "She fell twice.")).signOff()).isPresent();
    assertThat(done(answer(QUESTION, " ")).signOff()).isEmpty();
    assertThat(section().isMissing()).isTrue();
  }

  @Test
  void replaces_the_copied_text_only_when_the_editor_saves_it_and_may_hold_a_list(TestStore db) {
    drafted(db);
    assertThat(section().questions().get(0).draft()).isEqualTo("Referral: A fall.");
    assertThat(section().boxes().text().source()).isEmpty();

    done(answer(QUESTION, "See above."));
    assertThat(section().boxes().text().source()).isEqualTo("Referral: A fall.");
    assertThat(paper())
        .as("as the API or release 1.1.0 saves it")
        .contains("A fall.", "See above.");

    done(answerInEditor("- She fell.\n- She rose."));

    assertThat(printedAnswer()).singleElement().isInstanceOf(Passage.Items.class);
    assertThat(section().boxes().text().source()).isEmpty();
    assertThat(section().isMissing()).isFalse();
    done(answer(QUESTION, "She fell."));
    assertThat(printedAnswer()).containsExactly(new Passage.Words("She fell."));

    at.append(
        "manager",
        new ReportEvent.ReportSubmitted(REVIEW, new PersonId("director"), Optional.of(3)));
    assertThat(section().printed().passages())
        .as("as release 1.1.0 submitted it")
        .contains(new Passage.Answer("What happened", "She fell."));

    done(answerInEditor(""));
    assertThat(section().gaps()).extracting(SectionGap::text).contains("Not written");

    at.check("manager");
    done(
        at.execute(
            "manager",
            new ReportCommand.SaveReportSection(
                REVIEW, SECTION, Optional.empty(), section().revision(), Map.of(), false)));
    assertThat(section().text()).isEqualTo("Referral: A fall.");
    assertThat(at.view("manager").unchecked().sections()).contains(SECTION);
  }

  @Test
  void does_not_take_over_a_statement_about_the_present(TestStore db) {
    at =
        new ReportFixture(
            DecidedCase.on(db),
            ReportFixture.policy(
                PathwayFixtures.withSafetyInReferral(), List.of(QUESTION, "action")));
    assertThat(section().questions()).extracting(ReportQuestion::draft).containsExactly("");

    done(
        at.execute(
            "manager",
            new ReportCommand.SaveReportSection(
                REVIEW, SECTION, Optional.empty(), 0, Map.of("action", "A visit."), true)));

    assertThat(section().passages())
        .asString()
        .containsSubsequence("Safety", "Referral, as at", "A fall.", "What is needed?", "A visit.");
  }

  /** Returns the type of review with the decision's reasons left to the report. */
  private static ReviewType withReasonsInReport() {
    ReviewType plain = PathwayFixtures.rapidReview(10);
    List<Step> steps = new ArrayList<>(plain.steps());
    steps.replaceAll(
        step ->
            step instanceof Step.Decision decision
                ? RecordCopy.with(
                    decision,
                    "questions",
                    decision.questions().stream()
                        .map(
                            asked ->
                                asked.field().id().equals("reasons")
                                    ? asked.replacedBy(Replacement.REPORT)
                                    : asked)
                        .toList())
                : step);
    return RecordCopy.with(plain, "steps", steps);
  }

  @Test
  void starts_with_what_the_meeting_said_and_is_not_asked_again(TestStore db) {
    at =
        new ReportFixture(
            DecidedCase.on(db), ReportFixture.policy(withReasonsInReport(), List.of("reasons")));

    assertThat(section().questions()).isEmpty();
    assertThat(section().boxes().text().source()).contains("It was serious.");
    assertThat(section().gaps()).extracting(SectionGap::text).doesNotContain("Not written");
  }

  @Test
  void keeps_an_answer_that_the_report_had_before_the_meeting_gave_one(TestStore db) {
    Framework policy = ReportFixture.policy(withReasonsInReport(), List.of("reasons"));
    PanelFixture panel = PanelFixture.appointed(db);
    String reference = DecidedCase.referred(panel);
    new ReportFixture(new DecidedCase(panel, reference, ""), policy)
        .execute(
            "manager",
            new ReportCommand.SaveReportSection(
                REVIEW, SECTION, Optional.empty(), 0, Map.of("reasons", "Written early."), true));

    at = new ReportFixture(DecidedCase.on(panel, reference), policy);

    assertThat(section().passages()).asString().contains("Written early.", "It was serious.");
  }

  private Outcome<ReportView> answerInEditor(String text) {
    return at.execute(
        "manager",
        new ReportCommand.SaveReportSection(
            REVIEW, SECTION, Optional.empty(), section().revision(), Map.of(QUESTION, text), true));
  }

  @Test
  void refuses_an_answer_that_is_too_long_or_was_not_asked_for(TestStore db) {
    drafted(db);

    assertThat(answer(QUESTION, "x".repeat(20_001))).isInstanceOf(Outcome.Refused.class);
    assertThat(answer("reasons", "Text.")).isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void is_refused_in_a_section_that_does_not_ask_it(TestStore db) {
    drafted(db);

    assertThat(at.execute("manager", inDetails(QUESTION))).isInstanceOf(Outcome.Refused.class);
  }

  private static ReportCommand inDetails(String question) {
    return new ReportCommand.SaveReportSection(
        REVIEW, "details", Optional.empty(), 0, Map.of(question, "She fell twice."), false);
  }

  @Test
  void loses_restricted_and_erased_words_even_after_sign_off(TestStore db) {
    drafted(db);
    RestrictableReturn council =
        new RestrictableReturn(at.decided().at(), at.framework(), at.decided().reference()).send();
    council.grantAccess("auditor");
    done(answer(QUESTION, "We heard this. " + RestrictableReturn.SECRET));
    at.signOff();

    council.restrict("intelligence");

    assertThat(List.of(paper(), List.copyOf(council.seenBy("auditor").history()).toString()))
        .allSatisfy(read -> assertThat(read).contains("We heard").doesNotContain("neighbour"));

    at.onCase(
        "manager",
        Commands.erase(
            section().revision(),
            ReportEvent.ReportSectionSaved.ANSWER + QUESTION,
            "Recorded in error."));

    assertThat(paper()).doesNotContain("We heard");
  }

  private ReportSection section() {
    return at.view("manager").section(SECTION).orElseThrow();
  }

  private Outcome<ReportView> answer(String question, String text) {
    ReportSection section = section();
    return at.execute(
        "manager",
        new ReportCommand.SaveReportSection(
            REVIEW,
            SECTION,
            Optional.of(section.text()),
            section.revision(),
            Map.of(question, text),
            false));
  }

  private String paper() {
    return at.paper("manager").toString();
  }

  private List<Passage> printedAnswer() {
    assertThat(section().passages()).hasSize(1);
    Passage.Labelled.Row row = ((Passage.Labelled) section().passages().get(0)).rows().get(0);
    assertThat(row.label()).as("the heading stands for a section’s only question").isEmpty();
    return row.passages();
  }
}

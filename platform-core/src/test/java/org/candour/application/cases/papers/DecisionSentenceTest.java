package org.candour.application.cases.papers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The sentence about a decision")
class DecisionSentenceTest {

  private static String sentence(CaseView view, String id) {
    StepStatus step = view.assessment().step("review-1", id).orElseThrow();
    KnownEntry entry = Journal.of(view.history()).find(step.sequence().orElseThrow()).orElseThrow();
    return DecisionSentence.of(view, step, entry, PersonId::value);
  }

  @Test
  void names_the_meeting_or_the_person_but_not_someone_who_only_reported_it(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    assertThat(
            decided
                .at()
                .casework()
                .cases()
                .execute(
                    decided.at().user("manager"),
                    decided.reference(),
                    new ProgressCommand.DoStep(
                        "review-1",
                        "notice",
                        Optional.empty(),
                        Optional.empty(),
                        Map.of("checked", new Value.YesNo(true))),
                    decided.report(45)))
        .isInstanceOf(Outcome.Done.class);
    String on = " on " + LondonTime.format(LondonTime.dayOf(PanelFixture.TEN)) + ".";

    assertThat(sentence(decided.now(), "what-next")).isEqualTo("Decided by the Review Panel" + on);
    assertThat(sentence(decided.now(), "request")).startsWith("Decided by manager on ");
    assertThat(sentence(decided.now(), "notice")).isEqualTo("Recorded" + on);
  }
}

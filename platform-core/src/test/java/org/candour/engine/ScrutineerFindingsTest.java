package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.PeopleFixtures.MANAGER;
import static org.candour.engine.PeopleFixtures.SCRUTINEER;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A scrutineer's finding")
class ScrutineerFindingsTest {
  private static final String REFUSAL = "Scrutineers cannot change case details.";
  private static final JournalEvent FINDING =
      new LearningEvent.FindingRecorded(
          "r1", "f1", Map.of(LearningEvent.FINDING, new Value.Text("Referrals lack detail.")));

  @Test
  void is_recorded_in_a_matter_in_which_the_scrutineer_has_a_step() {
    CaseScenario audit = matterOwnedBy(new Owner.HolderOf("scrutineer", "the scrutineer"));

    assertThat(audit.by(SCRUTINEER).does(FINDING).last().event()).isEqualTo(FINDING);
  }

  @Test
  void is_refused_in_a_matter_that_only_agencies_answer() {
    CaseScenario audit = matterOwnedBy(new Owner.EachInvolvedAgency("each involved agency"));

    assertThat(CaseScenario.messages(audit.by(SCRUTINEER).isRefused(FINDING))).contains(REFUSAL);
  }

  @Test
  void is_refused_in_a_case() {
    assertThat(CaseScenario.messages(CaseScenario.referred().by(SCRUTINEER).isRefused(FINDING)))
        .contains(REFUSAL);
  }

  private static CaseScenario matterOwnedBy(Owner owner) {
    ReviewType review = PathwayFixtures.rapidReview(10);
    MatterType audit =
        new MatterType(
            "AU",
            "Audits",
            List.of(),
            List.of(),
            List.of(),
            false,
            Optional.empty(),
            ScrutinyRules.NONE,
            Optional.empty());
    Step step =
        PathwayFixtures.duty("audit", "Audit the files", "NS-K-30", owner, Guards.none()).step();
    ReviewType type =
        RecordCopy.with(
            review,
            Map.of(
                "onlyWhen",
                Optional.empty(),
                "steps",
                List.of(step),
                "matter",
                Optional.of(audit)));
    CaseScenario blank = CaseScenario.blank(Northshire.first(type), "Mon 2 Mar 2026 9:00");
    return blank
        .by(MANAGER)
        .does(new ReviewEvent.CaseOpened("AU-1"), CaseScenario.opened(type.id(), "council"));
  }
}

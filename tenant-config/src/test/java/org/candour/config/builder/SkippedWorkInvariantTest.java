package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.candour.config.example.PlayedReview;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.engine.Engine;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ExceptionItem;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Makes each decision that a step is needed until, as soon as it can be made. */
@Tag("invariant")
@DisplayName("Every step that a new decision closes undone has a reason or an exception")
class SkippedWorkInvariantTest {
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);

  static Stream<String> policies() {
    return Author.policies().filter(id -> !id.equals("templates/children"));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void in_any_review(String policy) {
    Framework framework = new Author(policy).framework();
    int skipped = 0;
    for (ReviewType type : framework.caseTypes()) {
      RandomCases cases = new RandomCases(new Random(SEED), framework, type);
      for (Step step : type.steps()) {
        if (step instanceof Step.Decision decision
            && type.hasExceptions()
            && !SkipReason.of(type, step.id()).isEmpty()) {
          skipped += decide(cases.reach(decision), decision);
        }
      }
    }
    assertThat(skipped).as("steps that were skipped").isPositive();
  }

  /** Returns how many steps the decision had to answer for. */
  private static int decide(PlayedReview played, Step.Decision decision) {
    played.listPeople();
    ReviewStatus before = played.status();
    assertThat(
            decision.options().stream()
                .map(DecisionOption::id)
                .filter(option -> !decision.goesBack(option))
                .anyMatch(option -> played.take(decision, option).isEmpty()))
        .as("%s can be decided without any reason", decision.id())
        .isTrue();
    List<Step> closed =
        before.steps().stream()
            .filter(was -> was.step().guard().neededUntil().equals(Optional.of(decision.id())))
            .filter(was -> !was.isDone() && !isLeftOut(was, before))
            .map(StepStatus::step)
            .toList();

    assertThat(played.status().steps())
        .filteredOn(StepStatus::notDone)
        .map(StepStatus::step)
        .filteredOn(step -> step.guard().neededUntil().equals(Optional.of(decision.id())))
        .as("not done in %s", before.type().id())
        .isEqualTo(closed);
    List<String> departures = departures(played, played.caseFile(), decision);
    assertThat(departures).hasSize(closed.isEmpty() ? 0 : 1);
    closed.forEach(step -> assertThat(departures.get(0)).contains(new SkipReason(step).work()));
    assertThat(departures(played, withReasons(played.caseFile(), closed), decision)).isEmpty();
    return closed.size();
  }

  /** Booking, papers and returns that have a request. */
  private static boolean isLeftOut(StepStatus was, ReviewStatus review) {
    Step.Obligation duty = (Step.Obligation) was.step();
    return duty.completion().meetingTask().isPresent()
        || (duty.owner() instanceof Owner.ByAgency
            && (!review.type().requestsFor(duty.id()).isEmpty()
                || AgencyReturn.of(review, was).stream()
                    .anyMatch(asked -> asked.status() != AgencyReturn.Status.NOT_REQUESTED)));
  }

  private static CaseFile withReasons(CaseFile file, List<Step> steps) {
    return file.withJournal(file.journal().stream().map(e -> withReasons(e, steps)).toList());
  }

  private static JournalEntry withReasons(JournalEntry entry, List<Step> steps) {
    if (!(entry.event() instanceof DecisionEvent.DecisionMade made)) {
      return entry;
    }
    Map<String, Value> answers = new HashMap<>(made.answers());
    steps.forEach(step -> answers.put(SkipReason.keyOf(step.id()), new Value.Text("Invented.")));
    return entry.withEvent(made.withAnswers(answers));
  }

  private static List<String> departures(PlayedReview played, CaseFile file, Step decision) {
    Assessment assessment = Engine.assess(file, played.now(), played.now());
    return new CaseSummariser(file, assessment)
        .summarise("case").reviews().stream()
            .filter(review -> review.review().equals(played.status().review()))
            .flatMap(review -> review.exceptions().items().stream())
            .filter(item -> item.detail() == ExceptionItem.Detail.WORK_NOT_DONE)
            .filter(item -> item.step().equals(decision.id()))
            .map(ExceptionItem::subject)
            .toList();
  }
}

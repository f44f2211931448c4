package org.candour.engine.cases;

import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AttendanceCorrected;
import org.candour.journal.Happening.CaseSetAside;
import org.candour.journal.Happening.ChallengeAnswered;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.ScrutinyNoted;
import org.candour.journal.Happening.ValuesErased;
import org.candour.pathway.Step;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.time.When;

/**
 * Validates closing a case that was opened by mistake, and restricts what can be done in it
 * afterwards. The closure is reversed by withdrawing its entry.
 */
final class SetAsideJudge {
  private static final String INSTEAD = "instead";
  private static final String REASON = "reason";

  private SetAsideJudge() {}

  /**
   * Returns true if no further validation is needed: the event closes the case as a mistake, or is
   * refused because the case is already closed that way.
   */
  static boolean heard(Happening what, CaseContext context, Judgement judgement) {
    if (context.assessment().mistake().isPresent() && !isStillDone(what)) {
      judgement.against(context.assessment().mistake().get().reason());
      return true;
    }
    if (what instanceof CaseSetAside it) {
      setAside(it, context, judgement);
      return true;
    }
    return false;
  }

  /** Corrections, erasure, retention, access changes and scrutiny always remain possible. */
  static boolean isStillDone(Happening what) {
    return what instanceof Corrected
        || what instanceof ValuesErased
        || what instanceof OfRecord
        || what instanceof AttendanceCorrected
        || what instanceof ScrutinyNoted
        || what instanceof ChallengeAnswered
        || AccessJudge.hears(what);
  }

  private static void setAside(CaseSetAside it, CaseContext context, Judgement judgement) {
    if (!context.runs()) {
      judgement.against(
          Reason.authority("The business unit closes a case that was opened by mistake.")
              .toMend("Tell the business unit, and say which case it should have been."));
    }
    if (context.reported()) {
      judgement.against(
          Reason.integrity(
              "basis", "A case is closed as a mistake here and now, not reported as closed."));
    }
    if (!says(it.answers())) {
      judgement.against(Reason.input(REASON, "Say how the case came to be opened by mistake."));
    }
    if (it.instead().equals(context.assessment().reference())) {
      judgement.against(
          Reason.integrity(INSTEAD, "That is this very case.")
              .toMend("Give the reference of the other one, or leave it out."));
    }
    context.assessment().reviews().stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> step.step() instanceof Step.Decision)
        .filter(step -> step.state() == StepStanding.State.MET)
        .forEach(step -> judgement.against(decided(step)));
  }

  private static boolean says(Map<String, Value> answers) {
    return answers.get(REASON) instanceof Value.Text text && !text.text().isBlank();
  }

  /** Requires a reason if a decision was taken, because others may have relied on it. */
  private static Reason decided(StepStanding step) {
    Rule its = step.step().rule();
    Rule asked =
        new Rule(
            its.id(), its.says(), Enforcement.REFUSE_UNLESS_REASON, its.cites(), its.assumed());
    Optional<String> came = step.outcomeLabel().map(": "::concat);
    return Reason.of(
            asked,
            "“"
                + step.step().name()
                + "” was decided in this case on "
                + step.met().map(When::words).orElse("an earlier day")
                + came.orElse("")
                + ". Others may rest on that.")
        .toMend("If the decision belongs to another case, record it there first.");
  }
}

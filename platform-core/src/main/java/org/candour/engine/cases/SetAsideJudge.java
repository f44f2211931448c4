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
 * Whether a case may be closed because it was opened by mistake, and what may still be done in one
 * that was. It is taken back by withdrawing the entry.
 */
final class SetAsideJudge {
  private static final String INSTEAD = "instead";
  private static final String REASON = "reason";

  private SetAsideJudge() {}

  /** Whether nobody else has to hear it: it closes the case as a mistake, or comes after that. */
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

  /** What is recorded can always be put right or erased, kept from people, and scrutinised. */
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

  /** What was decided others may have gone by, whoever decides it. */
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

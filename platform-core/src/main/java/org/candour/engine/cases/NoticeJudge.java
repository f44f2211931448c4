package org.candour.engine.cases;

import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.journal.Basis;
import org.candour.journal.Happening.NoticeSent;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Validates sending a notice by email. Anything that would prevent the step from being recorded
 * afterwards also prevents the email from being sent.
 */
final class NoticeJudge {
  private NoticeJudge() {}

  static void judge(NoticeSent it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    ObligationJudge.judge(
        StepDone.byMail(it.review(), it.step(), 0), asReport(context), caseFile, judgement);
    context
        .assessment()
        .review(it.review())
        .flatMap(review -> review.step(it.step()))
        .map(StepStanding::step)
        .filter(Step.Obligation.class::isInstance)
        .ifPresent(step -> reaches(it, (Step.Obligation) step, judgement));
  }

  /** The step will be recorded as a report when the last email has been sent. */
  private static CaseContext asReport(CaseContext context) {
    Proposal its = context.proposal();
    return new CaseContext(
        context.assessment(),
        context.framework(),
        context.authority(),
        new Proposal(its.what(), its.happened(), its.now(), its.by(), Basis.REPORT, its.why()));
  }

  private static void reaches(NoticeSent it, Step.Obligation step, Judgement judgement) {
    if (it.to().isEmpty()) {
      judgement.against(
          Reason.integrity("step", "“" + step.name() + "” goes to nobody who can be told by mail.")
              .toMend("Tell them yourself, then record it."));
    }
  }
}

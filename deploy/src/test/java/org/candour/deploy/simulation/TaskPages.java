package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.cases.protections.ProtectionService;
import org.candour.application.cases.protections.ProtectionsView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DelayCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.tasks.PlanTasks;
import org.candour.engine.tasks.ProtectionTask;
import org.candour.engine.tasks.Task;

/** Does a task on the page that it leads to. It follows the web module's {@code TaskLinks}. */
final class TaskPages {
  private TaskPages() {}

  /** Returns what the person did. */
  static String perform(Visit visit) {
    // A page shows any challenge that its work has to wait for.
    if (visit.task().kind() != Task.Kind.ANSWER_CHALLENGE
        && visit.view().challenges().stream()
            .anyMatch(shown -> shown.canAnswer() && !shown.challenge().isDisagreement())) {
      new ChallengeWork(visit).answer();
      return perform(visit.reloaded());
    }
    return switch (visit.task().kind()) {
      case DO, CHECK_DELIVERY, APPROVE, RECORD_REPLY -> new StepWork(visit).perform();
      case CONFIRM_DETAILS -> new StepWork(visit).confirmDetails();
      case RECHECK -> recheck(visit);
      case REQUEST_RETURNS -> new ReturnWork(visit).request();
      case CHASE -> new ReturnWork(visit).chase();
      case RETURN, REPLY -> new ReturnWork(visit).send();
      case ANSWER_QUESTION -> QuestionWork.reply(visit);
      case BOOK, BOOK_AHEAD -> new MeetingWork(visit).book();
      case SEND_PACK -> new MeetingWork(visit).sendPack();
      case APPOINT_MEMBERS -> throw new AssertionError("Every group has members.");
      case DECIDE_AT_MEETING -> new MeetingWork(visit).hold();
      case PREPARE_REPORT, CHANGE_REPORT -> new ReportWork(visit).prepare();
      case SIGN_OFF_REPORT -> new ReportWork(visit).signOff();
      case ANSWER_CHALLENGE -> new ChallengeWork(visit).answer();
      case REVIEW_DELAY -> endDelay(visit);
      case CHECK_PAUSE -> throw new AssertionError("Contact is never paused.");
      case RELEASE -> new PublicationWork(visit).advance();
      case ANSWER_REQUEST -> throw new AssertionError("No written requests are sent.");
      case COMMENT -> new DocumentWork(visit).comment();
      case SEND_FACT_CHECK -> new DocumentWork(visit).confirmFactCheck();
      case CHECK_FACTS -> new DocumentWork(visit).checkFacts();
      case ANSWER_COMMENTS -> new DocumentWork(visit).answerComments();
      case WRITE_SECTION ->
          throw new AssertionError("Only a report on a period has requested sections.");
    };
  }

  private static String recheck(Visit visit) {
    return switch (visit.task().step()) {
      case ProtectionTask.STEP -> keepProtections(visit);
      case PlanTasks.PROPOSALS -> removeProposals(visit);
      case PlanTasks.RECOMMENDATIONS -> answerRecommendations(visit);
      default ->
          PlanTasks.actionOf(visit.task())
              .map(action -> declineMoreTime(visit, action))
              .orElseGet(() -> new StepWork(visit).reconsider());
    };
  }

  private static String removeProposals(Visit visit) {
    for (ProposalEvent proposal :
        PlanProposals.in(visit.view().history()).stranded(visit.review())) {
      visit.execute(new ProposalCommand.RemoveProposal(proposal.proposal()));
    }
    return "proposals removed";
  }

  private static String declineMoreTime(Visit visit, String action) {
    visit.execute(new ActionCommand.DeclineActionTime(action, Answers.TEXT));
    return "more time declined";
  }

  private static String answerRecommendations(Visit visit) {
    for (ActionPlan.Recommendation made :
        visit.view().assessment().plan().ofReview(visit.task().review()).unanswered()) {
      visit.execute(
          new ActionCommand.AnswerRecommendation(
              made.recommendation(),
              ActionPlanEvent.RecommendationAnswered.Response.MET_ANOTHER_WAY,
              Optional.of(Answers.TEXT),
              Optional.empty()));
    }
    return "recommendations answered";
  }

  private static String keepProtections(Visit visit) {
    ProtectionService service = visit.casework().protections();
    for (ProtectionsView.Row row :
        service.view(visit.user(), visit.reference()).orElseThrow().rows()) {
      if (!row.checked()
          && !(service.execute(
                  visit.user(),
                  visit.reference(),
                  new ProtectionCommand.KeepProtection(row.key()),
                  CommandOptions.now())
              instanceof Outcome.Done)) {
        throw new Attempts.Refusal("A protection could not be kept.");
      }
    }
    return "protections kept";
  }

  private static String endDelay(Visit visit) {
    LocalDate today = LondonTime.dayOf(visit.view().assessment().about());
    visit.execute(new DelayCommand.EndDelay(visit.task().review(), today));
    return "delay ended";
  }
}

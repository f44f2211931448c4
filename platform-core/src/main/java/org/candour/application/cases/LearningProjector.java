package org.candour.application.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.learning.FindingRow;
import org.candour.application.common.store.learning.LearningRepository;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.ReviewFinding;

/** Keeps a case's rows in the projections of findings, bulletins and learning events up to date. */
public final class LearningProjector implements CaseListener {
  /** Projects the recommendations of a case that an earlier release wrote. */
  public static void backfill(
      Store.Tx tx,
      PartnershipId partnership,
      String caseId,
      List<JournalEntry> journal,
      Assessment assessment) {
    if (assessment.mistake().isEmpty() && !assessment.plan().recommendations().isEmpty()) {
      tx.repository(LearningRepository.class)
          .replaceFindings(
              partnership, caseId, findings(caseId, assessment, new LearningJournal(journal)));
    }
  }

  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    if (update.appended().stream().noneMatch(LearningProjector::affectsLearning)
        || update.journal().stream().noneMatch(LearningProjector::isLearning)) {
      return;
    }
    LearningJournal journal =
        new LearningJournal(update.after().mistake().isPresent() ? List.of() : update.journal());
    LearningRepository repository = context.repository(LearningRepository.class);
    repository.replaceFindings(
        context.partnership(),
        update.caseId(),
        update.after().mistake().isPresent()
            ? List.of()
            : findings(update.caseId(), update.after(), journal));
    repository.replaceRequests(context.partnership(), update.caseId(), requests(journal));
  }

  private static boolean isLearning(JournalEntry entry) {
    return entry.event() instanceof LearningEvent
        || entry.event() instanceof ActionPlanEvent.Recommended;
  }

  private static boolean affectsLearning(JournalEntry entry) {
    return isLearning(entry)
        || entry.event() instanceof ActionPlanEvent.RecommendationAnswered
        || entry.event() instanceof PublicationEvent.ReleaseWithdrawn
        || entry.event() instanceof CorrectionEvent.Corrected
        || entry.event() instanceof ReviewEvent.CaseVoided
        || entry.event() instanceof ReviewEvent.ReferralTakenOn;
  }

  private static List<FindingRow> findings(
      String caseId, Assessment assessment, LearningJournal journal) {
    List<FindingRow> rows = new ArrayList<>();
    for (ReviewFinding finding : journal.findings()) {
      LearningEvent.FindingClassified filed = finding.filed();
      rows.add(
          new FindingRow(
              caseId,
              finding.id(),
              finding.review(),
              false,
              finding.day(),
              filed.themes(),
              filed.goodPractice(),
              filed.repeated(),
              filed.shared()));
    }
    for (ActionPlan.Recommendation made : assessment.plan().latestWordings()) {
      rows.add(
          new FindingRow(
              caseId,
              made.recommendation(),
              made.review(),
              true,
              journal.dayOf(made.firstMade()),
              journal.themesOf(made.recommendation()),
              false,
              false,
              false));
    }
    return rows;
  }

  private static List<LearningRepository.Request> requests(LearningJournal journal) {
    return Stream.concat(
            journal.bulletins().stream()
                .flatMap(
                    bulletin ->
                        bulletin.agencies().stream()
                            .map(
                                agency ->
                                    new LearningRepository.Request(
                                        bulletin.id(), agency, bulletin.awaits(agency)))),
            journal.meetings().stream()
                .flatMap(
                    meeting ->
                        meeting.agencies().stream()
                            .map(
                                agency ->
                                    new LearningRepository.Request(
                                        meeting.id(), agency, meeting.awaits(agency)))))
        .toList();
  }
}

package org.candour.application.assurance.learning;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseFollowUp;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.learning.LearningRepository;
import org.candour.application.messaging.mail.SurveyLinkIssuer;
import org.candour.domain.tenancy.PartnershipId;

/** Commands and queries on findings, and on the learning of one case or matter. */
public record LearningService(CommandRunner runner, QueryRunner queries, CaseFollowUp followUp) {
  /** Returns a page of what the user may see. Empty if they have no role in the partnership. */
  public Optional<LearningLibrary> library(
      TenantUser user, LearningLibrary.Filter filter, int page) {
    return queries.read(user, request -> LearningLibrary.of(request, filter, page));
  }

  /** Returns every finding that the user may see, newest first, to choose from. */
  public List<LearningItem> findings(TenantUser user) {
    return queries
        .read(
            user,
            request -> {
              LearningSearch search = new LearningSearch(request);
              return search
                  .show(search.items().stream().filter(item -> !item.recommendation()).toList(), "")
                  .stream()
                  .map(EarlierLearning.Match::item)
                  .toList();
            })
        .orElse(List.of());
  }

  /**
   * Whether the partnership has shared any bulletin, learning event or finding with its agencies.
   * It reveals none, so no access is logged.
   */
  public boolean hasAny(TenantUser user) {
    return queries
        .read(
            user,
            request ->
                request.repository(LearningRepository.class).hasShared(request.partnership()))
        .orElse(false);
  }

  /** Returns the learning of a case, and logs the access. */
  public Optional<CaseLearning> view(TenantUser user, String reference) {
    return queries.ofCase(
        user, reference, (request, opened) -> CaseLearning.of(request, opened, List.of()));
  }

  /** Returns what came before a finding that a review is about to record. */
  public Optional<EarlierLearning> earlier(
      TenantUser user, String reference, String review, String text, List<String> themes) {
    return queries.ofCase(
        user,
        reference,
        (request, opened) ->
            Optional.of(
                new LearningSearch(request)
                    .earlier(text, themes, request.today(), opened.row().id(), review)));
  }

  /**
   * Emails the course surveys and reminders that are due. Each is sent once, however often this
   * runs.
   */
  public void sendDueSurveys(PartnershipId partnership) {
    new SurveyScheduler(runner, queries, followUp).sendDue(partnership);
  }

  /**
   * Starts an import of participants. Empty unless the review is a course that the reader may add
   * to.
   */
  public Optional<TableImport> participantImporter(CaseLearning learning, String review) {
    CaseView view = learning.caseView();
    return learning
        .review(review)
        .filter(CaseLearning.OfReview::canRecord)
        .flatMap(CaseLearning.OfReview::course)
        .map(
            course ->
                new ParticipantImport(
                    this,
                    view.caller().user(),
                    view.reference(),
                    review,
                    new ParticipantTarget(course.participants())));
  }

  public Outcome<CaseLearning> execute(
      TenantUser user, String reference, LearningCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> {
          List<SurveyLinkIssuer.Issued> links =
              new LearningCommandHandler(context, opened, followUp).handle(command);
          return CaseLearning.of(context.request(), context.openCase(reference), links)
              .orElseThrow();
        },
        () -> view(user, reference));
  }
}

package org.candour.application.reviews.commission;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.RequestContext;
import org.candour.application.work.worklist.WorkListQueries;
import org.candour.domain.body.Register;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.validation.Authority;

/**
 * A review on its reviewer's home page. It names no one, so listing it is not logged as access.
 *
 * @param type the review's phase, or else the name of its type
 * @param mustDeclare whether declarations come first, in which case nothing else is shown
 * @param requests how many written requests await a reply
 * @param replyBy the earliest day by which one of them is due
 * @param comments how many comments on their drafts await an answer
 */
public record AssignedReview(
    String reference,
    String review,
    String type,
    boolean mustDeclare,
    int requests,
    Optional<LocalDate> replyBy,
    long comments) {

  static List<AssignedReview> all(RequestContext request) {
    Authority authority =
        Authority.at(request.now(), request.data().history(), request.data().appointments());
    Register register = request.caller().framework().register();
    if (authority.appointments().heldBy(request.person(), authority.day()).stream()
        .noneMatch(appointment -> register.isPerReview(appointment.holding()))) {
      return List.of();
    }
    return request
        .tx()
        .cases()
        .accessibleTo(request.partnership(), new WorkListQueries(request).to())
        .stream()
        .flatMap(row -> request.open(row).stream())
        .flatMap(
            opened ->
                opened.assessment().reviews().stream()
                    .filter(
                        review ->
                            new ReviewRoles(opened.caseFile(), review)
                                .isReviewer(request.person(), authority))
                    .map(review -> of(CaseService.currentView(request, opened), review)))
        .toList();
  }

  private static AssignedReview of(CaseView view, ReviewStatus review) {
    List<Commission.Request> requests = Commission.in(view.history(), review.review()).unanswered();
    Optional<String> post = review.type().appointingStep().flatMap(Step.Obligation::appoints);
    return new AssignedReview(
        view.reference(),
        review.review(),
        ReviewProgress.of(review, view.assessment().about())
            .phase()
            .filter(phase -> view.toDeclare().isEmpty())
            .orElse(review.type().name()),
        !view.toDeclare().isEmpty(),
        requests.size(),
        requests.stream().flatMap(request -> request.by().stream()).min(Comparator.naturalOrder()),
        ReviewDocument.of(review.type()).stream()
            .filter(
                document ->
                    document.step().owner() instanceof Owner.HolderOf holder
                        && post.equals(Optional.of(holder.post())))
            .mapToLong(
                document ->
                    Comments.on(ReviewDocuments.of(review, view.history()), document.id())
                        .unanswered())
            .sum());
  }
}

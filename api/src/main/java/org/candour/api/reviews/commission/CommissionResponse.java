package org.candour.api.reviews.commission;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.cases.QuestionResponse;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.people.PeopleResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.engine.commission.Costs;

/**
 * The reviewers and costs of a case, as far as the caller may see them. Amounts are in pounds.
 *
 * @param link the invitation link of a reviewer just appointed, if the service does not send email
 */
public record CommissionResponse(
    List<Review> reviews, Optional<PeopleResponse.InvitationLinkResponse> link)
    implements JsonResponse {

  /**
   * One review.
   *
   * @param yours whether the caller is its reviewer, who is given no candidates or costs
   * @param criteria the questions asked about each candidate
   */
  public record Review(
      String review,
      String step,
      String role,
      boolean yours,
      List<QuestionResponse> criteria,
      List<CandidateResponse> candidates,
      List<ReviewerResponse> reviewers,
      Optional<CostsResponse> costs,
      List<RequestResponse> requests) {}

  /** A candidate, with the ids of the criteria that they do not meet. */
  public record CandidateResponse(
      long place,
      String name,
      Optional<String> address,
      String quote,
      String notes,
      Optional<String> answer,
      Map<String, Value> answers,
      List<String> fails) {}

  /** A present or former reviewer. */
  public record ReviewerResponse(
      String appointment,
      long candidate,
      Optional<PersonId> person,
      String name,
      CommissionView.Standing standing,
      LocalDate from,
      String whyChosen,
      String whyEnded) {}

  /** The totals, and every amount recorded. */
  public record CostsResponse(
      Optional<String> budget,
      String total,
      String notYetInvoiced,
      String overspend,
      List<CostResponse> lines) {}

  /** One amount. */
  public record CostResponse(
      long place,
      LocalDate day,
      CostKind kind,
      String amount,
      Optional<Long> commitment,
      String description) {}

  /** A written request, and its reply if there is one. */
  public record RequestResponse(
      Commission.Message asked, Optional<LocalDate> replyBy, Optional<Commission.Message> reply) {}

  static CommissionResponse of(CommissionView view) {
    return new CommissionResponse(
        view.reviews().stream().map(review -> review(review, view.caseView())).toList(),
        view.link().map(PeopleResponse.InvitationLinkResponse::of));
  }

  private static Review review(CommissionView.OfReview review, CaseView view) {
    List<PathwayQuestion> criteria = Candidate.criteria(review.step(), view.assessment().facts());
    Commission commission = review.commission();
    return new Review(
        review.id(),
        review.step().id(),
        review.role(),
        review.ownReview(),
        criteria.stream().map(QuestionResponse::of).toList(),
        commission.candidates().stream().map(candidate -> candidate(candidate, criteria)).toList(),
        review.reviewers().stream().map(CommissionResponse::reviewer).toList(),
        review.ownReview() ? Optional.empty() : Optional.of(costs(commission.costs())),
        commission.requests().stream()
            .map(request -> new RequestResponse(request.asked(), request.by(), request.reply()))
            .toList());
  }

  private static CandidateResponse candidate(Candidate candidate, List<PathwayQuestion> criteria) {
    Map<String, Value> answers = new LinkedHashMap<>();
    criteria.forEach(
        criterion ->
            candidate
                .answer(criterion)
                .ifPresent(value -> answers.put(criterion.field().id(), value)));
    return new CandidateResponse(
        candidate.sequence(),
        candidate.name(),
        candidate.address(),
        candidate.quote().toPlainString(),
        candidate.notes(),
        candidate.recorded().answer(),
        answers,
        criteria.stream()
            .filter(candidate::fails)
            .map(criterion -> criterion.field().id())
            .toList());
  }

  private static ReviewerResponse reviewer(CommissionView.Reviewer reviewer) {
    Commission.Engagement engagement = reviewer.engagement();
    return new ReviewerResponse(
        engagement.appointed().appointment(),
        engagement.appointed().candidate(),
        reviewer.person(),
        reviewer.name(),
        reviewer.standing(),
        engagement.from(),
        engagement.whyChosen(),
        engagement.whyEnded());
  }

  private static CostsResponse costs(Costs costs) {
    return new CostsResponse(
        costs.budget().map(CommissionResponse::pounds),
        pounds(costs.total()),
        pounds(costs.notYetInvoiced()),
        pounds(costs.overspend()),
        costs.lines().stream()
            .map(
                line ->
                    new CostResponse(
                        line.sequence(),
                        line.day(),
                        line.cost().costKind(),
                        pounds(line.cost().pence()),
                        line.cost().commitment(),
                        line.description()))
            .toList());
  }

  private static String pounds(long pence) {
    return new Value.Money(pence).toPlainString();
  }
}

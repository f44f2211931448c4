package org.candour.application.reviews.commission;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.RequestContext;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.people.ReviewerEnroller;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.validation.Authority;

/**
 * Builds a {@link CommissionView} from the entries that the caller may see.
 *
 * @param appointments finds the appointment to a role
 */
record CommissionViewBuilder(
    RequestContext request,
    RequestContext.OpenedCase opened,
    Function<HoldsReviewRole, Optional<AppointmentStatus>> appointments) {
  private record Held(Optional<AppointmentStatus> appointment) {}

  CommissionViewBuilder(RequestContext request, RequestContext.OpenedCase opened) {
    this(request, opened, role -> appointment(request, role));
  }

  /** For a request that writes nothing, which need not read the partnership's journal again. */
  static CommissionViewBuilder forQuery(RequestContext request, RequestContext.OpenedCase opened) {
    return new CommissionViewBuilder(
        request,
        opened,
        role ->
            request
                .data()
                .recentResult(
                    List.of(Held.class, role),
                    request.now(),
                    Held.class,
                    () -> new Held(appointment(request, role)))
                .appointment());
  }

  private static Optional<AppointmentStatus> appointment(
      RequestContext request, HoldsReviewRole role) {
    return ReviewerEnroller.appointment(
        PartnershipJournal.of(request).rosterWithoutPersonalValues(), role);
  }

  CommissionView build(Optional<IssuedInvitationLink> link) {
    return build(CaseService.currentView(request, opened), link);
  }

  CommissionView build(CaseView view, Optional<IssuedInvitationLink> link) {
    return new CommissionView(
        view,
        view.assessment().reviews().stream()
            .filter(review -> CommissionView.appliesTo(view, review))
            .map(review -> of(view, review))
            .toList(),
        link);
  }

  private CommissionView.OfReview of(CaseView view, ReviewStatus review) {
    Step.Obligation step = review.type().appointingStep().orElseThrow();
    Framework framework = view.frameworks().version(review.version()).orElseThrow();
    Authority authority =
        Authority.at(request.now(), view.frameworks(), request.data().appointments());
    ReviewStatus whole = opened.assessment().review(review.review()).orElseThrow();
    boolean own = new ReviewRoles(opened.caseFile(), whole).isReviewer(request.person(), authority);
    boolean owner =
        step.owner()
            .isHeldBy(
                request.person(),
                authority.day(),
                authority.seats(framework, opened.assessment().facts()));
    Commission commission = Commission.in(view.history(), review.review());
    return new CommissionView.OfReview(
        review,
        step,
        framework.register().postName(step.appoints().orElseThrow()),
        commission,
        reviewers(commission, whole.ended().isPresent()),
        own,
        view.caller().inBusinessUnit() || (owner && !own));
  }

  private List<CommissionView.Reviewer> reviewers(Commission commission, boolean reviewEnded) {
    PartnershipJournal people = PartnershipJournal.of(request);
    List<CommissionView.Reviewer> reviewers = new ArrayList<>();
    for (Commission.Engagement engagement : commission.engagements()) {
      Optional<AppointmentStatus> held = appointments.apply(engagement.holding());
      Optional<PersonId> person = held.map(status -> status.appointment().person());
      String candidateName =
          commission
              .candidate(engagement.appointed().candidate())
              .map(Candidate::name)
              .orElse("Invited reviewer");
      String name = person.flatMap(people::name).orElse(candidateName);
      CommissionView.Standing standing =
          standing(held.filter(status -> engagement.isCurrent() && !reviewEnded));
      reviewers.add(new CommissionView.Reviewer(engagement, person, name, standing));
    }
    return reviewers;
  }

  private CommissionView.Standing standing(Optional<AppointmentStatus> held) {
    return held.filter(status -> status.appointment().isActiveAt(request.now()))
        .map(
            status ->
                status.awaitsAcceptance()
                    ? CommissionView.Standing.INVITED
                    : CommissionView.Standing.ACTIVE)
        .orElse(CommissionView.Standing.ENDED);
  }
}

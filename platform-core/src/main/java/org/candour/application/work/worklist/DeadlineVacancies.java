package org.candour.application.work.worklist;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueItem;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.criteria.Facts;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.OwnerVacancyCheck;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.validation.Authority;

/**
 * Finds whether anyone is appointed to meet a listed deadline. A reviewer holds their post in one
 * review only, so their deadlines are judged in the case, as its own page does.
 *
 * @param partnership judges every other owner
 */
record DeadlineVacancies(RequestContext request, OwnerVacancyCheck partnership) {
  static DeadlineVacancies at(Instant moment, RequestContext request, Appointments appointments) {
    Authority then = Authority.at(moment, request.data().history(), appointments);
    return new DeadlineVacancies(
        request, new OwnerVacancyCheck(then.seats(request.framework(), Facts.none()), then.day()));
  }

  /** Returns a message if no one can do it. */
  Optional<String> of(DueItem item) {
    String owner = item.row().responsibleParty();
    return item.row()
        .review()
        .filter(review -> reviewerCodes().anyMatch(owner::equals))
        .flatMap(review -> inReview(request.load(item.subject()), review))
        .orElse(partnership)
        .vacancyMessage(owner);
  }

  /** Returns the owner codes of the posts that a review appoints to. */
  Stream<String> reviewerCodes() {
    return request.data().history().versions().stream()
        .flatMap(framework -> framework.pathways().stream())
        .flatMap(type -> type.appointingStep().flatMap(Step.Obligation::appoints).stream())
        .map("post:"::concat);
  }

  private Optional<OwnerVacancyCheck> inReview(LoadedCase loaded, String review) {
    return loaded
        .assessment()
        .review(review)
        .map(status -> partnership.in(new ReviewRoles(loaded.caseFile(), status)));
  }
}

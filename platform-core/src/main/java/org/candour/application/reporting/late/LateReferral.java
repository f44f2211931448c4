package org.candour.application.reporting.late;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.CaseSummary;
import org.candour.engine.summary.OpenDeadline;

/** A referral that has not become a review, although a time limit has passed. */
record LateReferral(String reference, String type, String title, DueDates due, String path)
    implements LateWork {

  /** A review's first limit counts from when its referral arrived, even if nobody has read it. */
  static Stream<LateReferral> waiting(RequestContext request) {
    ReferralAccess access = ReferralAccess.of(request);
    return request
        .tx()
        .repository(PublicReferralRepository.class)
        .waitingSince(request.partnership(), LondonTime.endOf(lastLateArrival(request)))
        .stream()
        .flatMap(
            row ->
                request
                    .data()
                    .history()
                    .version(row.framework())
                    .flatMap(framework -> framework.pathway(row.type()))
                    .flatMap(type -> missedLimit(request, type, LondonTime.dayOf(row.received())))
                    .filter(
                        due ->
                            access.exclusions(row).stream()
                                .noneMatch(closed -> closed.person().equals(request.person())))
                    .map(
                        due ->
                            new LateReferral(
                                row.reference(),
                                row.type(),
                                "Referral waiting to be accepted or declined",
                                due,
                                "referrals/" + row.reference()))
                    .stream());
  }

  /**
   * Returns a day after which no late referral arrived, so that a flood of new ones is not read.
   */
  private static LocalDate lastLateArrival(RequestContext request) {
    LocalDate today = LondonTime.dayOf(request.now());
    LocalDate earliest = today.minusMonths(1);
    List<ReviewType> types =
        request.data().history().versions().stream()
            .flatMap(framework -> framework.caseTypes().stream())
            .filter(type -> missedLimit(request, type, earliest).isPresent())
            .toList();
    return Stream.iterate(today, earliest::isBefore, day -> day.minusDays(1))
        .filter(day -> types.stream().anyMatch(type -> missedLimit(request, type, day).isPresent()))
        .findFirst()
        .orElse(earliest);
  }

  private static Optional<DueDates> missedLimit(
      RequestContext request, ReviewType type, LocalDate received) {
    return FirstLimit.of(type, received, Optional.empty(), request.data().calendar())
        .map(limit -> DueDates.of(limit.due()))
        .filter(due -> due.isOverdue(LondonTime.dayOf(request.now())));
  }

  static Optional<LateReferral> withoutReview(CaseRow row, CaseSummary summary, Instant now) {
    return summary.deadlines().stream()
        .filter(due -> summary.reviews().isEmpty() && !due.target() && due.hasPassed(now))
        .min(Comparator.comparing(OpenDeadline::first))
        .map(
            due ->
                new LateReferral(
                    row.reference(),
                    row.kind(),
                    due.task(),
                    due.dates(),
                    "cases/" + row.reference()));
  }

  @Override
  public LateItem.Kind kind() {
    return LateItem.Kind.REFERRAL;
  }

  @Override
  public LateItem.Standing standing() {
    return LateItem.Standing.OVERDUE;
  }

  @Override
  public String id() {
    return reference;
  }

  @Override
  public Optional<DueDates> dates() {
    return Optional.of(due);
  }

  @Override
  public Set<String> groups(AnsweringGroups groups, LateSources sources) {
    return groups.ofType(type);
  }

  @Override
  public Optional<Wording> wording(AnsweringGroups groups, LateSources sources) {
    return sources.request().caller().canSeePublicReferrals()
        ? Optional.of(
            new Wording(
                Quote.fixed(title),
                Quote.fixed(reference),
                AnsweringGroups.BUSINESS_UNIT,
                status(),
                Quote.NO_REASON,
                "",
                path))
        : Optional.empty();
  }
}

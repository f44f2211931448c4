package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.CaseSummary;
import org.candour.engine.summary.OwedTask;

/** Finds the referrals that should have become a review, or been declined, by now. */
record LateReferrals(RequestContext request) {

  Stream<SingleTask> waiting() {
    ReferralAccess access = ReferralAccess.of(request);
    return request
        .repository(PublicReferralRepository.class)
        .waitingSince(request.partnership(), LondonTime.endOf(lastLateArrival()))
        .stream()
        .flatMap(
            row ->
                waiting(row)
                    .filter(
                        late ->
                            access.exclusions(row).stream()
                                .noneMatch(closed -> closed.person().equals(request.person())))
                    .stream());
  }

  private Optional<SingleTask> waiting(PublicReferralRow row) {
    return request
        .data()
        .history()
        .version(row.framework())
        .flatMap(framework -> framework.pathway(row.type()))
        .map(
            type ->
                new OwedTask(
                    "",
                    "",
                    "Accept or decline the referral",
                    OwedTask.Party.BUSINESS_UNIT,
                    timing(type, LondonTime.dayOf(row.received())),
                    false))
        .flatMap(task -> ifBehind(task, row.reference(), "referrals/"));
  }

  /**
   * Returns a day after which no late referral arrived, so that a flood of new ones is not read.
   */
  private LocalDate lastLateArrival() {
    LocalDate today = request.today();
    LocalDate earliest = today.minusMonths(1);
    List<ReviewType> types =
        request.data().history().versions().stream()
            .flatMap(framework -> framework.caseTypes().stream())
            .filter(type -> timing(type, earliest).isBehind(request.now()))
            .toList();
    return Stream.iterate(today, earliest::isBefore, day -> day.minusDays(1))
        .filter(day -> types.stream().anyMatch(type -> timing(type, day).isBehind(request.now())))
        .findFirst()
        .orElse(earliest);
  }

  /** A review's first limit counts from when its referral arrived, even if nobody has read it. */
  private OwedTask.Timing timing(ReviewType type, LocalDate received) {
    return FirstLimit.of(type, received, Optional.empty(), request.data().calendar())
        .map(limit -> OwedTask.Timing.of(OwedTask.Kind.DEADLINE, limit.due()))
        .orElseGet(() -> OwedTask.Timing.of(OwedTask.Kind.UNDATED, received));
  }

  Optional<SingleTask> withoutReview(CaseRow row, CaseSummary summary) {
    return summary.tasks().stream()
        .filter(task -> summary.reviews().isEmpty())
        .flatMap(task -> ifBehind(task, row.reference(), "cases/").stream())
        .min(
            Comparator.comparing(SingleTask::standing)
                .thenComparing(late -> late.task().timing().first()));
  }

  private Optional<SingleTask> ifBehind(OwedTask task, String reference, String folder) {
    String path = request.caller().canSeePublicReferrals() ? folder + reference : "";
    return LateTask.standingOf(task.timing(), request.now())
        .map(
            standing ->
                new SingleTask(LateItem.Kind.REFERRAL, standing, reference, reference, task, path));
  }
}

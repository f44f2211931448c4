package org.candour.application.reporting.comparison;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;

/**
 * Compares the partnerships that a person scrutinises. Each is read as its own tenant, under the
 * person's appointment there, and logs the access.
 */
public record ComparisonService(QueryRunner queries) {

  private static final ReportPeriod ALL_TIME =
      new ReportPeriod(YearMonth.of(1900, 1), 1100 * ReportPeriod.YEAR);

  /** Returns whether the person is a scrutineer of any partnership. */
  public boolean isScrutineer(PersonId person) {
    return !callers(queries.signedIn(person), Caller::scrutineer).isEmpty();
  }

  /**
   * Returns empty unless the person scrutinises a partnership, and the choice is one of those
   * offered.
   */
  public Optional<Comparison> compare(PersonId person, Comparison.Choice choice) {
    return compare(callers(queries.signedIn(person), Caller::scrutinises), choice);
  }

  /** Whether someone may read their own partnership's figures, and its list of exceptions. */
  public static boolean isOpenTo(Caller caller) {
    return caller.scrutinises() || caller.inBusinessUnit();
  }

  /** Returns the figures of one partnership alone, which its business unit may also read. */
  public Optional<Comparison> compare(TenantUser user, Comparison.Choice choice) {
    return compare(callers(List.of(user), ComparisonService::isOpenTo), choice);
  }

  /**
   * Returns the board's measure for the last 12 months, to a person who scrutinises the
   * partnership.
   */
  public List<PolicyWords.Share> timeliness(TenantUser user) {
    ReportPeriod year = ReportPeriod.yearTo(LondonTime.dayOf(queries.now()));
    return read(callers(List.of(user), Caller::scrutinises), year.first(), year)
        .flatMap(figures -> figures.timeliness().stream())
        .toList();
  }

  /**
   * Returns the board's measure for the referrals of a type that were received between two dates.
   */
  public static List<PolicyWords.Share> timeliness(
      RequestContext request, InclusiveDateRange received, String concept) {
    return read(request, received.from(), ALL_TIME)
        .ofType(concept)
        .only(review -> received.covers(review.referred()))
        .timeliness();
  }

  /**
   * Returns one partnership's figures in a category as they stood on a day. It hides nothing from a
   * blind auditor, so the caller must.
   */
  public static PartnershipFigures asAt(
      RequestContext request, String category, ReportPeriod period, LocalDate day) {
    LocalDate since = (ReviewCategories.isByOutcome(category) ? ALL_TIME : period).first();
    ReviewSummaries summaries = new ReviewSummaryQuery(request).readSince(since).asAt(day);
    Figures figures = Figures.of(request.caller().framework(), summaries, period);
    return new PartnershipFigures(request.caller(), figures, summaries, false, Set.of())
        .inCategory(category);
  }

  private Optional<Comparison> compare(List<Caller> callers, Comparison.Choice choice) {
    LocalDate today = LondonTime.dayOf(queries.now());
    List<String> concepts = categories(callers.stream().map(Caller::framework).toList());
    return commonestYear(callers, today)
        .flatMap(current -> Years.parse(choice.year(), choice.years(), current, today))
        .flatMap(
            years ->
                chosenType(concepts, choice.type())
                    .map(
                        concept ->
                            new Comparison(
                                concept,
                                concepts,
                                years,
                                today,
                                read(callers, firstDayToRead(concept, years), years.period())
                                    .map(each -> each.inCategory(concept))
                                    .toList())));
  }

  /** Returns the {@link #concepts}, then any further categories that they are compared under. */
  public static List<String> categories(List<Framework> frameworks) {
    return Stream.concat(
            concepts(frameworks).stream(),
            frameworks.stream()
                .flatMap(framework -> framework.caseTypes().stream())
                .filter(type -> !PastReviewSummariser.outcomes(type).isEmpty())
                .flatMap(ReviewCategories::possibleFor)
                .sorted())
        .distinct()
        .toList();
  }

  /** Resolves {@link Comparison.Choice#type}; empty if it is not offered. */
  public static Optional<String> chosenType(List<String> concepts, String wanted) {
    if (wanted.isEmpty()) {
      return Optional.of(concepts.stream().findFirst().orElse(Comparison.ALL_TYPES));
    }
    return Optional.of(wanted)
        .filter(type -> type.equals(Comparison.ALL_TYPES) || concepts.contains(type));
  }

  /** An imported plan can outlast the case whose outcome puts it in a category. */
  private static LocalDate firstDayToRead(String category, Years years) {
    return (ReviewCategories.isByOutcome(category) ? ALL_TIME : years.period()).first();
  }

  private static Optional<ReportPeriod> commonestYear(List<Caller> callers, LocalDate today) {
    List<ReportPeriod> years =
        callers.stream().map(caller -> Figures.yearOf(caller.framework(), today)).toList();
    return years.stream().max(Comparator.comparingInt(year -> Collections.frequency(years, year)));
  }

  /**
   * Counts all that has happened to the referrals received between two dates, as the API's older
   * endpoints do.
   */
  public List<PartnershipFigures> referrals(PersonId person, InclusiveDateRange received) {
    return referrals(callers(queries.signedIn(person), Caller::scrutinises), received).toList();
  }

  private Stream<PartnershipFigures> referrals(List<Caller> callers, InclusiveDateRange received) {
    return read(callers, received.from(), ALL_TIME)
        .map(
            each ->
                each.only(review -> review.countsAsReview() && received.covers(review.referred())));
  }

  /** Like {@link #referrals}, without imported history, wherever the person is a scrutineer. */
  public List<PartnershipFigures> liveReferrals(PersonId person, InclusiveDateRange received) {
    return referrals(callers(queries.signedIn(person), Caller::scrutineer), received)
        .map(ComparisonService::live)
        .toList();
  }

  /** Returns the same for one partnership, to its scrutineer or business unit. */
  public Optional<PartnershipFigures> liveReferrals(TenantUser user, InclusiveDateRange received) {
    return referrals(
            callers(List.of(user), caller -> caller.scrutineer() || caller.inBusinessUnit()),
            received)
        .map(ComparisonService::live)
        .findFirst();
  }

  private static PartnershipFigures live(PartnershipFigures figures) {
    return figures.only(review -> !review.imported());
  }

  private List<Caller> callers(List<TenantUser> users, Predicate<Caller> allowed) {
    return users.stream()
        .flatMap(user -> queries.resolveCaller(user).stream())
        .filter(allowed)
        .sorted(Comparator.comparing(caller -> caller.framework().name()))
        .toList();
  }

  private Stream<PartnershipFigures> read(
      List<Caller> callers, LocalDate since, ReportPeriod period) {
    return callers.stream()
        .flatMap(
            caller ->
                queries
                    .find(
                        caller.user(),
                        ReadKind.COMPARISON,
                        request -> Optional.of(read(request, since, period)))
                    .stream());
  }

  private static PartnershipFigures read(
      RequestContext request, LocalDate since, ReportPeriod period) {
    Caller caller = request.caller();
    request.accessLog().logComparison(caller);
    ReviewSummaryQuery query = new ReviewSummaryQuery(request);
    ReviewSummaries summaries = query.readSince(since);
    Figures figures = Figures.of(caller.framework(), summaries, period);
    return new PartnershipFigures(
        caller,
        figures,
        summaries,
        query.isAuditingBlind(),
        figures.fullReviewsPastDate(request.data()));
  }

  /**
   * Returns the types of review that have a decision, those with the most classified outcomes
   * first.
   */
  public static List<String> concepts(List<Framework> frameworks) {
    Map<String, Long> classified = new TreeMap<>();
    frameworks.stream()
        .flatMap(framework -> framework.caseTypes().stream())
        .forEach(
            type ->
                PastReviewSummariser.outcomes(type)
                    .forEach(
                        option ->
                            classified.merge(
                                type.concept(), option.concepts().isEmpty() ? 0L : 1L, Long::sum)));
    return classified.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }
}

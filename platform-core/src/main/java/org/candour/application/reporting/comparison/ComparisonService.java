package org.candour.application.reporting.comparison;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * Compares the partnerships that a person scrutinises. Each is read as its own tenant, under the
 * person's appointment there, and logs the access.
 */
public record ComparisonService(QueryRunner queries) {

  private record Source(Caller caller, ReviewSummaries summaries, boolean leavesOut) {}

  /**
   * Returns empty unless the person scrutinises a partnership.
   *
   * @param concept the type of review; if empty, the one that most policies classify outcomes for
   */
  public Optional<Comparison> compare(PersonId person, Years years, String concept) {
    return compare(read(partnerships(person), years), years, concept, false);
  }

  /** Returns the figures of one partnership alone. */
  public Optional<Comparison> compare(TenantUser user, Years years, String concept) {
    return compare(read(List.of(user), years), years, concept, false);
  }

  /** Returns a board paper, which always covers the standard period and withholds small numbers. */
  public Optional<GeneratedPaper> paper(PersonId person, String concept) {
    Years years = Years.standard(LondonTime.dayOf(queries.now()));
    List<Source> sources = read(partnerships(person), years);
    return compare(sources, years, concept, false)
        .flatMap(
            onScreen ->
                compare(sources, years, concept, true).map(paper -> paper.toPaper(onScreen)));
  }

  private List<TenantUser> partnerships(PersonId person) {
    return queries.signedIn(person).stream()
        .filter(user -> queries.resolveCaller(user).filter(Caller::scrutinises).isPresent())
        .toList();
  }

  private List<Source> read(List<TenantUser> users, Years years) {
    return users.stream()
        .flatMap(
            user ->
                queries.find(user, ReadKind.COMPARISON, request -> read(request, years)).stream())
        .sorted(Comparator.comparing(source -> source.caller().framework().name()))
        .toList();
  }

  private static Optional<Comparison> compare(
      List<Source> sources, Years years, String wanted, boolean forPaper) {
    List<String> concepts =
        concepts(sources.stream().map(source -> source.caller().framework()).toList());
    if (sources.isEmpty() || !(wanted.isEmpty() || concepts.contains(wanted))) {
      return Optional.empty();
    }
    String concept = wanted.isEmpty() ? concepts.stream().findFirst().orElse("review") : wanted;
    return Optional.of(
        new Comparison(
            concept,
            concepts,
            years,
            sources.get(0).summaries().day(),
            sources.stream()
                .map(
                    source ->
                        new FiguresCalculator(
                                source.caller(), source.summaries(), concept, years, forPaper)
                            .calculate(source.leavesOut()))
                .toList()));
  }

  private static Optional<Source> read(RequestContext request, Years years) {
    if (!request.caller().scrutinises()) {
      return Optional.empty();
    }
    request.accessLog().logComparison(request.caller());
    ReviewSummaries summaries =
        new ReviewSummaryQuery(request)
            .readReceived(LocalDate.of(years.first(), 1, 1), LocalDate.of(years.last(), 12, 31));
    return Optional.of(
        new Source(
            request.caller(),
            summaries,
            !request
                .tx()
                .parties()
                .casesExcluding(request.partnership(), request.person())
                .isEmpty()));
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

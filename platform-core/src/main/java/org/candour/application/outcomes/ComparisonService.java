package org.candour.application.outcomes;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.application.command.TenantUser;
import org.candour.application.request.Caller;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.RequestContext;
import org.candour.application.store.ReadKind;
import org.candour.application.summary.PastReviewSummariser;
import org.candour.application.summary.ReviewSummaries;
import org.candour.application.summary.ReviewSummaryQuery;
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
    return compare(partnerships(person), years, concept, false);
  }

  /** Returns the figures of one partnership alone. */
  public Optional<Comparison> compare(TenantUser user, Years years, String concept) {
    return compare(List.of(user), years, concept, false);
  }

  /** Returns a board paper, which always covers the standard period and withholds small numbers. */
  public Optional<GeneratedPaper> paper(PersonId person, String concept) {
    return compare(
            partnerships(person), Years.standard(LondonTime.dayOf(queries.now())), concept, true)
        .map(Comparison::toPaper);
  }

  private List<TenantUser> partnerships(PersonId person) {
    return queries
        .store()
        .inTransactionWithRetry(tx -> tx.appointments().partnershipsOf(person))
        .stream()
        .map(partnership -> new TenantUser(partnership, person))
        .filter(user -> queries.resolveCaller(user).filter(Caller::scrutinises).isPresent())
        .toList();
  }

  private Optional<Comparison> compare(
      List<TenantUser> users, Years years, String wanted, boolean forPaper) {
    List<Source> sources =
        users.stream()
            .flatMap(
                user -> queries.find(user, ReadKind.COMPARISON, ComparisonService::read).stream())
            .sorted(Comparator.comparing(source -> source.caller().framework().name()))
            .toList();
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

  private static Optional<Source> read(RequestContext request) {
    if (!request.caller().scrutinises()) {
      return Optional.empty();
    }
    request.accessLog().logComparison(request.caller());
    ReviewSummaries summaries = new ReviewSummaryQuery(request).read();
    return Optional.of(
        new Source(
            request.caller(),
            summaries,
            summaries.counted().size() < summaries.includingConflicts().size()));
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

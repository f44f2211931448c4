package org.candour.domain.pathway;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.time.ReportPeriod;

/**
 * Works out where the reports count a type of review that no annual report lists. Counting every
 * type would put adults in the children's report, so a type is counted only beside one that is
 * about the same people.
 *
 * @param types the policy's types of review and matter, by id
 */
public record ReportCoverage(Map<String, ReviewType> types) {

  /** Returns the coverage for a report that may have been started under an earlier policy. */
  public static ReportCoverage forReport(ReviewType report, Map<String, ReviewType> current) {
    Map<String, ReviewType> types = new LinkedHashMap<>(current);
    types.put(report.id(), report);
    return new ReportCoverage(types);
  }

  /** Returns a section with the unlisted types that it counts added to its list. */
  public PeriodReportTemplate.Section widened(PeriodReportTemplate.Section section) {
    return section.alsoCounting(
        unlisted().filter(type -> isCountedIn(section, type)).map(ReviewType::id).toList());
  }

  /** Returns the statutory reviews that a type is, or can lead to. */
  public Set<StatutoryReview> leadsTo(ReviewType type) {
    return statutoryReviews(chainFrom(type).values().stream());
  }

  /** Returns the types of review that no annual report counts. */
  public List<ReviewType> leftOut() {
    if (lists().isEmpty() || hasReportOfEveryType()) {
      return List.of();
    }
    return unlisted()
        .filter(type -> sections().noneMatch(section -> isCountedIn(section, type)))
        .toList();
  }

  /** Returns the types beside which a new one belongs; empty unless the policy has one list. */
  public Set<String> listFor(ReviewType added) {
    Set<Set<String>> lists = lists();
    return lists.size() == 1 && isReview(added) && !hasReportOfEveryType()
        ? lists.stream().filter(list -> isAboutSamePeople(added, list)).findFirst().orElse(Set.of())
        : Set.of();
  }

  private boolean isCountedIn(PeriodReportTemplate.Section section, ReviewType type) {
    Set<String> beside = countedBeside(type);
    return !beside.isEmpty() && section.counts().containsAll(beside);
  }

  private Set<String> countedBeside(ReviewType type) {
    Set<String> following = listed();
    following.retainAll(chainFrom(type).keySet());
    return following.isEmpty() && listed().size() == 1 ? listFor(type) : following;
  }

  private Stream<ReviewType> unlisted() {
    Set<String> listed = listed();
    return types.values().stream()
        .filter(type -> isReview(type) && !listed.contains(type.id()))
        .filter(type -> type.steps().stream().anyMatch(Step.Decision.class::isInstance));
  }

  private static boolean isReview(ReviewType type) {
    return !type.isMatter()
        && !type.isAssurance()
        && !type.isLedElsewhere()
        && !type.isDeathNotice()
        && !type.isEscalation();
  }

  /** Where a policy reviews both children and adults, a type that says neither could be either. */
  private boolean isAboutSamePeople(ReviewType type, Set<String> list) {
    Set<StatutoryReview> ofList =
        statutoryReviews(types.values().stream().filter(other -> list.contains(other.id())));
    Set<StatutoryReview> own = leadsTo(type);
    return own.isEmpty()
        ? !statutoryReviews(types.values().stream())
            .containsAll(Set.of(StatutoryReview.CHILD, StatutoryReview.ADULT))
        : ofList.containsAll(own);
  }

  private static Set<StatutoryReview> statutoryReviews(Stream<ReviewType> reviews) {
    return reviews
        .flatMap(type -> Stream.concat(byConcept(type), byOutcome(type)))
        .filter(review -> review != StatutoryReview.OTHER)
        .collect(Collectors.toSet());
  }

  private static Stream<StatutoryReview> byConcept(ReviewType type) {
    return Stream.of(StatutoryReview.values())
        .filter(review -> review.keyword().equals(type.concept()));
  }

  private static Stream<StatutoryReview> byOutcome(ReviewType type) {
    return type.steps().stream()
        .flatMap(
            step ->
                step instanceof Step.Decision decision
                    ? decision.options().stream()
                    : Stream.empty())
        .flatMap(option -> option.statutoryReview().stream());
  }

  /** Returns a type and all those that it leads into, by id. */
  private Map<String, ReviewType> chainFrom(ReviewType first) {
    Map<String, ReviewType> chain = new HashMap<>();
    Deque<ReviewType> waiting = new ArrayDeque<>(List.of(first));
    while (!waiting.isEmpty()) {
      ReviewType type = waiting.remove();
      if (chain.putIfAbsent(type.id(), type) == null) {
        type.steps().stream()
            .flatMap(step -> step.opens().map(types::get).stream())
            .forEach(waiting::add);
      }
    }
    return chain;
  }

  private Set<String> listed() {
    return lists().stream().flatMap(Set::stream).collect(Collectors.toCollection(HashSet::new));
  }

  private Set<Set<String>> lists() {
    return sections()
        .map(section -> Set.copyOf(section.counts()))
        .filter(list -> !list.isEmpty())
        .collect(Collectors.toSet());
  }

  private boolean hasReportOfEveryType() {
    return annualReports()
        .filter(
            report ->
                report.sections().stream()
                    .anyMatch(
                        section ->
                            section.shows().contains(PeriodReportTemplate.Listing.REFERRALS)))
        .anyMatch(
            report -> report.sections().stream().allMatch(section -> section.counts().isEmpty()));
  }

  private Stream<PeriodReportTemplate.Section> sections() {
    return annualReports().flatMap(report -> report.sections().stream());
  }

  private Stream<PeriodReportTemplate> annualReports() {
    return types.values().stream()
        .flatMap(type -> PeriodReportTemplate.of(type).stream())
        .filter(report -> report.months() == ReportPeriod.YEAR);
  }
}

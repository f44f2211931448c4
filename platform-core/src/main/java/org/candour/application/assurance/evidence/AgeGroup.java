package org.candour.application.assurance.evidence;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReportCoverage;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.summary.ReviewSummary;

/** Whether a review is about children or adults. */
public enum AgeGroup {
  CHILDREN("Children"),
  ADULTS("Adults");

  private final String label;

  AgeGroup(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }

  /**
   * Returns the groups that a review is about, or none if that is not known. The statute under
   * which it is held comes before anyone's age, because a review of harm in childhood may be about
   * someone who is now an adult.
   *
   * @param subjects none for an imported review
   */
  static Set<AgeGroup> of(ReviewSummary review, Framework policy, List<SubjectView> subjects) {
    ReportCoverage coverage = new ReportCoverage(policy.reviews());
    List<ReviewType> type = policy.pathway(review.type()).stream().toList();
    Stream<StatutoryReview> decided =
        type.stream()
            .flatMap(known -> PastReviewSummariser.outcomes(known).stream())
            .filter(
                option ->
                    review.decision().filter(made -> made.option().equals(option.id())).isPresent())
            .flatMap(option -> option.statutoryReview().stream());
    return sole(decided)
        .or(() -> sole(type.stream().flatMap(known -> coverage.leadsTo(known).stream())))
        .or(() -> byAge(subjects, review.referred()))
        .or(() -> sole(policy.caseTypes().stream().flatMap(any -> coverage.leadsTo(any).stream())))
        .orElse(Set.of());
  }

  /** Empty unless all these reviews are about the same group. */
  private static Optional<Set<AgeGroup>> sole(Stream<StatutoryReview> reviews) {
    Set<StatutoryReview> kinds = reviews.collect(Collectors.toSet());
    if (kinds.equals(Set.of(StatutoryReview.CHILD))) {
      return Optional.of(Set.of(CHILDREN));
    }
    return kinds.contains(StatutoryReview.ADULT) && !kinds.contains(StatutoryReview.CHILD)
        ? Optional.of(Set.of(ADULTS))
        : Optional.empty();
  }

  private static Optional<Set<AgeGroup>> byAge(List<SubjectView> subjects, LocalDate referred) {
    Set<AgeGroup> groups =
        subjects.stream()
            .flatMap(subject -> subject.wasChild(referred).stream())
            .map(child -> child ? CHILDREN : ADULTS)
            .collect(Collectors.toSet());
    return groups.isEmpty() ? Optional.empty() : Optional.of(groups);
  }
}

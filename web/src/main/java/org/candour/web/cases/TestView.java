package org.candour.web.cases;

import java.util.List;
import java.util.Locale;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Finding;
import org.candour.domain.pathway.WeightedCriterion.Strength;
import org.candour.engine.assessment.ReviewStatus.TestReport;
import org.candour.web.common.ReasonView;

/**
 * View model of a review type's test and its sub-conditions. The result is informative and decides
 * nothing.
 */
public record TestView(String name, String strength, ReasonView rule, SubCondition whole) {

  /** A sub-condition with its answer and its own sub-conditions. */
  public record SubCondition(String message, String answer, String look, List<SubCondition> parts) {
    static SubCondition of(Finding finding) {
      return new SubCondition(
          finding.says(),
          label(finding.answer()),
          finding.answer().name().toLowerCase(Locale.ROOT).replace('_', '-'),
          finding.parts().stream().map(SubCondition::of).toList());
    }
  }

  /** Returns the display text of an answer. */
  public static String label(Answer answer) {
    return switch (answer) {
      case YES -> "Yes";
      case NO -> "No";
      case NOT_KNOWN -> "Not known";
    };
  }

  static TestView of(TestReport report) {
    return new TestView(
        report.test().name(),
        label(report.test().strength()),
        ReasonView.of(report.test().rule()),
        SubCondition.of(report.finding()));
  }

  private static String label(Strength strength) {
    return switch (strength) {
      case MUST_MEET -> "Must be met";
      case MUST_WEIGH -> "Must be considered";
      case HAVE_REGARD -> "Must be taken into account";
      case EXAMPLE -> "Examples only";
      case EXCLUDES -> "Rules out a review if met";
      case MANDATORY -> "Makes a review mandatory if met";
    };
  }
}

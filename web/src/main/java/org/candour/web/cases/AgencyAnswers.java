package org.candour.web.cases;

import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.Badge;

/**
 * A table of the answer from each agency that was asked, including those that have not answered.
 *
 * @param href the URL where the agencies are chosen; empty if every agency is asked
 */
public record AgencyAnswers(String title, String href, List<Row> rows) {
  public record Row(String agency, Badge badge) {}

  static AgencyAnswers ofInvolved(StepStatus status, Framework framework, String here) {
    return new AgencyAnswers("Agencies involved", here + "/agencies", rows(status, framework));
  }

  static AgencyAnswers ofEvery(StepStatus status, Framework framework) {
    return new AgencyAnswers(status.step().name(), "", rows(status, framework));
  }

  /** Returns the names of the agencies that have not answered. */
  static Stream<String> waiting(StepStatus status, Framework framework) {
    return status.awaited().stream().map(agency -> FrameworkNames.agency(framework, agency));
  }

  private static List<Row> rows(StepStatus status, Framework framework) {
    return status.agencies().stream().map(a -> row(a, status, framework)).toList();
  }

  private static Row row(String agency, StepStatus status, Framework framework) {
    String name = FrameworkNames.agency(framework, agency);
    String answer = status.byAgency().get(agency);
    if (answer == null) {
      return new Row(
          name, new Badge(Badge.Look.REST, AgencyReturn.statusOf(status, agency).label()));
    }
    return new Row(name, new Badge(Badge.Look.DONE, label(status.step(), answer)));
  }

  private static String label(Step step, String answer) {
    String fallback = answer.isEmpty() ? "Received" : answer;
    return step instanceof Step.Obligation duty
        ? duty.answers().stream()
            .filter(o -> o.id().equals(answer))
            .map(o -> o.label())
            .findFirst()
            .orElse(fallback)
        : fallback;
  }
}

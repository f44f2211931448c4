package org.candour.web.cases;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Step;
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

  static AgencyAnswers ofInvolved(StepStatus standing, Framework framework, String here) {
    return new AgencyAnswers("Agencies involved", here + "/agencies", rows(standing, framework));
  }

  static AgencyAnswers ofEvery(StepStatus standing, Framework framework) {
    return new AgencyAnswers(standing.step().name(), "", rows(standing, framework));
  }

  /** Returns the names of the agencies that have not answered. */
  static Stream<String> waiting(StepStatus standing, Framework framework) {
    return standing.agencies().stream()
        .filter(agency -> !standing.byAgency().containsKey(agency))
        .map(agency -> FrameworkNames.agency(framework, agency));
  }

  private static List<Row> rows(StepStatus standing, Framework framework) {
    return standing.agencies().stream().map(a -> row(a, standing, framework)).toList();
  }

  private static Row row(String agency, StepStatus standing, Framework framework) {
    Map<String, String> answers = standing.byAgency();
    String answer = answers.get(agency);
    return new Row(
        FrameworkNames.agency(framework, agency),
        answer == null
            ? new Badge(Badge.Look.REST, standing.overtaken() ? "Not received" : "Outstanding")
            : new Badge(Badge.Look.DONE, label(standing.step(), answer)));
  }

  private static String label(Step step, String answer) {
    String word = answer.isEmpty() ? "Received" : answer;
    return step instanceof Step.Obligation duty
        ? duty.answers().stream()
            .filter(o -> o.id().equals(answer))
            .map(o -> o.label())
            .findFirst()
            .orElse(word)
        : word;
  }
}

package org.candour.deploy.benchmark.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.benchmark.HostedService;
import org.candour.deploy.benchmark.ProcessorClock;
import org.candour.deploy.launch.RunningService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Checks that ten times the input costs at most twelve times as much, through the pages and the API
 * of the packaged service. Run by {@code deploy/measure growth}.
 */
@DisplayName("Benchmark of growth")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class GrowthBenchmark {
  private static final int ROUNDS = Integer.getInteger("candour.measure.rounds", 3);
  private static final List<String> ONLY =
      List.of(System.getProperty("candour.measure.row", "").split(","));

  /** The caseload comes first, because generating it warms up the code that every input uses. */
  private static final List<Scenario<?>> SCENARIOS =
      List.of(
          CaseloadInput.scenario(),
          LogInput.scenario(),
          HiddenAddressInput.scenario(),
          FamilyInput.scenario(),
          ChronologyInput.scenario(),
          ProtectedChronologyInput.scenario(),
          PackInput.scenario(),
          AgencyInput.scenario(),
          ReminderInput.scenario(),
          JoiningInput.scenario(),
          ActionInput.scenario(),
          DraftCommentInput.scenario(),
          ReportCommentInput.scenario(),
          MeetingInput.scenario(),
          PanelInput.scenario(),
          ResubmissionInput.scenario(),
          EvidenceInput.scenario(),
          ComparisonInput.scenario());

  private final GrowthTable table = new GrowthTable(System.out);

  @Test
  void ten_times_the_input_costs_at_most_twelve_times_as_much() throws Exception {
    assertThat(chosen()).as("rows that match %s", ONLY).isNotEmpty();
    try (HostedService hosted = HostedService.start(HostedService.demo())) {
      RunningService service = hosted.process();
      hosted.enlargeBufferPool();
      try (Host host = new Host(service.baseUrl(), service.systemProperties())) {
        run(host, new CostMeter(new ProcessorClock(service.process()), ROUNDS));
      }
    }
    assertThat(table.failures()).isEmpty();
  }

  private static List<Scenario<?>> chosen() {
    return SCENARIOS.stream()
        .<Scenario<?>>map(scenario -> scenario.only(ONLY))
        .filter(scenario -> !scenario.rows().isEmpty())
        .toList();
  }

  private void run(Host host, CostMeter meter) {
    table.printHeadings();
    chosen().forEach(scenario -> measure(scenario, host, meter));
    table.printSummary();
  }

  /** Records a failure and carries on, so that one fault does not hide the other rows. */
  private <T> void measure(Scenario<T> scenario, Host host, CostMeter meter) {
    List<T> inputs = new ArrayList<>();
    try {
      for (int size : scenario.sizes()) {
        inputs.add(scenario.generator().apply(new Partnership(host, size), size));
      }
    } catch (RuntimeException e) {
      scenario.rows().forEach(row -> table.addFailure(scenario, row, e));
      return;
    }
    for (Row<T> row : scenario.rows()) {
      try {
        table.add(scenario, row, meter.measure(row, inputs));
      } catch (RuntimeException e) {
        table.addFailure(scenario, row, e);
      }
    }
  }
}

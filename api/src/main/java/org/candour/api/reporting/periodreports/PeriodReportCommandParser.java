package org.candour.api.reporting.periodreports;

import java.util.Map;
import java.util.function.Function;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.PeriodReportCommand;

/**
 * Parses requests for commands on a report on a period. The {@code do} field selects the command.
 */
public final class PeriodReportCommandParser {

  private static final Map<String, Function<JsonRequest, PeriodReportCommand>> PARSERS =
      Map.of(
          "write-section",
          json ->
              new PeriodReportCommand.WriteSection(
                  json.text("section"),
                  json.optionalReportText("text").orElse(""),
                  json.optionalSequenceNumber("revision").orElse(0L),
                  json.declaresMarkdown()),
          "request-section",
          json ->
              new PeriodReportCommand.RequestSection(
                  json.text("section"), json.person("author"), json.day("due")));

  private PeriodReportCommandParser() {}

  /** Parses the command. Validation errors are collected in the request. */
  static PeriodReportCommand read(JsonRequest json) {
    return json.command(PARSERS).apply(json);
  }
}

package org.candour.api.reviews.reports;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.ReportCommand;

/** Parses requests for report commands. The {@code do} field selects the command. */
public final class ReportCommandParser {

  private static final Map<String, BiFunction<JsonRequest, String, ReportCommand>> PARSERS =
      Map.of(
          "save-section",
          (json, review) ->
              section(json, review, Optional.of(json.optionalReportText("text").orElse(""))),
          "redraft-section",
          (json, review) -> section(json, review, Optional.empty()),
          "check-text",
          (json, review) ->
              new ReportCommand.CheckReportText(
                  review,
                  json.texts("sections").stream().sorted().toList(),
                  json.sequenceNumber("recordVersion")),
          "submit-report",
          (json, review) -> new ReportCommand.SubmitReport(review, json.optionalPerson("chair")),
          "redirect-report",
          (json, review) ->
              new ReportCommand.RedirectReport(
                  review, json.person("chair"), json.narrative("reason")),
          "sign-off-report",
          (json, review) ->
              new ReportCommand.SignOffReport(review, json.sequenceNumber("submission")),
          "return-report",
          (json, review) ->
              new ReportCommand.ReturnReport(
                  review, json.sequenceNumber("submission"), json.narrative("reason")));

  private ReportCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static ReportCommand read(JsonRequest json, String review) {
    return json.command(PARSERS).apply(json, review);
  }

  private static ReportCommand section(JsonRequest json, String review, Optional<String> text) {
    return new ReportCommand.SaveReportSection(
        review,
        json.text("section"),
        text,
        json.optionalSequenceNumber("revision").orElse(0L),
        text.isPresent() ? answers(json) : Map.of(),
        text.isPresent() && json.declaresMarkdown(),
        text.flatMap(
            saved -> json.optionalObjects("recommendations", item -> item.narrative("text"))));
  }

  private static Map<String, String> answers(JsonRequest json) {
    Set<String> questions = json.map("answers").keySet();
    return json.optionalObject(
            "answers",
            given ->
                questions.stream()
                    .collect(
                        Collectors.toMap(
                            question -> question,
                            question -> given.optionalNarrative(question).orElse(""))))
        .orElse(Map.of());
  }
}

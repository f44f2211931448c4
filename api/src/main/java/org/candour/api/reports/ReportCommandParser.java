package org.candour.api.reports;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.candour.api.json.JsonRequest;
import org.candour.application.command.ReportCommand;

/** Parses requests for report commands. The {@code do} field selects the command. */
public final class ReportCommandParser {

  private static final Map<String, BiFunction<JsonRequest, String, ReportCommand>> PARSERS =
      new TreeMap<>(
          Map.of(
              "save-section",
              (form, review) ->
                  section(form, review, Optional.of(form.optionalNarrative("text").orElse(""))),
              "redraft-section",
              (form, review) -> section(form, review, Optional.empty()),
              "submit-report",
              (form, review) ->
                  new ReportCommand.SubmitReport(review, form.optionalPerson("chair")),
              "sign-off-report",
              (form, review) ->
                  new ReportCommand.SignOffReport(review, form.sequenceNumber("submission")),
              "return-report",
              (form, review) ->
                  new ReportCommand.ReturnReport(
                      review, form.sequenceNumber("submission"), form.narrative("reason"))));

  private ReportCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static ReportCommand read(JsonRequest form, String review) {
    return form.oneOf("do", PARSERS, ReportCommandParser::placeholder).apply(form, review);
  }

  private static ReportCommand section(JsonRequest form, String review, Optional<String> text) {
    return new ReportCommand.SaveReportSection(
        review, form.text("section"), text, form.optionalSequenceNumber("revision").orElse(0L));
  }

  private static ReportCommand placeholder(JsonRequest form, String review) {
    form.ignoreUnknownFields();
    return new ReportCommand.SubmitReport(review, Optional.empty());
  }
}

package org.candour.config.lint;

import java.time.Month;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReportCoverage;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Finds a report on a period that names the wrong kind of document, question or register, or whose
 * counts of people could be subtracted from another section's. Warns of a table that shows nothing,
 * and of a local type of review that no annual report counts.
 */
final class PeriodReportCheck implements SemanticChecks.Check {

  /** The cases and the year that one statistic covers. */
  private record Coverage(String report, Set<String> types, Month yearBegins) {}

  @Override
  public void check(Framework framework, Violations found) {
    warnOfUncounted(framework, found);
    Map<String, List<Coverage>> statistics = new HashMap<>();
    for (ReviewType type : framework.matterTypes()) {
      PeriodReportTemplate report = PeriodReportTemplate.of(type).orElse(null);
      if (report == null) {
        continue;
      }
      String path = "reviews." + type.id() + ".period report";
      if (report.draftingStep(type).filter(step -> step instanceof Step.Obligation).isEmpty()) {
        found.dangling(
            path + ".document",
            "document in a task of “" + type.name() + "” called",
            report.document());
      }
      for (PeriodReportTemplate.Section section : report.sections()) {
        String at = path + ".sections." + section.id();
        section
            .part()
            .filter(id -> report.partOf(section).isEmpty())
            .ifPresent(id -> found.dangling(at + ".part", "part of this report called", id));
        warnOfAttendance(section, found.in(at));
        Set<String> types =
            section.counts().isEmpty()
                ? framework.reviews().keySet()
                : Set.copyOf(section.counts());
        section.questions().stream()
            .filter(id -> !isCoded(framework, types, id))
            .forEach(
                id ->
                    found.dangling(
                        at + ".counts answers to", "question with a list of answers called", id));
        section.registers().stream()
            .filter(id -> framework.pathway(id).filter(other -> !other.isMatter()).isPresent())
            .forEach(
                id -> found.dangling(at + ".registers", "type of partnership business called", id));
        Coverage coverage = new Coverage(type.name(), types, report.yearBegins());
        Stream.concat(
                section.shows().stream()
                    .filter(PeriodReportTemplate.Listing.THEMES::equals)
                    .map(PeriodReportTemplate.Listing::keyword),
                section.questions().stream())
            .forEach(
                statistic -> {
                  List<Coverage> others =
                      statistics.computeIfAbsent(statistic, key -> new ArrayList<>());
                  others.stream()
                      .filter(other -> overlaps(other, coverage))
                      .findFirst()
                      .ifPresent(other -> subtractable(found.in(at), statistic, other));
                  others.add(coverage);
                });
      }
    }
  }

  /** A national type may be reported by another body, as domestic abuse death reviews are. */
  private static void warnOfUncounted(Framework framework, Violations found) {
    for (ReviewType type : new ReportCoverage(framework.reviews()).leftOut()) {
      if (!type.rule().national()) {
        found.in("reviews." + type.id()).add(FrameworkError.Kind.NOT_REPORTED, type.name());
      }
    }
  }

  private static void warnOfAttendance(PeriodReportTemplate.Section section, Violations found) {
    PeriodReportTemplate.Listing attendance = PeriodReportTemplate.Listing.ATTENDANCE;
    if (section.shows().contains(attendance)) {
      found.at("shows", FrameworkError.Kind.SHOWS_NOTHING, attendance.keyword(), section.name());
    }
  }

  private static boolean isCoded(Framework framework, Set<String> types, String question) {
    return types.stream()
        .flatMap(id -> framework.pathway(id).stream())
        .flatMap(ReviewType::questions)
        .anyMatch(field -> field.id().equals(question) && field.kind() == FieldKind.CHOICE);
  }

  private static boolean overlaps(Coverage first, Coverage other) {
    return !Collections.disjoint(first.types(), other.types())
        && (!first.types().equals(other.types()) || first.yearBegins() != other.yearBegins());
  }

  private static void subtractable(Violations found, String statistic, Coverage other) {
    found.add(
        FrameworkError.Kind.NOT_TOGETHER,
        statistic,
        "the same figure for some of the same cases in “"
            + other.report()
            + "”, because the difference could reveal one person");
  }
}

package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.pathway.PeriodReportTemplate.Listing;

/**
 * A report's sections in the order in which they are printed.
 *
 * @param opening the sections that follow the key figures, before the contents
 */
record ReportOutline(List<PeriodReportView.Section> opening, List<Chapter> chapters) {
  private static final String GENERAL = "Our work this year";

  record Chapter(
      String name, Optional<String> introduction, List<PeriodReportView.Section> sections) {}

  static ReportOutline of(PeriodReportView report) {
    if (!report.template().parts().isEmpty()) {
      return new ReportOutline(
          inPart(report, Optional.empty()),
          report.template().parts().stream()
              .map(
                  part ->
                      new Chapter(
                          part.name(), part.introduction(), inPart(report, Optional.of(part.id()))))
              .toList());
    }
    List<PeriodReportView.Section> opening = new ArrayList<>();
    Map<String, List<PeriodReportView.Section>> groups = new LinkedHashMap<>();
    for (PeriodReportView.Section section : report.sections()) {
      if (report.isYearly() && report.isByScrutineer(section)) {
        opening.add(section);
      } else {
        String name =
            report.isYearly()
                ? section.template().shows().stream()
                    .findFirst()
                    .map(ReportOutline::chapterFor)
                    .orElse(GENERAL)
                : section.template().name();
        groups.computeIfAbsent(name, key -> new ArrayList<>()).add(section);
      }
    }
    return new ReportOutline(
        opening,
        groups.entrySet().stream()
            .map(group -> new Chapter(group.getKey(), Optional.empty(), group.getValue()))
            .toList());
  }

  private static List<PeriodReportView.Section> inPart(
      PeriodReportView report, Optional<String> part) {
    return report.sections().stream()
        .filter(section -> section.template().part().equals(part))
        .toList();
  }

  /** Groups the sections of a yearly report whose policy defines no parts. */
  private static String chapterFor(Listing listing) {
    return switch (listing) {
      case REFERRALS,
          DECISIONS,
          TIMELINESS,
          THEMES,
          CONCLUDED_REVIEWS,
          OPEN_REVIEWS,
          ACTION_TAKEN,
          DECLINED ->
          "Reviews and learning";
      case ACTIONS, IMPACT, COSTS, OVERDUE_ACTIONS, INTENDED_ACTIONS, EARLIER_ACTIONS ->
          "Actions and results";
      case ATTENDANCE, TRAINING, AUDITS, BOARD_PAPER -> GENERAL;
    };
  }
}

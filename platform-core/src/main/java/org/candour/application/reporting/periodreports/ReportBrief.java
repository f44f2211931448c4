package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.learning.Theme;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReportCoverage;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/**
 * Builds a report's opening summary as a table in no section, so that it is frozen with the rest.
 * Its headline is the lead, and each line is a key figure.
 */
record ReportBrief(DraftContext draft, PeriodReportTemplate template, ReportCoverage coverage) {
  private static final String ID = "brief";

  static boolean isBrief(ReportTable table) {
    return table.id().equals(ID);
  }

  ReportTable table() {
    Figures figures = covering(section -> !section.shows().isEmpty());
    List<ReportTable.Line> lines = new ArrayList<>();
    if (template.sections().stream().anyMatch(showing(PeriodReportTemplate.Listing.TIMELINESS))) {
      new PolicyWords(figures)
          .timeliness()
          .forEach(share -> lines.add(draft.line(List.of(), share.figure(), share.caption())));
    }
    for (Share share : shares(figures)) {
      if (share.total() > 0) {
        lines.add(
            draft.line(
                List.of(),
                share.part() + " of " + share.total(),
                Plural.choose(share.total(), share.singular(), share.plural())));
      }
    }
    return new ReportTable(
        ID,
        "",
        ReportTable.Kind.FIGURES,
        draft.isPublic() ? "The year in brief" : "The quarter in brief",
        List.of("Figure", "Meaning"),
        lines,
        "",
        lead(figures),
        ReportTable.Layout.STANDARD,
        0);
  }

  private record Share(int part, int total, String singular, String plural) {}

  private static List<Share> shares(Figures figures) {
    return List.of(
        new Share(
            figures.count(Measure.ACTIONS_COMPLETED),
            figures.actions().all().size(),
            "action was completed",
            "actions were completed"),
        new Share(
            StatisticTables.withResult(figures, ActionPlanEvent.ImpactChecked.Result.IMPROVED)
                .size(),
            figures.count(Measure.IMPACT_CHECKED),
            "action we checked had improved practice",
            "actions we checked had improved practice"));
  }

  private String lead(Figures figures) {
    if (draft.blind
        || !draft.isPublic()
        || template.sections().stream()
            .noneMatch(showing(PeriodReportTemplate.Listing.CONCLUDED_REVIEWS))) {
      return "We completed "
          + Headlines.count(figures.count(Measure.ACTIONS_COMPLETED), "action")
          + ". "
          + Headlines.onDay(draft.asAt())
          + Headlines.were(figures.count(Measure.ACTIONS_OVERDUE), "action")
          + " overdue.";
    }
    Map<Theme, List<CountedRow>> themes = new HashMap<>(draft.themes(figures));
    themes.keySet().removeIf(Theme::describesPeople);
    int published = figures.count(Measure.REVIEWS_PUBLISHED);
    return "We published "
        + Headlines.count(published, "review")
        + " this year"
        + byPart(published)
        + "."
        + draft
            .withdrawals(figures.rows(Measure.REVIEWS_PUBLISHED))
            .map(text -> " " + text + ".")
            .orElse("")
        + ThemeIndex.leading(themes)
            .map(name -> " “" + name + "” was the most common practice theme.")
            .orElse("");
  }

  /**
   * Divides the published reviews between the parts, if several have any and they account for all.
   */
  private String byPart(int published) {
    List<String> phrases = new ArrayList<>();
    int sum = 0;
    for (PeriodReportTemplate.Part part : template.parts()) {
      int count =
          covering(
                  showing(PeriodReportTemplate.Listing.CONCLUDED_REVIEWS)
                      .and(section -> section.part().equals(Optional.of(part.id()))))
              .count(Measure.REVIEWS_PUBLISHED);
      if (count > 0 && part.about().isPresent()) {
        phrases.add(count + " about " + part.about().get());
        sum += count;
      }
    }
    return phrases.size() > 1 && sum == published ? ": " + Sentence.and(phrases) : "";
  }

  private static Predicate<PeriodReportTemplate.Section> showing(
      PeriodReportTemplate.Listing listing) {
    return section -> section.shows().contains(listing);
  }

  private Figures covering(Predicate<PeriodReportTemplate.Section> wanted) {
    List<PeriodReportTemplate.Section> sections =
        template.sections().stream().filter(wanted).map(coverage::widened).toList();
    return draft.figures.only(
        row -> sections.stream().anyMatch(section -> section.covers(row.type())));
  }
}

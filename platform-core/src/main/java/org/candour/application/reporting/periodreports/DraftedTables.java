package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.ReportPeriod;

/**
 * The tables of a report's sections, worked out from the records as at the end of its period.
 *
 * @param incomplete the ids of the lists that lack something because the caller cannot open it
 */
record DraftedTables(
    List<ReportTable> tables, List<PeriodReportView.Gap> gaps, Set<String> incomplete) {

  static DraftedTables of(
      RequestContext request,
      List<PeriodReportTemplate.Section> sections,
      ReportPeriod period,
      Viewpoint viewpoint) {
    DraftContext draft = new DraftContext(request, period, viewpoint);
    List<ReportTable> tables = new ArrayList<>();
    for (PeriodReportTemplate.Section section : sections) {
      UnaryOperator<String> id = name -> section.id() + "--" + name.replace(' ', '-');
      section.shows().stream()
          .distinct()
          .forEach(
              listing -> tables.add(table(draft, section, id.apply(listing.keyword()), listing)));
      section
          .questions()
          .forEach(
              question ->
                  tables.add(
                      new StatisticTables(draft, section, id.apply(question)).answers(question)));
      section
          .registers()
          .forEach(
              type -> tables.add(new BusinessLists(draft, section, id.apply(type)).register(type)));
    }
    return new DraftedTables(tables, draft.gaps(), draft.incomplete());
  }

  private static ReportTable table(
      DraftContext draft,
      PeriodReportTemplate.Section section,
      String id,
      PeriodReportTemplate.Listing listing) {
    StatisticTables statistics = new StatisticTables(draft, section, id);
    ReviewLists reviews = new ReviewLists(draft, section, id);
    BusinessLists business = new BusinessLists(draft, section, id);
    return switch (listing) {
      case REFERRALS -> statistics.referrals();
      case DECISIONS -> statistics.decisions();
      case TIMELINESS -> statistics.timeliness();
      case THEMES -> statistics.themes();
      case ACTIONS -> statistics.actions();
      case IMPACT -> statistics.impact();
      case COSTS -> statistics.costs();
      case CONCLUDED_REVIEWS -> reviews.concluded();
      case OPEN_REVIEWS -> reviews.open();
      case ACTION_TAKEN -> reviews.actionTaken();
      case DECLINED -> reviews.declined();
      case OVERDUE_ACTIONS -> reviews.overdue();
      case EARLIER_ACTIONS -> reviews.earlierActions();
      case ATTENDANCE -> business.attendance();
      case TRAINING -> business.training();
      case AUDITS -> business.audits();
    };
  }
}

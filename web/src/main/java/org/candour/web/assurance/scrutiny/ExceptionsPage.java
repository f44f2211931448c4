package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.SampleView;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.board.ExceptionBlocks;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionList;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Plural;
import org.candour.web.common.Link;
import org.candour.web.reporting.comparison.ComparisonFilter;

/**
 * View model of a partnership's exceptions in a period, whether owed or settled.
 *
 * @param kinds empty while the reader is auditing blind
 */
public record ExceptionsPage(
    List<Link> tabs,
    String base,
    ComparisonFilter filter,
    String period,
    String headline,
    List<Kind> kinds,
    String spreadsheetUrl,
    SampleList samples) {

  /** One kind of exception, with those that the reader may see. */
  public record Kind(String id, String heading, String note, Passage.StatusTable table) {}

  public static ExceptionsPage of(Comparison comparison, List<SampleView.Row> samples) {
    PartnershipFigures figures = comparison.partnerships().get(0);
    Caller caller = figures.caller();
    ComparisonFilter filter = ComparisonFilter.of(comparison);
    Optional<ExceptionCounts> counts = figures.exceptions();
    return new ExceptionsPage(
        figures.canOpenScrutinyPages() ? ScrutinyUrls.tabs(caller) : List.of(),
        WorkspaceUrls.base(caller),
        filter,
        comparison.years().label(),
        counts.map(all -> all.headline() + ".").orElse(ExceptionCounts.HIDDEN_WHILE_BLIND),
        counts.stream()
            .filter(all -> all.reviews() > 0)
            .flatMap(all -> all.kinds().stream())
            .map(kind -> kind(kind, figures.listed(kind.kind())))
            .toList(),
        ScrutinyUrls.figures(caller) + filter.query(),
        SampleList.of(samples, caller));
  }

  private static Kind kind(ExceptionCounts.OfKind counted, List<ExceptionList.Row> rows) {
    return new Kind(
        counted.kind().code(),
        counted.kind().label() + ": " + counted.countText(),
        note(counted, counted.count() - rows.stream().mapToInt(row -> row.lines().size()).sum()),
        ExceptionBlocks.table(rows));
  }

  private static String note(ExceptionCounts.OfKind counted, int unlisted) {
    if (!counted.isMeasured()) {
      return "The policy or the imported records cannot show this.";
    }
    return "Found in "
        + counted.reviews()
        + " of the "
        + Plural.count(counted.measured(), "review")
        + " that could show it."
        + (counted.count() == 0 ? "" : " " + counted.detailText() + ".")
        + (unlisted == 0 ? "" : " The total includes " + unlisted + " that you cannot open.");
  }

  public String definition() {
    return ExceptionCounts.DEFINITION;
  }
}

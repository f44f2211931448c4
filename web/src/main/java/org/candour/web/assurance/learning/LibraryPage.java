package org.candour.web.assurance.learning;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.evidence.EvidenceService;
import org.candour.application.assurance.learning.LearningLibrary;
import org.candour.application.common.request.Caller;
import org.candour.document.write.chart.Chart;
import org.candour.domain.learning.Theme;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;
import org.candour.web.common.charts.ChartCard;
import org.candour.web.common.form.CheckboxOptions;
import org.candour.web.common.form.Question;

/**
 * View model of the partnership's findings and recommendations.
 *
 * @param evidence the URL of the download for an inspector; empty if the reader may not have it
 */
public record LibraryPage(
    List<Link> sections,
    String action,
    String evidence,
    String text,
    List<Question.Pick> themes,
    List<Question.Pick> kinds,
    boolean filtered,
    String heading,
    List<LearningItemCard> items,
    Pager pager,
    List<ThemeRow> counts,
    List<ChartCard> charts) {
  /** One theme, with how often it has been used. */
  public record ThemeRow(String name, String href, int findings, int recommendations) {}

  static LibraryPage of(
      LearningLibrary library, LearningLibrary.Filter filter, Optional<Chart> themes) {
    Caller caller = library.caller();
    String kind = filter.kind().map(LearningLibrary.Kind::code).orElse("");
    String url = LearningUrls.library(caller);
    return new LibraryPage(
        LearningUrls.sections(caller, true),
        url,
        EvidenceService.isAllowed(caller)
            ? url + "/evidence?theme=" + Urls.encode(filter.theme())
            : "",
        filter.text(),
        library.themes().all().stream()
            .filter(
                theme ->
                    !theme.retired()
                        || library.counts().stream().anyMatch(count -> count.theme().equals(theme)))
            .map(
                theme ->
                    new Question.Pick(
                        theme.id(),
                        CheckboxOptions.label(theme),
                        theme.id().equals(filter.theme())))
            .toList(),
        Stream.of(LearningLibrary.Kind.values())
            .map(each -> new Question.Pick(each.code(), each.label(), each.code().equals(kind)))
            .toList(),
        !(filter.theme() + kind + filter.text()).isEmpty(),
        !filter.text().isEmpty()
            ? "Similar wording"
            : library.themes().find(filter.theme()).map(Theme::name).orElse("Latest"),
        LearningItemCard.listOf(library.page().rows(), caller, library.themes()),
        Pager.of(
            library.page(),
            LearningUrls.theme(caller, filter.theme())
                + "&kind="
                + kind
                + "&text="
                + Urls.encode(filter.text())
                + "&page="),
        library.counts().stream()
            .map(
                count ->
                    new ThemeRow(
                        CheckboxOptions.label(count.theme()),
                        LearningUrls.theme(caller, count.theme().id()),
                        count.findings(),
                        count.recommendations()))
            .toList(),
        themes.filter(chart -> !chart.rows().isEmpty()).map(ChartCard::of).stream().toList());
  }
}

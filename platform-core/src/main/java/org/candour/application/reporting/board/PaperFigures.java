package org.candour.application.reporting.board;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.application.reporting.late.ActionOwnership;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.SummaryProjector;
import org.candour.domain.body.Register;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.learning.Theme;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** Drafts the figures of a board paper, which are the same for every reader. None is empty. */
record PaperFigures(Register register, Figures figures, Optional<ThemeIndex> themes) {

  static PaperFigures of(
      SummaryProjector records,
      Framework framework,
      ReviewSummaries summaries,
      ReportPeriod period) {
    return new PaperFigures(
        framework.register(),
        Figures.of(framework, summaries, period),
        Optional.of(ThemeIndex.since(records, period.first())));
  }

  PaperFigures only(Predicate<ReviewSummary> wanted) {
    return new PaperFigures(register, figures.only(wanted), themes);
  }

  List<PaperBlock> blocks() {
    return Stream.of(timeliness(), reviews().stream(), actions().stream())
        .flatMap(blocks -> blocks)
        .toList();
  }

  /** Returns a block for each type of review. */
  Stream<PaperBlock> timeliness() {
    return new PolicyWords(figures)
        .timeliness().stream()
            .map(
                share ->
                    new PaperBlock(
                        PaperBlock.Kind.TIMELINESS,
                        share.sentence(),
                        figures.ofTypeNamed(share.type()).timeliness().entrySet().stream()
                            .map(group -> bar(group.getKey(), group.getValue()))
                            .toList(),
                        ""));
  }

  private static PaperBlock.Line bar(String label, List<CountedRow> rows) {
    return PaperBlock.Line.of(rows, label, rows.size());
  }

  Optional<PaperBlock> reviews() {

    List<CountedRow> published = figures.rows(Measure.REVIEWS_PUBLISHED);
    List<CountedRow> underWay = figures.rows(Measure.REVIEWS_UNDER_WAY);
    List<CountedRow> all = Stream.concat(published.stream(), underWay.stream()).toList();
    String note = (unpublished() + " " + themes.flatMap(this::theme).orElse("")).strip();
    if (all.isEmpty() && note.isEmpty()) {
      return Optional.empty();
    }
    List<PaperBlock.Line> lines = new ArrayList<>();
    grouped(all, row -> figures.fullReviews().name(row.review()))
        .forEach(
            (name, rows) -> {
              long out = rows.stream().filter(row -> row.review().published().isPresent()).count();
              lines.add(PaperBlock.Line.of(rows, name, out, rows.size() - out));
            });
    if (!all.isEmpty()) {
      lines.add(PaperBlock.Line.of(all, "Total", published.size(), underWay.size()));
    }
    return Optional.of(
        new PaperBlock(
            PaperBlock.Kind.REVIEWS,
            "We published %s, and %s under way"
                .formatted(
                    published.isEmpty() ? "no reviews" : Plural.count(published.size(), "review"),
                    underWay.isEmpty() ? "none is" : Plural.count(underWay.size(), "is", "are")),
            lines,
            note));
  }

  /** These reviews count as neither published nor under way. */
  private String unpublished() {
    long reports =
        figures.reviews().stream().filter(figures.fullReviews()::awaitsPublication).count();
    return reports == 0
        ? ""
        : Plural.count(reports, "report is", "reports are") + " signed off, but not published.";
  }

  /** Names only a theme about practice, since others describe people. */
  private Optional<String> theme(ThemeIndex index) {
    Map<Theme, List<CountedRow>> found = index.byTheme(figures.period(), figures.reviews());
    found.keySet().removeIf(Theme::describesPeople);
    return ThemeIndex.leading(found)
        .map(name -> "“" + name + "” was the most common practice theme.");
  }

  Optional<PaperBlock> actions() {
    ActionGroups actions = figures.actions();
    if (actions.all().isEmpty()) {
      return Optional.empty();
    }
    Function<CountedRow, String> owner =
        row -> ActionOwnership.name(row.action().orElseThrow(), register);
    Map<String, List<CountedRow>> completed = grouped(actions.completed(), owner);
    List<PaperBlock.Line> lines = new ArrayList<>();
    grouped(actions.all(), owner)
        .forEach(
            (name, all) ->
                lines.add(
                    PaperBlock.Line.of(
                        all, name, completed.getOrDefault(name, List.of()).size(), all.size())));
    return Optional.of(
        new PaperBlock(
            PaperBlock.Kind.COMPLETED,
            "We completed "
                + actions.completed().size()
                + " of "
                + Plural.count(actions.all().size(), "action"),
            lines,
            impact()));
  }

  private String impact() {
    List<CountedRow> checked = figures.rows(Measure.IMPACT_CHECKED);
    long improved =
        checked.stream()
            .flatMap(row -> row.action().flatMap(ActionSummary::effect).stream())
            .filter(effect -> effect.result() == ActionPlanEvent.ImpactChecked.Result.IMPROVED)
            .count();
    return checked.isEmpty()
        ? ""
        : "Practice had improved for %s of the %s we checked."
            .formatted(improved, Plural.count(checked.size(), "action"));
  }

  private static Map<String, List<CountedRow>> grouped(
      List<CountedRow> rows, Function<CountedRow, String> name) {
    return rows.stream().collect(Collectors.groupingBy(name, TreeMap::new, Collectors.toList()));
  }
}

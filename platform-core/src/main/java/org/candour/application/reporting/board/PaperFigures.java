package org.candour.application.reporting.board;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.learning.Theme;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * Drafts the figures of a board paper, leaving out any block that would be empty.
 *
 * @param blind whether outcomes must be hidden, because the reader is auditing a blind sample
 */
record PaperFigures(RequestContext request, Figures figures, boolean blind) {

  Optional<PaperBlock> timeliness() {
    PolicyWords words = new PolicyWords(figures);
    Map<Boolean, List<CountedRow>> late =
        figures.rows(Measure.LATE).stream()
            .collect(
                Collectors.partitioningBy(
                    row -> row.review().limit().orElseThrow().met().isPresent()));
    List<CountedRow> unfinished = late.getOrDefault(false, List.of());
    return words
        .timeliness()
        .map(
            share ->
                new PaperBlock(
                    PaperBlock.Kind.TIMELINESS,
                    share.sentence(),
                    List.of(
                        bar("On time", figures.rows(Measure.ON_TIME)),
                        bar("Done late", late.getOrDefault(true, List.of())),
                        bar(
                            "Overdue, not yet done",
                            CountedRow.matching(unfinished, row -> row.review().isRunning())),
                        bar(
                            "Closed while overdue",
                            CountedRow.matching(unfinished, row -> !row.review().isRunning()))),
                    blind ? "" : outcomes(words.measured())));
  }

  private static PaperBlock.Line bar(String label, List<CountedRow> rows) {
    return PaperBlock.Line.of(rows, label, rows.size());
  }

  private static String outcomes(List<CountedRow> rows) {
    List<String> clauses = new ArrayList<>();
    grouped(rows, row -> row.review().decision().map(ReviewSummary.Decision::label).orElse(""))
        .forEach(
            (label, decided) -> {
              if (!label.isEmpty()) {
                clauses.add(
                    decided.size() + (clauses.isEmpty() ? " led to “" : " to “") + label + "”");
              }
            });
    return clauses.isEmpty() ? "" : "Of these, " + Sentence.and(clauses) + ".";
  }

  Optional<PaperBlock> reviews() {
    if (blind) {
      return Optional.of(
          PaperBlock.text(
              PaperBlock.Kind.REVIEWS,
              "Hidden during your blind audit",
              Measure.HIDDEN_WHILE_BLIND));
    }
    List<CountedRow> published = figures.rows(Measure.REVIEWS_PUBLISHED);
    List<CountedRow> underWay = figures.rows(Measure.REVIEWS_UNDER_WAY);
    List<CountedRow> all = Stream.concat(published.stream(), underWay.stream()).toList();
    String theme = theme();
    if (all.isEmpty() && theme.isEmpty()) {
      return Optional.empty();
    }
    List<PaperBlock.Line> lines = new ArrayList<>();
    grouped(all, row -> PolicyWords.kind(row.review()))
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
            theme));
  }

  /** Names only a theme about practice, since others describe people. */
  private String theme() {
    Map<Theme, List<CountedRow>> themes =
        ThemeIndex.since(request, figures.period().first())
            .byTheme(figures.period(), figures.reviews());
    themes.keySet().removeIf(Theme::describesPeople);
    return ThemeIndex.leading(themes)
        .map(name -> name + " was the most common practice theme.")
        .orElse("");
  }

  /** Several groups can oversee one action, so none of them claims to have completed it. */
  Optional<PaperBlock> actions(Function<CountedRow, String> owner, boolean ofGroup) {
    ActionGroups actions = figures.actions();
    if (actions.all().isEmpty()) {
      return Optional.empty();
    }
    Stream<PaperBlock.Line> agencies =
        grouped(actions.all(), owner).keySet().stream()
            .map(name -> Map.entry(name, actions.filter(row -> owner.apply(row).equals(name))))
            .sorted(Comparator.comparingInt(agency -> -agency.getValue().overdue().size()))
            .map(agency -> line(agency.getKey(), agency.getValue()));
    return Optional.of(
        new PaperBlock(
            PaperBlock.Kind.ACTIONS,
            (ofGroup ? "Agencies" : "We")
                + " completed "
                + actions.completed().size()
                + " of "
                + Plural.count(actions.all().size(), "action")
                + (ofGroup ? " that this group oversees" : ""),
            Stream.concat(agencies, Stream.of(line("All agencies", actions))).toList(),
            impact()));
  }

  private static PaperBlock.Line line(String owner, ActionGroups own) {
    return PaperBlock.Line.of(
        own.all(),
        owner,
        own.overdue().size(),
        own.inProgress().size(),
        own.dropped().size(),
        own.completed().size(),
        own.all().size());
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

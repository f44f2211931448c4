package org.candour.application.reporting.periodreports;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.application.reporting.periodreports.ReportTable.Layout;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.learning.Theme;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.validation.KnownEntry;

/** Builds the tables that can describe people, and so follow the small-number rule. */
record PeopleTables(DraftContext draft, PeriodReportTemplate.Section section) {
  private static final int MAX_THEMES = 10;
  private static final String THEMES = "themes";

  /** On a reader's screen, the headline of themes can name a harm that the paper withholds. */
  static boolean isThemes(ReportTable table) {
    return table.id().endsWith("--" + THEMES);
  }

  /**
   * A review can have several themes, so there is no total. A rare type of harm is not even named.
   */
  ReportTable themes() {
    Map<Theme, List<CountedRow>> themes = new LinkedHashMap<>(draft.themes(draft.figures(section)));
    if (themes.isEmpty()) {
      draft.gap(section, "No findings with themes were recorded in this period.");
    }
    SmallNumbers rule = draft.smallNumbers(themes.values());
    boolean withheld =
        themes
            .entrySet()
            .removeIf(
                theme -> rule.forTheme(theme.getKey()).count(theme.getValue().size()).withheld());
    boolean practiceOnly = withheld && themes.keySet().stream().noneMatch(Theme::describesPeople);
    TableDraft table =
        table(THEMES, practiceOnly ? "Practice themes" : "Most common themes")
            .columns("Theme", "Reviews")
            .note("Number of reviews with each theme. A review can have several.")
            .ifEmpty("There are no themes to show.");

    if (withheld) {
      table.note(
          "A theme that describes people is left out if fewer than "
              + SmallNumbers.THRESHOLD
              + " reviews found it.");
    }
    themes.entrySet().stream()
        .sorted(Comparator.comparingInt(theme -> -theme.getValue().size()))
        .limit(MAX_THEMES)
        .forEach(theme -> table.count(theme.getKey().name(), theme.getValue()));
    table.emphasising(ThemeIndex.leading(themes).isPresent() ? 1 : 0);
    return table.chart(
        ThemeIndex.leading(themes)
            .map(
                name ->
                    "“"
                        + name
                        + "”"
                        + (practiceOnly
                            ? " was the most common practice theme"
                            : " came up most often"))
            .orElse(""),
        Layout.STANDARD);
  }

  /** Counts the answers to a coded question by the day on which they were given. */
  ReportTable answers(String question) {
    for (ReviewType type : draft.request.framework().reviews().values()) {
      Optional<Field> field =
          type.questions().filter(asked -> asked.id().equals(question)).findFirst();
      if (section.covers(type.id()) && field.isPresent()) {
        return answers(type, field.get());
      }
    }
    return table(question, Sentence.ofId(question))
        .ifEmpty("The policy no longer asks this question.")
        .figures("", Layout.STANDARD);
  }

  private ReportTable answers(ReviewType type, Field question) {
    Map<String, List<CountedRow>> groups = byAnswer(question);
    List<CountedRow> all = groups.values().stream().flatMap(List::stream).toList();
    TableDraft table =
        table(question.id(), question.label())
            .columns("Answer", "Reviews")
            .ifEmpty("No answers were recorded.");
    if (all.isEmpty()) {
      return table.figures("", Layout.STANDARD);
    }
    SmallNumbers rule = draft.smallNumbers(groups.values()).forAnswers(type, question);
    List<Count> counts =
        rule.breakdown(groups.values().stream().map(group -> (long) group.size()).toList());
    Count total = rule.count(all.size());
    if (total.withheld() || counts.stream().allMatch(Count::withheld)) {
      // Even the labels would describe the cases.
      return table
          .line(all, "All", total.text())
          .figures(
              "We give no figures for “"
                  + question.label()
                  + "”, because so few could identify a person",
              Layout.SENTENCE);
    }
    Iterator<Count> next = counts.iterator();
    groups.forEach((label, rows) -> table.line(rows, label, next.next().text()));
    return table.note("Total: " + total.text() + ".").chart("", Layout.STANDARD);
  }

  private Map<String, List<CountedRow>> byAnswer(Field question) {
    Map<String, List<CountedRow>> groups = new LinkedHashMap<>();
    question.options().forEach(option -> groups.put(option.label(), new ArrayList<>()));
    for (ReviewSummary review : draft.figures(section).records()) {
      if (review.isWaiting() || review.ended().filter(draft.period.first()::isAfter).isPresent()) {
        continue;
      }
      if (review.imported()) {
        draft.gap(
            section,
            "Imported reviews have no coded answers, so they are not in the tables of answers.");
        continue;
      }
      latestAnswer(review, question.id())
          .filter(known -> draft.period.contains(known.happened().day()))
          .ifPresent(
              known -> {
                Value answer = Objects.requireNonNull(known.event().answers().get(question.id()));
                groups
                    .computeIfAbsent(question.displayText(answer), label -> new ArrayList<>())
                    .add(new CountedRow(review, known.happened().day()));
              });
    }
    return groups;
  }

  private Optional<KnownEntry> latestAnswer(ReviewSummary review, String question) {
    return new MatterAnswers(draft.load(review).journal().entries(), Instant.MAX)
        .entries().stream()
            .filter(known -> known.event().answers().containsKey(question))
            .filter(
                known ->
                    ReviewStepKey.from(known.event())
                        .map(key -> key.review().equals(review.review()))
                        .orElse(true))
            .reduce((earlier, later) -> later);
  }

  private TableDraft table(String name, String title) {
    return new TableDraft(draft, section, name, title);
  }
}

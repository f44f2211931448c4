package org.candour.application.reporting.comparison;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.ReportStyle;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.scrutiny.ReviewFigures.Concern;

/**
 * The figures of several partnerships for one period.
 *
 * @param concept the type of review, in the vocabulary that partnerships share, or {@link
 *     #ALL_TYPES}
 * @param concepts the types that could be compared
 */
public record Comparison(
    String concept,
    List<String> concepts,
    Years years,
    LocalDate day,
    List<PartnershipFigures> partnerships) {

  public static final String ALL_TYPES = "all";

  /** What pages and downloads show. Only the API counts concerns, which exceptions replace. */
  public static final List<Measure> MEASURES =
      Stream.of(Measure.values())
          .filter(
              measure -> Stream.of(Concern.values()).map(Measure::of).noneMatch(measure::equals))
          .toList();

  /**
   * What the reader asked for, as typed: see {@link Years#parse}. An empty type is the one for
   * which most policies classify outcomes.
   */
  public record Choice(String year, String years, String type) {
    /** Chooses the latest three years. */
    public static Choice of(String type) {
      return new Choice("", "", type);
    }
  }

  public static String typeLabel(String concept) {
    return concept.equals(ALL_TYPES) ? "All types of review" : Sentence.capitalise(concept);
  }

  /** Returns the charts of outcomes, time to decide, full reviews and actions, in that order. */
  public List<Chart> charts() {
    ComparisonCharts charts = new ComparisonCharts(this);
    return List.of(charts.outcomes(), charts.decisions(), charts.reports(), charts.actions());
  }

  /**
   * Returns the outcome that the first chart's headline is about, or else the outcome that was
   * chosen most often. It is empty if no decision is shown.
   */
  public Optional<String> leadingOutcome() {
    List<PartnershipFigures> shown = compared().stream().filter(each -> !each.blind()).toList();
    Map<String, Long> chosen = new TreeMap<>();
    shown.forEach(
        each -> each.outcomes().forEach((outcome, n) -> chosen.merge(outcome, n, Long::sum)));
    return OutcomeContrast.greatest(shown)
        .map(OutcomeContrast::outcome)
        .or(() -> chosen.keySet().stream().max(Comparator.comparing(chosen::get)));
  }

  /** Returns the table of each kind of exception, as a share of each partnership's reviews. */
  public Chart exceptions() {
    return new ExceptionShares(this).chart();
  }

  /** Says why a partnership's figures are missing, or are not those of its own reports. */
  public List<String> notes() {
    return Stream.of(
            note(PartnershipFigures::blind, Measure.HIDDEN_WHILE_BLIND + " This applies to "),
            note(
                each -> !each.takesPartIn(concept), "This type of review is not in the policy of "),
            note(
                each ->
                    !Figures.yearOf(each.caller().framework(), years.last().first())
                        .equals(years.last()),
                "The reporting year begins in a different month in "),
            ledElsewhere())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> ledElsewhere() {
    return partnerships.stream()
        .flatMap(
            each ->
                each.figures().ledElsewhere().stream()
                    .map(work -> "The referrals of " + each.name() + " leave out " + work + "."))
        .reduce((first, next) -> first + " " + next);
  }

  private Optional<String> note(Predicate<PartnershipFigures> applies, String start) {
    List<String> names =
        partnerships.stream().filter(applies).map(PartnershipFigures::name).toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(start + Sentence.and(names) + ".");
  }

  /** Leaves out the partnerships that do not carry out this type of review. */
  public List<PartnershipFigures> compared() {
    return partnerships.stream().filter(each -> each.takesPartIn(concept)).toList();
  }

  /** Dates a figure that describes the period's last day, or today if that is earlier. */
  String atEnd() {
    return " on " + LondonTime.format(Collections.min(List.of(day, years.period().last())));
  }

  int total(Measure measure) {
    return partnerships.stream().mapToInt(each -> each.count(measure)).sum();
  }

  public SpreadsheetDownload toSpreadsheet(Measure listed) {
    return new SpreadsheetDownload(
            "figures-" + years.period().first() + "-to-" + years.period().last(),
            new ComparisonWorkbook(this, listed))
        .describedAs(
            partnerships.size() == 1
                ? partnerships.get(0).name()
                : Plural.count(partnerships.size(), "partnership"),
            List.of(typeLabel(concept), listed.label()));
  }

  public GeneratedPaper toPaper() {
    List<Chart> charts = charts();
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Lead(
            "This paper compares the decisions, timeliness and actions of "
                + Sentence.and(compared().stream().map(PartnershipFigures::name).toList())
                + "."));
    passages.add(keyFigures());
    passages.add(
        new Passage.Panel(
            "In brief",
            "",
            List.of(
                new Passage.Points(
                    charts.stream().map(chart -> chart.headline() + ".").toList()))));
    passages.add(
        new Passage.Note(
            "The figures come from the records held on "
                + LondonTime.format(day)
                + " and include imported history."));
    notes().forEach(note -> passages.add(new Passage.Note(note)));
    // Medians and limits are only in the tables of times, so those are printed instead of pictures.
    ComparisonCharts all = new ComparisonCharts(this);
    for (Chart chart :
        List.of(
            all.outcomes(),
            all.decisions().withoutPlot(),
            all.reports().withoutPlot(),
            all.actions(),
            exceptions())) {
      if (!chart.rows().isEmpty()) {
        passages.add(new Passage.Chapter(chart.topic().replace(", " + years.label(), ""), true));
        passages.addAll(chart.toPassages());
      }
    }
    passages.add(new Passage.Heading(Measure.HOW_COUNTED));
    passages.add(new Passage.Note(definitions(charts)));
    String title = "Comparison of partnerships";
    String dated = title + ", " + years.label();
    return new GeneratedPaper(
            title,
            "OFFICIAL",
            passages,
            dated + ", " + typeLabel(concept),
            Optional.empty(),
            List.of())
        .styled(
            new ReportStyle(typeLabel(concept) + ", " + years.label(), dated, Optional.empty()));
  }

  /** Defines the measures that these charts show. */
  public String definitions(List<Chart> charts) {
    return Stream.concat(
            MEASURES.stream()
                .filter(
                    measure ->
                        charts.stream()
                            .anyMatch(chart -> chart.columns().contains(measure.label())))
                .map(Measure::explanation),
            Stream.of(
                "Medians are of the calendar days from the referral.",
                new ComparisonCharts(this).timelinessCaveats()))
        .collect(Collectors.joining(" "))
        .strip();
  }

  private Passage keyFigures() {
    return new Passage.KeyFigures(
        List.of(
            keyFigure(Measure.REFERRALS, "referral", "received"),
            keyFigure(Measure.DECISIONS, "decision", "made"),
            keyFigure(Measure.ACTIONS_OVERDUE, "action", "overdue" + atEnd())));
  }

  private Passage.KeyFigures.Figure keyFigure(Measure measure, String noun, String state) {
    int total = total(measure);
    return new Passage.KeyFigures.Figure(
        Integer.toString(total), Plural.choose(total, noun, noun + "s") + " " + state);
  }
}

package org.candour.application.reporting.comparison;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.document.chart.Chart;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Passage;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/**
 * The figures of several partnerships for one type of review.
 *
 * @param concept the type, in the vocabulary that partnerships share
 * @param concepts the types that could be compared
 */
public record Comparison(
    String concept,
    List<String> concepts,
    Years years,
    LocalDate day,
    List<PartnershipFigures> partnerships) {

  /** Returns the charts of outcomes, time to decide, time to publish and actions, in that order. */
  public List<Chart> charts() {
    return charts(this);
  }

  /** Returns the charts, with headlines about the same partnerships as those on screen. */
  List<Chart> charts(Comparison onScreen) {
    ComparisonCharts charts = new ComparisonCharts(this, onScreen.partnerships());
    return List.of(charts.outcomes(), charts.decisions(), charts.reports(), charts.actions());
  }

  /** Says what the totals leave out or withhold. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    addNote(
        notes,
        PartnershipFigures::leavesOut,
        "Cases closed to the scrutineer by a conflict of interest or a blind audit are not counted in ");
    addNote(
        notes,
        figures -> !figures.undecided().equals(Count.exact(0)) && figures.exact(),
        "The table of outcomes shows how many reviews are awaiting a decision in ");
    if (partnerships.stream().anyMatch(figures -> !figures.exact())) {
      notes.add(SmallNumbers.NOTE);
      addNote(
          notes,
          figures -> !figures.exact() && !years.equals(Years.standard(day)),
          "You cannot open every review, and comparing periods could reveal one. Choose "
              + Years.standard(day).label()
              + " to see figures for ");
    }
    return notes;
  }

  private void addNote(List<String> notes, Predicate<PartnershipFigures> applies, String start) {
    List<String> names =
        partnerships.stream().filter(applies).map(PartnershipFigures::name).toList();
    if (!names.isEmpty()) {
      notes.add(start + Sentence.and(names) + ".");
    }
  }

  GeneratedPaper toPaper(Comparison onScreen) {
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Words(
            "This paper compares each partnership’s "
                + concept
                + " referrals from "
                + years.label()
                + ", including imported history, as at "
                + LondonTime.format(day)
                + ". Each partnership is measured against its own time limit."));
    notes().forEach(note -> passages.add(new Passage.Words(note)));
    for (Chart chart : charts(onScreen)) {
      passages.add(new Passage.Heading(chart.topic()));
      passages.addAll(chart.toPassages());
    }
    return new GeneratedPaper("Comparison of partnerships, " + years.label(), "OFFICIAL", passages);
  }
}

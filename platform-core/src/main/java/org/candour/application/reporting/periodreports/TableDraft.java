package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.domain.pathway.PeriodReportTemplate;

/** Collects the lines of one table in a section. */
final class TableDraft {
  private final DraftContext draft;
  private final PeriodReportTemplate.Section section;
  private final String name;
  private final String title;
  private final List<ReportTable.Line> lines = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private List<String> columns = List.of();
  private String ifEmpty = "";
  private int emphasised;

  /** Starts a table whose id is made from the section's id and this name. */
  TableDraft(DraftContext draft, PeriodReportTemplate.Section section, String name, String title) {
    this.draft = draft;
    this.section = section;
    this.name = name;
    this.title = title;
  }

  TableDraft columns(String... headings) {
    columns = List.of(headings);
    return this;
  }

  TableDraft line(List<CountedRow> sources, String... cells) {
    lines.add(draft.line(sources, cells));
    return this;
  }

  TableDraft count(String label, List<CountedRow> rows) {
    return line(rows, label, String.valueOf(rows.size()));
  }

  TableDraft note(String sentence) {
    notes.add(sentence);
    return this;
  }

  /** Sets what the report's authors are told if it has no lines. It is not printed. */
  TableDraft ifEmpty(String sentence) {
    ifEmpty = sentence;
    return this;
  }

  TableDraft emphasising(int firstLines) {
    emphasised = firstLines;
    return this;
  }

  int size() {
    return lines.size();
  }

  ReportTable figures(String headline, ReportTable.Layout layout) {
    return build(ReportTable.Kind.FIGURES, headline, layout);
  }

  ReportTable chart(String headline, ReportTable.Layout layout) {
    return build(ReportTable.Kind.CHART, headline, layout);
  }

  ReportTable list(String headline, ReportTable.Layout layout) {
    return build(ReportTable.Kind.LIST, headline, layout);
  }

  private ReportTable build(ReportTable.Kind kind, String headline, ReportTable.Layout layout) {
    boolean empty = lines.isEmpty() && !ifEmpty.isEmpty();

    return new ReportTable(
        section.id() + "--" + name.replace(' ', '-'),
        section.id(),
        kind,
        title,
        columns,
        lines,
        empty ? ifEmpty : String.join(" ", notes),
        empty ? "" : headline,
        layout,
        emphasised);
  }
}

package org.candour.web.reporting.board;

import java.time.LocalDate;
import org.candour.document.write.pdf.Passage.StatusTable;
import org.candour.web.cases.CaseDates;

/** Gives a board paper's tables the form of date that every other page has. */
public final class StatusTables {
  private StatusTables() {}

  public static StatusTable withBriefDates(StatusTable table, LocalDate today) {
    return new StatusTable(
        table.heads(),
        table.groups().stream()
            .map(
                group ->
                    new StatusTable.Group(
                        group.heading(),
                        group.rows().stream().map(row -> withBriefDates(row, today)).toList()))
            .toList());
  }

  private static StatusTable.Row withBriefDates(StatusTable.Row row, LocalDate today) {
    return new StatusTable.Row(
        row.what(),
        row.detail(),
        CaseDates.briefIn(row.date(), today),
        CaseDates.briefIn(row.dateNote(), today),
        row.urgent());
  }
}

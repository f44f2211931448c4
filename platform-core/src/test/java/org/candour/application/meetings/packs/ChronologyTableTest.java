package org.candour.application.meetings.packs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.document.write.pdf.Passage;
import org.candour.engine.protections.RestrictedWords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A merged chronology of several agencies")
class ChronologyTableTest {
  private static ChronologyTable.Line line(String day, String agency) {
    return new ChronologyTable.Line(
        Optional.of(day).filter(text -> !text.isEmpty()).map(LocalDate::parse),
        agency,
        List.of(agency));
  }

  private static List<String> flags(ChronologyTable.Line... lines) {
    Passage.Table table =
        new ChronologyTable(List.of("Agency"), List.of(lines))
            .table("By day", RestrictedWords.NONE);
    assertEquals(List.of("Agency", "Points to check"), table.heads());
    return table.rows().stream().map(row -> row.get(1)).toList();
  }

  @Test
  void makes_no_finding_of_a_long_time_without_entries() {
    assertEquals(
        List.of("", "", ""),
        flags(
            line("2026-01-01", "Police"),
            line("2026-01-30", "Police"),
            line("2026-03-01", "Police")));
  }

  @Test
  void flags_days_with_entries_from_several_agencies() {
    assertEquals(
        List.of("Compare with School on the same day.", "Compare with Police on the same day.", ""),
        flags(line("2026-01-01", "Police"), line("2026-01-01", "School"), line("", "School")));
  }
}

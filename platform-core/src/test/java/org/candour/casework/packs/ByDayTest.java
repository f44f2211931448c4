package org.candour.casework.packs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.printing.Passage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A merged chronology of several agencies")
class ByDayTest {
  private static ByDay.Line line(String day, String agency) {
    return new ByDay.Line(
        Optional.of(day).filter(its -> !its.isEmpty()).map(LocalDate::parse),
        agency,
        List.of(agency));
  }

  private static List<String> marks(ByDay.Line... lines) {
    Passage.Table table =
        (Passage.Table) new ByDay(List.of("Agency"), List.of(lines)).table("By day");
    assertEquals(List.of("Agency", "To look at"), table.heads());
    return table.rows().stream().map(row -> row.get(1)).toList();
  }

  @Test
  void marks_a_long_time_of_which_nobody_tells_anything() {
    assertEquals(
        List.of("", "", "Gap: nobody tells anything of the 29 days before."),
        marks(
            line("2026-01-01", "Police"),
            line("2026-01-30", "Police"), // a gap of 28 days
            line("2026-03-01", "Police")));
  }

  @Test
  void marks_days_of_which_more_than_one_agency_tells() {
    assertEquals(
        List.of(
            "Compare with School, of the same day.", "Compare with Police, of the same day.", ""),
        marks(line("2026-01-01", "Police"), line("2026-01-01", "School"), line("", "School")));
  }
}

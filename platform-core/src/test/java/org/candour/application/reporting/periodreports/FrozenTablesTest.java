package org.candour.application.reporting.periodreports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReportEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrozenTablesTest {
  @Test
  void a_table_frozen_without_a_headline_is_printed_under_its_title() {
    assertThat(TablePassages.of(frozen("6", "withheld")))
        .startsWith(new Passage.Heading("Referrals"))
        .hasAtLeastOneElementOfType(Passage.Table.class);
  }

  @Test
  void a_number_that_used_to_be_withheld_is_not_a_change_in_the_records() {
    assertThat(FrozenTables.differences(frozen("6", "withheld"), frozen("7", "2")))
        .containsExactly("Referrals: “Received” was 6 and is now 7.");
  }

  @Test
  void a_list_that_is_now_a_count_is_not_a_change_in_the_records() {
    List<ReportTable> sent =
        List.of(
            frozen("Action | Owner | Due\nTrain | Police | May").get(0),
            ClosingNote.table(List.of()));

    assertThat(FrozenTables.differences(sent, frozen("7", "2"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          “Rapid reviews audited”|is overdue.; The task “Audit rapid reviews”|is overdue.; The task “Audit cases”|is overdue.
          A review|has been challenged or sent back.; A review|has been sent back.; A review|is overdue.
          Rapid reviews audited|May; Audit rapid reviews|May; Audit rapid reviews|June
          “Hold a meeting and record its attendance (missed twice)”|is overdue.|Owner: Review Group.; A meeting of the Review Group|is overdue.|It has been missed twice.; A meeting of the Review Group|is overdue.|It has been missed 3 times.
          Recommendation: Visit.¶Recommendation: Ring.; What we recommended.¶Visit.¶Ring.; What we recommended.¶Visit.
          1 of 1 “Rapid Review (adult)” referral was considered on time; The only adult Rapid Review referral was considered on time; The only adult Rapid Review referral was not considered on time
          0 of 1 rapid review reached the national Panel; The only rapid review did not reach the national Panel; The only rapid review reached the national Panel
          """)
  void new_wording_is_not_a_change_in_the_records(String sent, String same, String changed) {
    assertThat(FrozenTables.differences(list(sent), list(same))).isEmpty();
    assertThat(FrozenTables.differences(list(sent), list(changed))).hasSize(1);
  }

  @Test
  void recommendations_have_their_own_label_unless_they_were_frozen_as_findings() {
    assertThat(panel("What we recommended.¶Visit¶Ring."))
        .contains("What we recommended. Visit. Ring.")
        .doesNotContain("What we found");
    assertThat(panel("Recommendation: Visit.")).contains("What we found. Recommendation: Visit.");
  }

  private static String panel(String findings) {
    return TablePassages.of(list("Adult A|May 2026|" + findings + "||")).stream()
        .flatMap(PlainPassages::texts)
        .toList()
        .toString();
  }

  private static List<ReportTable> list(String line) {
    List<String> cells =
        Stream.of(line.split("\\|", -1)).map(cell -> cell.replace('¶', '\n')).toList();
    return List.of(
        new ReportTable(
            "list",
            "reviews",
            ReportTable.Kind.LIST,
            "Reviews",
            List.of("Review"),
            List.of(new ReportTable.Line(cells, List.of())),
            "",
            "Reviews",
            ReportTable.Layout.PANELS,
            0),
        ClosingNote.table(List.of()));
  }

  @Test
  void progress_that_is_no_longer_given_for_a_later_review_is_not_a_change_in_the_records() {
    List<ReportTable> sent = withProgress("By 31 March 2026, we had completed 0 of 4 actions");

    assertThat(FrozenTables.differences(sent, withProgress(""))).isEmpty();
    assertThat(
            FrozenTables.differences(
                sent, withProgress("By 31 March 2026, we had completed 0 of 5 actions")))
        .hasSize(1);
  }

  @Test
  void reviews_that_were_frozen_under_one_heading_stay_under_it() {
    List<ReportTable> sent = withProgress("").subList(0, 1);

    assertThat(TablePassages.of(sent))
        .filteredOn(Passage.Heading.class::isInstance)
        .containsExactly(new Passage.Heading(sent.get(0).headline()));
  }

  private static List<ReportTable> withProgress(String progress) {
    return List.of(
        new ReportTable(
            "reviews--published-reviews",
            "reviews",
            ReportTable.Kind.LIST,
            "Reviews published",
            List.of("Review", "Published", "Findings", "Progress", "Actions completed"),
            List.of(
                new ReportTable.Line(
                    List.of("Maple", "April 2026", "Found.", progress, ""), List.of())),
            "",
            "We published 1 review. We also describe 1 review published since 31 March 2026",
            ReportTable.Layout.PANELS,
            0),
        ClosingNote.table(List.of()));
  }

  private static List<ReportTable> frozen(String received, String closed) {
    return frozen("Stage | Reviews\nReceived | " + received + "\nClosed | " + closed);
  }

  private static List<ReportTable> frozen(String content) {
    Map<String, Value> table =
        Map.of(
            "table",
            new Value.Text("incidents--referrals"),
            "section",
            new Value.Text("incidents"),
            "kind",
            new Value.Text("FIGURES"),
            "title",
            new Value.Text("Referrals"),
            "content",
            new Value.Text(content),
            "note",
            new Value.Text(""));
    return FrozenTables.read(
        Map.of(ReportEvent.ReportFiguresFrozen.TABLES, new Value.Rows(List.of(table))));
  }
}

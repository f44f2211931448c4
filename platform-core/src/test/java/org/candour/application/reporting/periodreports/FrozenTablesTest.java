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
          Your policy sets no quorum|May; The partnership’s policy sets no quorum|May; The partnership’s policy sets no quorum|June
          Request agency returns|May; Outstanding at the decision: Request agency returns|May; Outstanding at the decision: Send the pack|May
          Decide|May; The rule says: “Wait.” It was set aside for the task “Decide”.|May; The rule says: “Wait.” It was set aside for the task “Publish”.|May
          Decide|May; The rules say: “Wait.” “Ask.” They were set aside for the task “Decide”.|May; The rule says: “Wait.” It was set aside for the task “Decide”.|June
          Endorse|Due 1 May.; Endorse|This is for the Independent Chair to decide. Due 1 May.; Endorse|This is for the Independent Chair to decide. Due 2 May.
          Endorse|Review 1. For the board.; Endorse|Review 1. This is for the Independent Chair to decide.; Endorse|Review 2. This is for the Independent Chair to decide.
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

  /** Each line gives what release 1.3.0 froze, the same in today's words, and a real change. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          Police|has 2 overdue actions.|# 2 actions owned by Police|are overdue.|# 3 actions owned by Police|are overdue.|
          Other organisations|has 1 overdue action.|# 1 action owned by other organisations|is overdue.|# 1 action owned by Police|is overdue.|
          Police|has 1 action postponed,|to May.# 1 action owned by Police|is postponed,|to May.# 1 action owned by Police|is postponed,|to June.
          Police|has 2 actions closed|without.# 2 actions owned by Police|were closed|without.# 2 actions owned by Police|are overdue.|without.
          It has waited 3 months for the Panel to agree the terms.# The case has no record of this earlier work: Agree the terms (Panel).# The case has no record of this earlier work: Appoint a reviewer (Panel).
          To do: Terms of reference (Panel).# The case has no record of this earlier work: Terms of reference (Panel).# The case has no record of this earlier work: Terms of reference (Chair).
          has waited 3 months|for the Panel to agree the terms.# has waited 4 months.|The case has no record of this earlier work: Agree the terms (Panel).# has waited 4 months|for the Panel to agree the terms.
          It has also waited 3 months for Jo to ring. Also to do: Terms (Panel). It has also waited 4 months for Mo to write.# It has also waited 3 months for Jo to ring; and 4 months for Mo to write. Also to do: Terms (Panel).# It has also waited 3 months for Jo to ring. Also to do: Terms (Panel).
          is overdue.|It has also been challenged or sent back.# is overdue.|The Panel has yet to answer the challenge (asked on 1 May 2026).# is overdue.|
          has been challenged or sent back.|To do: Answer the challenge (Chair).# has been challenged.|The Chair has yet to answer the challenge (asked on 1 May 2026).# has been challenged.|
          Answer the challenge|Chair|1 May 2026|Answered 2 May 2026# Answer: recorded in the case|Chair|1 May 2026|Answered 2 May 2026# Answer: recorded in the case|Chair|1 May 2026|Answered 3 May 2026
          Answer the challenge|Chair|1 May 2026|# Answer: recorded in the case|Chair|1 May 2026|Answered 1 May 2026# Answer the challenge|Chair|1 May 2026|Awaiting a response
          """)
  void a_board_papers_new_sentences_are_not_a_change_in_the_records(
      String sent, String same, String changed) {
    assertThat(FrozenTables.differences(list(sent), list(same))).isEmpty();
    assertThat(FrozenTables.differences(list(sent), list(changed))).hasSize(1);
    assertThat(FrozenTables.differences(list(same), list(same))).isEmpty();
    assertThat(FrozenTables.differences(list(same), list(changed))).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          1 review has been challenged or sent back# 1 review has been sent back# 2 reviews have been sent back
          9 of 68 agency returns were late or never sent# Of 68 agency returns that came in or fell due, 9 were late or never sent# Of 69 agency returns that came in or fell due, 9 were late or never sent
          """)
  void a_board_papers_new_headlines_are_not_a_change_in_the_records(
      String sent, String same, String changed) {
    assertThat(FrozenTables.differences(list("A", sent), list("A", same))).isEmpty();
    assertThat(FrozenTables.differences(list("A", sent), list("A", changed))).hasSize(1);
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
    return list(line, "Reviews");
  }

  private static List<ReportTable> list(String line, String headline) {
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
            headline,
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

  @Test
  void naming_another_decider_in_a_heading_is_not_a_change_in_the_records() {
    for (String heading : List.of("This paper asks %s to", "For %s to decide")) {
      assertThat(
              FrozenTables.differences(
                  list("Endorse", heading.formatted("the board")),
                  list("Endorse", heading.formatted("the board or the Independent Chair"))))
          .isEmpty();
    }
  }
}

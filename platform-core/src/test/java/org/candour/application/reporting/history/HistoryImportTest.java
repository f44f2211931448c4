package org.candour.application.reporting.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reporting.history.HistoryContents.ACTIONS;
import static org.candour.application.reporting.history.HistoryContents.FINDINGS;
import static org.candour.application.reporting.history.HistoryContents.REVIEWS;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.FillPatternType;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFCellStyle;
import org.apache.poi.xssf.usermodel.XSSFColor;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportChoices.ColumnText;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportPreview.RowMessage;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastItem.Kind;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.people.InitialAppointmentService;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ActionSummary.Status;
import org.candour.engine.summary.ReviewSummary;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Importing history")
@SuppressWarnings("NullAway.Init")
class HistoryImportTest {
  private static final String GREEN = "green fill (#00B050)";
  private static final String TRACKER =
      """
      Ref,Pseudonym,Referred,Decision date,Published,Themes
      RR 01/24,Child A,15/1/2024,5/2/2024,3/9/2024,"Neglect, information sharing; Housing"
      RR 02/24,Child B,March 2024,20/3/2024,TBC,
      """;

  private PanelFixture panel;

  @BeforeEach
  void importTracker(TestStore db) throws UnreadableTableException {
    panel = PanelFixture.appointed(db);
    new InitialAppointmentService(db.store(), TestStore.newCache(), panel::now)
        .backfillJournal(db.here());
    save(REVIEWS, csv(TRACKER), Map.of(new ColumnText("type", ""), "rapid"));
  }

  private static TableFile csv(String text) throws UnreadableTableException {
    return ImportSource.read(new PartnershipId("here"), text.getBytes(StandardCharsets.UTF_8));
  }

  private HistoryService history() {
    return panel.casework().history();
  }

  private ImportResult save(
      HistoryContents contents, TableFile file, Map<ColumnText, String> values, String... options) {
    return done(
        history()
            .importer(panel.user("manager"), contents)
            .orElseThrow()
            .confirm(file, new ImportChoices(Map.of(), values, Set.of(options))));
  }

  private int rowsIn(String table) {
    String query = "select count(*) from " + table + " where partnership = ?";
    return panel
        .db()
        .withSql(sql -> sql.query(query, row -> row.getInt(1), List.of(panel.db().here().value())))
        .get(0);
  }

  private List<PastReviewView> all() {
    return history().list(panel.user("manager"), false, 1).orElseThrow().rows();
  }

  private PastReviewView view(String reference) {
    return all().stream()
        .filter(view -> view.review().reference().equals(reference))
        .findFirst()
        .orElseThrow();
  }

  private List<PastItem> items(String reference, Kind kind) {
    return view(reference).review().items(kind);
  }

  private ReviewSummaries summaries(String person) {
    return new QueryRunner(panel.db().store(), TestStore.newCache(), panel::now)
        .read(panel.user(person), request -> new ReviewSummaryQuery(request).read())
        .orElseThrow();
  }

  @Test
  void saves_nothing_if_the_history_changed_after_it_was_read() throws Exception {
    TableFile file = csv("Ref,Type,Referred\nRR 03/24,rapid,1/4/2024\n");
    TableImport late = history().importer(panel.user("manager"), REVIEWS).orElseThrow();
    assertThat(save(REVIEWS, file, Map.of()).saved()).isTrue();

    assertThat(late.confirm(file, new ImportChoices(Map.of(), Map.of(), Set.of())))
        .isInstanceOf(Outcome.Refused.class)
        .asString()
        .contains("The history changed");
    assertThat(rowsIn("past_review")).isEqualTo(3);
  }

  @Test
  void keeps_the_words_that_are_no_date_or_theme_and_adds_nothing_twice() throws Exception {
    PastReview first = view("RR 01/24").review();
    assertThat(first.themes()).containsExactly("neglect", "information-sharing");
    assertThat(first.notes()).isEqualTo("Themes: Housing");
    assertThat(first.source()).endsWith("row 2");
    PastReviewView second = view("RR 02/24");
    assertThat(second.review().dates().published()).isEmpty();
    assertThat(second.review().notes())
        .contains("Date referred: March 2024", "Date published: TBC");
    assertThat(second.summary().limit()).as("the day of the referral is not known").isEmpty();

    ImportResult again = save(REVIEWS, csv(TRACKER), Map.of());

    assertThat(again.saved()).isFalse();
    assertThat(again.preview().leftOut())
        .extracting(RowMessage::message)
        .containsExactly("The headings.", "Already imported.", "Already imported.");
  }

  @Test
  void corrects_a_review_by_its_reference_and_leaves_other_columns_alone() throws Exception {
    save(REVIEWS, csv("Ref,Referred,Published\nrr1-24,15/1/2024,4/10/2024"), Map.of());

    assertThat(all()).hasSize(2);
    assertThat(view("rr1-24").review().dates().published()).contains(LocalDate.of(2024, 10, 4));
    assertThat(view("rr1-24").review().title()).isEqualTo("Child A");
  }

  @Test
  void leaves_out_each_bad_row_with_its_reason() throws Exception {
    ImportResult result =
        save(
            REVIEWS,
            csv(
                """
                Ref,Referred,Decision date
                A,2019,
                B,14/1/2031,
                C,14/2/2024,13/1/2024
                ,14/2/2024,
                D,14/2/2024,
                d,15/2/2024,
                E,,1/1/2024
                """),
            Map.of(new ColumnText("type", ""), "rapid"));

    assertThat(result.preview().taken()).hasSize(2);
    assertThat(view("C").review().dates().decided()).isEmpty();
    assertThat(result.preview().guesses().toString()).contains("is before the referral");
    assertThat(result.preview().leftOut().toString())
        .contains(
            "is not a day or a month",
            "is in the future",
            "no reference",
            "the same as in",
            "no date of referral");
  }

  /**
   * Has a tab for each review. A recommendation is merged down, and only a fill gives the status.
   */
  private static TableFile greenOnTwoSheets() throws IOException, UnreadableTableException {
    try (XSSFWorkbook book = new XSSFWorkbook()) {
      XSSFCellStyle green = book.createCellStyle();
      green.setFillForegroundColor(new XSSFColor(new byte[] {0, (byte) 0xB0, 0x50}));
      green.setFillPattern(FillPatternType.SOLID_FOREGROUND);
      List<List<String>> rows =
          List.of(
              List.of("Recommendation", "Action", "Lead", "Target date", "RAG"),
              List.of("Tell each other sooner.", "Brief the duty team.", "police", "1/12/2024", ""),
              List.of("", "Audit the calls.", "All agencies", "Ongoing", ""));
      for (String name : List.of("RR 01-24", "RR 02-24")) {
        XSSFSheet sheet = book.createSheet(name);
        for (int number = 0; number < rows.size(); number++) {
          XSSFRow row = sheet.createRow(number);
          for (int column = 0; column < 5; column++) {
            XSSFCell cell = row.createCell(column);
            cell.setCellValue(rows.get(number).get(column));
            cell.setCellStyle(number > 0 && column == 4 ? green : null);
          }
        }
        sheet.addMergedRegion(new CellRangeAddress(1, 2, 0, 0));
      }
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      book.write(file);
      return ImportSource.read(new PartnershipId("here"), file.toByteArray());
    }
  }

  @Test
  void asks_what_green_means_on_each_sheet_and_remembers_both_answers() throws Exception {
    TableFile file = greenOnTwoSheets();
    ImportResult unanswered = save(ACTIONS, file, Map.of());
    assertThat(unanswered.saved()).isFalse();
    assertThat(unanswered.preview().values())
        .contains(
            new ImportPreview.ValueMatch("status", GREEN, 2, "", 1, false),
            new ImportPreview.ValueMatch("status", GREEN, 2, "", 2, false));

    save(
        ACTIONS,
        file,
        Map.of(
            new ColumnText("status", GREEN, 1),
            "reported-done",
            new ColumnText("status", GREEN, 2),
            "in-progress"));

    assertThat(items("RR 01/24", Kind.ACTION))
        .extracting(item -> item.progress().status())
        .containsExactly(Status.REPORTED_DONE, Status.REPORTED_DONE);
    assertThat(items("RR 02/24", Kind.ACTION))
        .extracting(item -> item.progress().status())
        .containsExactly(Status.IN_PROGRESS, Status.IN_PROGRESS);
    PastItem audit = items("RR 01/24", Kind.ACTION).get(1);
    assertThat(items("RR 01/24", Kind.RECOMMENDATION))
        .extracting(PastItem::id)
        .containsExactly(audit.parent());
    assertThat(audit.progress().due()).isEmpty();
    assertThat(audit.notes()).contains("Agency: All agencies", "Due date: Ongoing");
    assertThat(save(ACTIONS, file, Map.of()).preview().leftOut())
        .extracting(RowMessage::message)
        .containsOnly("The headings.", "Already imported.");
  }

  @Test
  void asks_again_what_green_means_in_another_file_without_sheet_names() throws Exception {
    String plan = "Review,Action,RAG\nRR 01/24,Brief staff.,Green";
    assertThat(
            save(ACTIONS, csv(plan), Map.of(new ColumnText("status", "Green"), "reported-done"))
                .saved())
        .isTrue();

    assertThat(save(ACTIONS, csv(plan.replace("01/24", "02/24")), Map.of()).saved()).isFalse();
  }

  @Test
  void remembers_what_a_status_in_words_means_in_a_file_without_sheet_names() throws Exception {
    String plan = "Review,Action,RAG\nRR 01/24,Brief staff.,Red - stuck";
    save(ACTIONS, csv(plan), Map.of(new ColumnText("status", "Red - stuck"), "in-progress"));

    assertThat(save(ACTIONS, csv(plan.replace("01/24", "02/24")), Map.of()).saved()).isTrue();
  }

  @Test
  void reads_a_word_table_with_a_theme_heading_and_an_action_on_each_line() throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (XWPFDocument document = new XWPFDocument()) {
      XWPFTable table = document.createTable(3, 3);
      List<String> texts =
          List.of(
              "Recommendation",
              "Actions",
              "Expected completion",
              "Theme 1: Neglect",
              "",
              "",
              "Use the neglect tool.",
              "a) Train staff.",
              "30/6/2024");
      for (int i = 0; i < texts.size(); i++) {
        table.getRow(i / 3).getCell(i % 3).setText(texts.get(i));
      }
      table.getRow(2).getCell(1).addParagraph().createRun().setText("b) Audit its use.");
      table
          .getRow(2)
          .getCell(2)
          .addParagraph()
          .createRun()
          .setText("Half of the staff are trained.");
      table.getRow(2).getCell(1).setColor("00B050");
      document.write(file);
    }

    save(
        ACTIONS,
        ImportSource.read(new PartnershipId("here"), file.toByteArray()),
        Map.of(
            new ColumnText("review", ""),
            view("RR 01/24").review().id(),
            new ColumnText("status", GREEN),
            "in-progress"),
        HistoryTarget.SPLIT_LINES);

    assertThat(items("RR 01/24", Kind.RECOMMENDATION).get(0).themes()).containsExactly("neglect");
    List<PastItem> actions = items("RR 01/24", Kind.ACTION);
    assertThat(actions)
        .extracting(PastItem::text)
        .containsExactly("Train staff.", "Audit its use.");
    assertThat(actions.get(0).progress().due()).contains(LocalDate.of(2024, 6, 30));
    assertThat(actions.get(0).progress().status()).isEqualTo(Status.IN_PROGRESS);
    assertThat(actions.get(0).notes()).contains("Half of the staff are trained.");
  }

  @Test
  void corrects_reworded_rows_but_keeps_the_same_action_of_two_agencies_apart() throws Exception {
    String plan =
        """
        Review,Recommendation,Action,Agency,Status
        Child A,Share what is known about the whole famly.,Brief staff.,police,In progress
        ,,Brief staff.,council,In progress
        """;
    save(ACTIONS, csv(plan), Map.of());

    save(
        ACTIONS,
        csv(plan.replace("famly", "family").replace("council,In progress", "council,Completed")),
        Map.of());

    assertThat(items("RR 01/24", Kind.RECOMMENDATION))
        .extracting(PastItem::text)
        .containsExactly("Share what is known about the whole family.");
    assertThat(items("RR 01/24", Kind.ACTION))
        .extracting(item -> item.progress().agency() + " " + item.progress().status())
        .containsExactly("police IN_PROGRESS", "council REPORTED_DONE");
  }

  @Test
  void counts_in_figures_but_owes_nothing_and_is_closed_to_members() throws Exception {
    save(
        ACTIONS,
        csv(
            """
            Review,Action,Agency,Due date,Status,Date completed,Effect,Date checked
            RR 01/24,Brief staff.,police,1/10/2024,In progress,,,
            RR 01/24,Audit calls.,police,1/10/2024,Completed,14/11/2024,Improved,20/5/2025
            """),
        Map.of());

    ReviewSummaries now = summaries("manager");
    ReviewSummary review = now.reviews().get(0);
    assertThat(review.imported()).isTrue();
    assertThat(review.actions().stream().map(action -> action.isOverdue(now.day())))
        .containsExactly(true, false);
    assertThat(history().withOpenActions(panel.user("manager")).orElseThrow()).hasSize(1);
    assertThat(history().withOpenActions(panel.user("nurse"))).isEmpty();
    assertThat(review.actions().get(1).onTime()).contains(false);
    assertThat(review.actions().get(1).effect()).isPresent();
    assertThat(now.asAt(LocalDate.of(2025, 3, 31)).reviews().get(0).actions().get(1).effect())
        .isEmpty();
    assertThat(now.asAt(LocalDate.of(2024, 10, 31)).reviews().get(0).actions())
        .hasSize(2)
        .allMatch(ActionSummary::isOpen);
    assertThat(rowsIn("outbox") + rowsIn("due") + rowsIn("case_action")).isZero();
    assertThat(summaries("nurse").canOpen(review)).isFalse();
    assertThat(summaries("nurse").forDisplay(review).reference()).isEqualTo("Past review");
    assertThat(history().view(panel.user("nurse"), review.subject())).isEmpty();
    assertThat(history().list(panel.user("nurse"), false, 1)).isEmpty();
    assertThat(history().importer(panel.user("nurse"), REVIEWS)).isEmpty();
  }

  @Test
  void is_found_by_subject_access_until_it_is_removed_with_a_reason() throws Exception {
    save(
        FINDINGS,
        csv("Review,Finding\nRR 01/24,Zoe Reed was not heard.\nRR 01/24,Records were good."),
        Map.of());
    String review = view("RR 01/24").review().id();
    Optional<String> finding = Optional.of(items("RR 01/24", Kind.FINDING).get(0).id());
    assertThat(mentionsOfZoe()).containsExactly("history:" + review);
    assertThat(remove("manager", review, finding, " ")).isInstanceOf(Outcome.Refused.class);
    assertThat(remove("nurse", review, finding, "It names a child."))
        .isInstanceOf(Outcome.NotFound.class);

    done(remove("manager", review, finding, "It names a child."));

    assertThat(mentionsOfZoe()).isEmpty();
    assertThat(items("RR 01/24", Kind.FINDING)).hasSize(1);
    done(remove("manager", review, Optional.empty(), "It was imported by mistake."));
    assertThat(removeAll(2)).isInstanceOf(Outcome.Refused.class);
    done(removeAll(1));
    assertThat(rowsIn("past_review") + rowsIn("past_item")).isZero();
    PeopleHistory trail =
        panel.casework().auditTrail().ofPartnership(panel.user("manager")).orElseThrow();
    assertThat(trail.entries())
        .extracting(entry -> trail.entryFormatter().of(entry).title())
        .contains("History imported: 2 rows for 2 past reviews", "History removed: 1 past review");
  }

  private Outcome<Integer> remove(
      String person, String review, Optional<String> item, String reason) {
    return history()
        .remove(
            panel.user(person),
            new HistoryCommand.RemoveHistory(review, item, reason),
            CommandOptions.now());
  }

  private Outcome<Integer> removeAll(int reviews) {
    return history()
        .removeAll(
            panel.user("manager"),
            new HistoryCommand.RemoveAllHistory(reviews, "We will start again."),
            CommandOptions.now());
  }

  private List<String> mentionsOfZoe() {
    return panel
        .casework()
        .subjectAccess()
        .search(panel.user("manager"), new PersonQuery(List.of("Zoe Reed"), Optional.empty()), 1)
        .orElseThrow()
        .results()
        .rows()
        .stream()
        .map(result -> result.id().text())
        .toList();
  }

  @Test
  void is_due_for_disposal_once_the_period_for_its_type_has_passed() {
    PastReviewView view = view("RR 01/24");
    Rule rule = view.names().framework().reviews().values().iterator().next().rule();
    Optional<RetentionRules.RetentionPeriod> year =
        Optional.of(new RetentionRules.RetentionPeriod(12, List.of(), rule));
    Function<LocalDate, Boolean> dueOn =
        day ->
            new PastReviewView(view.review(), view.summary(), view.names(), year, day)
                .isDueForDisposal();

    assertThat(dueOn.apply(LocalDate.of(2025, 9, 3))).isFalse();
    assertThat(dueOn.apply(LocalDate.of(2025, 9, 4))).isTrue();
  }

  @Test
  void keeps_plans_apart_that_share_numbers_or_wording() throws Exception {
    String start = "Review,Action no,Action,Agency\nRR 01/24,1,";
    for (String rest :
        List.of(
            "Brief staff.,police",
            "Train midwives.,council",
            "Audit calls.,police",
            "Brief staff.,Oak House",
            "Brief staff.,Elm House")) {
      save(ACTIONS, csv(start + rest), Map.of());
    }
    save(FINDINGS, csv("Review,Finding no,Finding\nRR 01/24,1,Records were good."), Map.of());
    save(FINDINGS, csv("Review,Finding no,Finding\nRR 01/24,1,No one rang."), Map.of());

    assertThat(items("RR 01/24", Kind.ACTION)).hasSize(5);
    assertThat(items("RR 01/24", Kind.FINDING)).hasSize(2);
    assertThat(save(ACTIONS, csv(start + "Brief staff.,Elm House"), Map.of()).saved()).isFalse();
    save(ACTIONS, csv(start + "Audit all calls.,police"), Map.of(), HistoryTarget.KEEP);
    assertThat(items("RR 01/24", Kind.ACTION)).hasSize(6);
  }

  @Test
  void replaces_a_different_review_with_the_same_reference_only_when_told_to() throws Exception {
    TableFile other = csv("Ref,Pseudonym,Referred\nRR 01/24,Adult C,2/1/2024");

    assertThat(save(REVIEWS, other, Map.of()).preview().leftOut().toString())
        .contains("may be a different one");
    assertThat(save(REVIEWS, other, Map.of(), HistoryTarget.REPLACE).preview().guesses().toString())
        .contains("replaces the title “Child A”", "replaces the date referred");
  }

  @Test
  void keeps_a_review_open_unless_its_row_shows_that_it_finished() throws Exception {
    save(
        REVIEWS,
        csv(
            """
    Ref,Referred,Decision date,Date closed,Status
    A,14/1/2025,30/1/2025,Ongoing,
    B,14/1/2025,30/1/2025,,
    C,14/1/2025,30/1/2025,30/6/2025,Open
    D,14/1/2025,30/1/2025,30/6/2030,
    E,14/1/2025,30/1/2025,,Closed
    F,14/1/2025,30/1/2025,30/6/2025,
    """),
        Map.of(
            new ColumnText("type", ""),
            "rapid",
            new ColumnText("status", "Date closed: Ongoing"),
            "unfinished",
            new ColumnText("status", "Open"),
            "unfinished",
            new ColumnText("status", "Closed"),
            "finished"));
    save(REVIEWS, csv("Ref,Type,Referred\nG,rapid,14/1/2015"), Map.of());

    assertThat(
            Stream.of("A", "B", "C", "D", "E", "F", "G")
                .filter(reference -> view(reference).summary().isRunning()))
        .containsExactly("A", "B", "C", "D");
  }

  @Test
  void reads_the_completion_date_of_an_open_action_as_its_target() throws Exception {
    save(
        ACTIONS,
        csv(
            """
    Review,Action,Completion date,Progress
    RR 01/24,Brief staff.,30/6/2025,Not started. No trainer yet.
    RR 01/24,Audit calls.,30/6/30,
    RR 01/24,Write a guide.,30/6/2025,Open days were held.
    """),
        Map.of(
            new ColumnText("status", "Progress: Not started. No trainer yet."),
            "not-started",
            new ColumnText("status", "Progress: Open days were held."),
            "reported-done"));

    assertThat(items("RR 01/24", Kind.ACTION))
        .extracting(item -> item.progress().status() + " " + item.progress().due().orElse(null))
        .containsExactly("NOT_STARTED 2025-06-30", "NOT_STARTED 2030-06-30", "REPORTED_DONE null");
  }

  @Test
  void reads_a_timescale_as_its_end() throws Exception {
    save(
        ACTIONS,
        csv(
            """
    Review,Action,Timescale
    RR 01/24,A,April - June 2025
    RR 01/24,B,Nov to Feb 2026
    RR 01/24,C,April/May 2025
    RR 01/24,D,12-14 March 2025
    RR 01/24,E,From 1/4/25 to 31/3/28
    RR 01/24,F,April 2025 onwards
    """),
        Map.of());

    assertThat(items("RR 01/24", Kind.ACTION))
        .extracting(item -> item.progress().due().map(LocalDate::toString).orElse(""))
        .containsExactly("2025-06-30", "2026-02-28", "2025-05-31", "2025-03-14", "2028-03-31", "");
  }

  @Test
  void asks_about_a_missing_status_only_for_rows_that_have_none() throws Exception {
    TableFile file =
        csv(
            """
            Ref,Referred,Status
            RR 08/24,15/1/2024,With the author
            RR 09/24,16/1/2024,
            """);

    assertThat(
            history()
                .importer(panel.user("manager"), REVIEWS)
                .orElseThrow()
                .preview(
                    file,
                    new ImportChoices(
                        Map.of(), Map.of(new ColumnText("type", ""), "rapid"), Set.of()))
                .values())
        .filteredOn(match -> match.column().equals("status"))
        .extracting(match -> match.text() + ":" + match.rows())
        .containsExactly("With the author:1", ":1");
  }
}

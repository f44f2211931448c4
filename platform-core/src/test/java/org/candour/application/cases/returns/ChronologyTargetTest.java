package org.candour.application.cases.returns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.candour.document.read.table.TableSamples.addRow;

import java.lang.management.ManagementFactory;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.candour.application.cases.returns.ChronologyTarget.Entry;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportChoices.SheetChoice;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportPreview.ColumnMatch;
import org.candour.application.common.imports.ImportPreview.RowMessage;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImporter;
import org.candour.document.read.table.TableSamples;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SeenSubjects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Importing a chronology")
class ChronologyTargetTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 12, 24);
  private static final ChronologyTarget EMPTY = target(Chronology.defaultColumns());

  private static ChronologyTarget target(Map<String, String> columns) {
    Field field =
        Chronology.field("chronology", "What?", Optional.empty(), Optional.empty(), columns);
    return new ChronologyTarget(field, List.of(), TODAY, SeenSubjects.NONE);
  }

  private static ImportPreview<Entry> preview(
      byte[] file, ChronologyTarget target, ImportChoices choices) throws UnreadableTableException {
    ImportPreview<Entry> preview =
        TableImporter.preview(ImportSource.read(new PartnershipId("here"), file), target, choices);
    assertThat(preview.taken().size() + preview.leftOut().size()).isEqualTo(preview.rowsRead());
    assertThat(preview.leftOut()).noneMatch(row -> row.message().isBlank());
    return preview;
  }

  private static ImportPreview<Entry> preview(String csv) throws UnreadableTableException {
    return preview(csv.getBytes(UTF_8), EMPTY, ImportChoices.NONE);
  }

  private static ImportChoices option(String id) {
    return new ImportChoices(Map.of(), Map.of(), Set.of(id));
  }

  private static List<String> taken(ImportPreview<Entry> preview) {
    return preview.taken().stream().map(row -> String.join("|", row.cells())).toList();
  }

  private static List<String> messages(List<RowMessage> messages) {
    return messages.stream().map(row -> row.row() + " " + row.message()).toList();
  }

  @Test
  void finds_other_headings_in_another_order_below_a_title() throws Exception {
    ImportPreview<Entry> preview =
        preview(
            """
            Chronology of the Trust,,,
            ,,,
            Date of birth,"Details of
            contact",Date of contact (dd/mm/yyyy),Comments
            4/3/2019,"Seen, with a ""friend""
            and well",14.01.2026 09:30,-
            4/3/2019,,,
            """);

    assertThat(taken(preview))
        .containsExactly("14 January 2026|09:30||Seen, with a \"friend\"\nand well|");
    assertThat(preview.sheets().get(0).columns())
        .extracting(ColumnMatch::target)
        .containsExactly("", "event", "day", "meaning");
    assertThat(messages(preview.leftOut()))
        .containsExactly(
            "1 Above the headings.",
            "3 The headings.",
            "5 Nothing in the columns that are imported.");
  }

  @Test
  void leaves_out_each_bad_row_with_its_reason_and_takes_the_rest() throws Exception {
    ImportPreview<Entry> preview =
        preview(
            """
            Date,Time,Source,What happened
            31/2/26,,,Seen
            1/2/26,,,
            14/1/2062,,,Seen
            14/1/26,25:00,,Seen
            14/1/26,,%s,Seen
            14/1/26,,,#REF!
            Date,Time,Source,What happened
            December 2026,after school,,=SUM(A1) was on the wall
            """
                .formatted("x".repeat(201)));

    assertThat(taken(preview))
        .containsExactly(
            "14 January 2026|||Seen|",
            "14 January 2026|||Seen|",
            "December 2026|after school||=SUM(A1) was on the wall|");
    assertThat(preview.canSave()).isTrue();
    assertThat(String.join("\n", messages(preview.leftOut())))
        .containsSubsequence(
            "2 Column A: “31/2/26” is not a real date",
            "3 Column D: “What happened” is empty",
            "4 Column A: “14 January 2062” is in the future",
            "7 Column D: The formula has no result",
            "8 Repeats the headings");
    assertThat(messages(preview.guesses()).toString())
        .containsSubsequence(
            "5 Column B: “25:00” is not a real time", "6 Column C:", "200 characters or fewer");
  }

  @Test
  void names_its_guesses_and_text_under_no_heading() throws Exception {
    String csv = "Date,Time,Event\n3/5/2024,9.3,Seen at home, with a bruise\n";
    assertThat(messages(preview(csv).guesses()))
        .containsExactly(
            "2 Column B: “9.3” is read as 09:30.",
            "2 Column D: “with a bruise” is under no heading and is not imported.");

    SheetChoice combined =
        new SheetChoice(
            Optional.empty(),
            Optional.empty(),
            Optional.of(Map.of("A", "day", "C", "event", "D", "event")));
    assertThat(
            taken(
                preview(
                    csv.getBytes(UTF_8),
                    EMPTY,
                    new ImportChoices(Map.of(1, combined), Map.of(), Set.of()))))
        .containsExactly("3 May 2024|||Seen at home\nwith a bruise|");
  }

  @Test
  void reads_every_visible_sheet_and_leaves_out_what_is_hidden() throws Exception {
    byte[] book =
        TableSamples.workbook(
            new HSSFWorkbook(),
            workbook -> {
              for (String year : List.of("2023", "2024", "2025")) {
                var sheet = workbook.createSheet(year);
                addRow(sheet, 0, "Date", "Event", "Comment");
                addRow(sheet, 1, "3/5/" + year, "Seen", "Private");
                addRow(sheet, 2, "4/5/" + year, "Another family");
                sheet.getRow(2).setZeroHeight(true);
                sheet.setColumnHidden(2, true);
              }
              workbook.setSheetHidden(2, true);
              addRow(workbook.createSheet("Key"), 0, "GP", "General practitioner");
            });

    ImportPreview<Entry> preview = preview(book, EMPTY, ImportChoices.NONE);

    assertThat(taken(preview)).containsExactly("3 May 2023|||Seen|", "3 May 2024|||Seen|");
    assertThat(preview.leftOut())
        .extracting(RowMessage::message)
        .contains(
            "Hidden or filtered out in the file.",
            "The sheet is hidden.",
            "The sheet has no column matched to “Date” and “What happened”.");
    assertThat(preview(book, EMPTY, option("hidden-rows")).taken()).hasSize(4);
  }

  @Test
  void warns_of_american_dates_and_reads_them_on_request() throws Exception {
    String csv = "Date,Event\n05/13/2024,Seen\n05/03/2024,Rang\n";
    assertThat(preview(csv).taken()).isEmpty();
    assertThat(messages(preview(csv + "13/05/2024,Wrote").guesses()))
        .singleElement()
        .asString()
        .contains("5 March 2024", "other way round");
    assertThat(taken(preview(csv.getBytes(UTF_8), EMPTY, option("month-first"))))
        .containsExactly("13 May 2024|||Seen|", "3 May 2024|||Rang|");
  }

  @Test
  void follows_the_conventions_of_chronolator() throws Exception {
    ImportPreview<Entry> preview =
        preview(
            """
            Sequence,Start Date,Start Time,End Date,End Time,Source of Information,Significant Event
            2,22.05.16,,,,GP,Second
            1,22-may-16,,24.05.16,10:00,GP,First
            ,22.05.16,,,,#Author,Check this
            ,?21.05.16,,,,GP,Unsure
            """);

    assertThat(messages(preview.leftOut()).get(1)).contains("4 ", "author’s note");
    assertThat(taken(preview)).contains("22 May 2016|to 24 May 2016 10:00|GP|First|");
    assertThat(events(EMPTY.with(preview.parsedRows(), Set.of())))
        .containsExactly("Unsure", "First", "Second");
  }

  private static List<String> events(Value.Rows rows) {
    return rows.rows().stream().map(row -> row.get(Chronology.EVENT).displayText()).toList();
  }

  @Test
  void keeps_the_order_within_a_day_when_the_newest_come_first() throws Exception {
    List<Entry> rows =
        preview("Date,Event\n2/1/26,Third\n1/1/26,Second\n1/1/26,First\n").parsedRows();
    assertThat(events(EMPTY.with(rows, Set.of()))).containsExactly("First", "Second", "Third");
  }

  @Test
  void adds_nothing_from_the_same_file_twice_unless_it_replaces() throws Exception {
    String csv = "Date,Event\n1/1/26,Rang\n1/1/26,Rang\n";
    ChronologyTarget filled =
        new ChronologyTarget(
            EMPTY.field(),
            EMPTY.with(preview(csv).parsedRows(), Set.of()).rows(),
            TODAY,
            SeenSubjects.NONE);

    assertThat(filled.existing()).hasSize(2);
    assertThat(preview(csv.getBytes(UTF_8), filled, ImportChoices.NONE).taken()).isEmpty();
    List<Entry> replacing = preview(csv.getBytes(UTF_8), filled, option("replace")).parsedRows();
    assertThat(filled.with(replacing, Set.of("replace")).rows()).hasSize(2);
  }

  @Test
  void fits_the_policys_own_columns() throws Exception {
    String csv = "Date,Event,Child seen\nc. 14/1/26,A visit,Y\n3/1/26,A letter,maybe\n";
    ImportPreview<Entry> preview =
        preview(
            csv.getBytes(UTF_8),
            target(Map.of(Chronology.SEEN, "Was the child seen?")),
            ImportChoices.NONE);

    assertThat(preview.parsedRows())
        .hasSize(2)
        .first()
        .extracting(
            entry -> entry.values().get(Chronology.EVENT),
            entry -> entry.values().get(Chronology.SEEN))
        .containsExactly(new Value.Text("c. 14/1/26: A visit"), new Value.YesNo(true));
    assertThat(messages(preview.guesses()).toString())
        .contains("3 Column C: “maybe” is not understood. Enter yes, no or not known");
  }

  @Test
  @Tag("long")
  void counts_only_entries_towards_the_limit() throws Exception {
    assertThat(preview("Date,Event\n" + "1/1/2026,Seen\n\n\n".repeat(4_000)).taken())
        .hasSize(4_000);
    assertThat(preview("Date,Event,Week\n1/1/2026,Seen,1\n" + ",,1\n".repeat(6_000)).canSave())
        .isTrue();
    assertThat(preview("Date,Event\n" + "1/1/2026,Seen\n".repeat(5_001)).problems())
        .singleElement()
        .asString()
        .contains("the limit is 5,000");
    assertThat(preview("Date,Event\n" + "1/1/2026,Seen\n".repeat(20_001)).problems())
        .singleElement()
        .asString()
        .contains("too long to read");
  }

  @Test
  @Tag("long")
  void reads_2000_entries_in_seconds_of_one_core() throws Exception {
    String row = "<row><c t='str'><v>%s</v></c><c t='str'><v>%s</v></c></row>";
    byte[] book =
        TableSamples.xlsx(
            "<sheetData>"
                + row.formatted("Date", "Event")
                + row.formatted("1/1/26", "Seen at home. ".repeat(30)).repeat(2_000)
                + "</sheetData>");
    ImportSource.read(new PartnershipId("here"), book); // loads the library's classes
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();

    assertThat(preview(book, EMPTY, ImportChoices.NONE).taken()).hasSize(2_000);
    assertThat(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start)
        .isLessThan(10_000_000_000L);
  }

  @Test
  void tolerates_wide_letters_and_a_stray_control_character() throws Exception {
    assertThat(taken(preview("Ｄａｔｅ,Event\n1/1/26,Seen\0well")))
        .containsExactly("1 January 2026|||Seen well|");
  }

  @Test
  void asks_for_the_columns_if_it_recognises_none() throws Exception {
    assertThat(preview("Date,Name\n1/1/26,Ann").canSave()).isFalse();
    assertThat(preview("1/1/26,Seen").sheets().get(0).headingRow()).isZero();
    assertThatThrownBy(() -> preview("\n\n")).hasMessageContaining("no table");
  }

  @Test
  void leaves_out_an_authors_note_when_the_policy_has_no_source_column() throws Exception {
    ImportPreview<Entry> preview =
        preview(
            "Date,Event,Source\n1/1/20,Check this,#a\n2/1/20,Seen,GP\n".getBytes(UTF_8),
            target(Map.of(Chronology.EVENT, "Event")),
            ImportChoices.NONE);

    assertThat(taken(preview)).containsExactly("2 January 2020|Seen");
    assertThat(messages(preview.leftOut()).get(1)).contains("2 ", "author’s note");
    assertThat(preview.sheets().get(0).columns())
        .extracting(ColumnMatch::target)
        .containsExactly("day", "event", "");
  }

  @Test
  void reads_who_was_seen_and_asks_about_an_ambiguous_name() throws UnreadableTableException {
    SeenSubjects subjects =
        SeenSubjects.of(
            List.of(
                new FamilyMember("a", Map.of("name", new Value.Text("Mila Novak"))),
                new FamilyMember("b", Map.of("name", new Value.Text("John Reed"))),
                new FamilyMember("c", Map.of("name", new Value.Text("John Cole")))),
            true);
    String csv =
        Stream.of(
                "Mila only",
                "Yes - john reed & MILA",
                "all",
                "yes",
                "Yes (not known who)",
                "no",
                "John",
                "Mila not seen",
                "Mila?",
                "both")
            .map(seen -> "5 March 2026,Visit," + seen)
            .collect(
                Collectors.joining(
                    "\n", "Date,Event,\"Seen\n(Write who was seen, or No.)\"\n", ""));

    ImportPreview<Entry> preview =
        preview(
            csv.getBytes(UTF_8),
            new ChronologyTarget(
                target(Map.of(Chronology.SEEN, "Seen")).field(), List.of(), TODAY, subjects),
            ImportChoices.NONE);

    assertThat(preview.taken())
        .extracting(row -> row.cells().get(2))
        .containsExactly(
            "Mila only",
            "Mila and John Reed only",
            "Mila, John Reed and John Cole",
            "Yes (not known who)",
            "Yes (not known who)",
            "No",
            "",
            "",
            "",
            "");
    assertThat(preview.parsedRows().toString()).doesNotContain("Mila", "John");
    assertThat(messages(preview.guesses()).toString()).contains("“John Reed” or “John Cole”");
  }

  @Test
  void reads_times_as_the_form_does_and_keeps_their_words() throws Exception {
    ImportPreview<Entry> preview =
        preview(
            """
            Date,Time,Event
            3/5/2024,14h30,Seen
            3/5/2024,about 3pm,Seen
            4/5/2024 about 3ish,,Seen
            5/5/2024,2570 hrs,Seen
            6/5/2024,2.30,Seen
            """);

    assertThat(taken(preview))
        .containsExactly(
            "3 May 2024|14:30||Seen|",
            "3 May 2024|about 3pm||Seen|",
            "4 May 2024|about 3ish||Seen|",
            "5 May 2024|||Seen|",
            "6 May 2024|02:30||Seen|");
    assertThat(messages(preview.guesses()).toString())
        .contains("“2570 hrs” is not a real time", "“2.30” is read as 02:30");
  }
}

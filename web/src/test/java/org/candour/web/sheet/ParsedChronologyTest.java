package org.candour.web.sheet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.time.OnDate;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A chronology in a spreadsheet")
class ParsedChronologyTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 12, 24);
  private static final Field ASKED =
      Chronology.field(
          "chronology",
          "What was done?",
          Optional.empty(),
          Optional.empty(),
          Chronology.defaultColumns());
  private static final String LIST =
      """
      Date;Time;Source;What happened;What it means, or what was done\r
      14/1/26;2pm;GP record;Seen at the surgery, with Zoë;\r
      c. March 2025;;School;=SUM(A1) was on the wall;Told the head\r
      """;

  private static ParsedChronology read(byte[] file) throws UnreadableSpreadsheetException {
    return ParsedChronology.of(SpreadsheetReader.read(ByteString.of(file)), ASKED, TODAY);
  }

  private static ParsedChronology read(String text) throws UnreadableSpreadsheetException {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String describe(ParsedChronology read) {
    assertEquals(List.of(), read.errors());
    return read.entries().stream().map(ASKED::words).reduce("", (a, b) -> a + b + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "windows-1252", "UTF-16LE", "UTF-16BE"})
  void is_read_in_every_encoding_in_which_people_save_it(String encoding)
      throws UnreadableSpreadsheetException {
    String mark = encoding.startsWith("UTF") ? "\ufeff" : "";
    assertEquals(
        "Date: March 2025; Time: c. March 2025; Source: School; What happened: =SUM(A1) was on the"
            + " wall; What it means, or what was done: Told the head.\n"
            + "Date: 14 January 2026; Time: 14:00; Source: GP record; What happened: Seen at the"
            + " surgery, with Zoë.\n",
        describe(read((mark + LIST).getBytes(Charset.forName(encoding)))));
  }

  @Test
  void is_read_below_a_title_with_other_headings_in_another_order()
      throws UnreadableSpreadsheetException {
    ParsedChronology read =
        read(
            """
            Chronology of the Trust,,,
            ,,,
            NHS number,"Details of
            contact",Date (dd/mm/yyyy),Comments
            123,"Seen, with a ""friend""
            and well",14.01.2026 09:30,
            ,,,
            """);
    assertEquals(
        "Date: 14 January 2026; Time: 09:30; What happened: Seen, with a \"friend\"\nand well.\n",
        describe(read));
    assertEquals(List.of("NHS number"), read.others());
    assertEquals("B", read.columns().get(0).letter());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          14/1/26           | 14 January 2026
          14 Jan 2026       | 14 January 2026
          14.01.2026        | 14 January 2026
          Wed 14th Jan 2026 | 14 January 2026
          14-Sept-2025      | 14 September 2025
          January 14, 2026  | 14 January 2026
          2026-01-14        | 14 January 2026
          2026/01/14        | 14 January 2026
          3/4/98            | 3 April 1998
          03/2025           | March 2025
          Mar 2025          | March 2025
          early 2019        | 2019
          2019              | 2019
          not known         | Not known
          """)
  void has_days_as_people_type_them(String typed, String words) {
    ParsedCellDate day = ParsedCellDate.parse(typed, TODAY);
    assertEquals("", day.errors());
    assertEquals(words, day.value().orElseThrow().words());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "31/02/2026",
        "05/13/2026",
        "1/2/27",
        "12-14 March",
        "March 25",
        "1/1/0001",
        "x",
        "1/1/26 - 3/1/26"
      })
  void queries_an_invalid_or_ambiguous_date(String typed) {
    ParsedCellDate day = ParsedCellDate.parse(typed, TODAY);
    assertTrue(day.value().isEmpty());
    assertTrue(day.errors().contains(". "), day.errors());
  }

  @Test
  void keeps_date_warnings_when_there_is_no_time_column() throws Exception {
    Field asked =
        Chronology.field(
            "chronology", "What?", Optional.empty(), Optional.empty(), Map.of("source", "Record"));
    ByteString file = ByteString.utf8("Date,What happened\nc. 14/1/26,Seen\n");
    Map<String, Value> entry =
        ParsedChronology.of(SpreadsheetReader.read(file), asked, TODAY).entries().get(0);
    assertEquals("c. 14/1/26: Seen", entry.getOrDefault("event", new Value.Nil()).words());
  }

  @Test
  void reads_whether_the_child_was_seen_and_key_events() throws Exception {
    Map<String, String> columns =
        Map.of(
            Chronology.SEEN, "Was the child seen?", Chronology.KEY_EVENT, "Is this a key event?");
    Field asked =
        Chronology.field("chronology", "What?", Optional.empty(), Optional.empty(), columns);
    ByteString file =
        ByteString.utf8(
            "Date,Event,Child seen,Key event\n1/1/26,A visit,Y,no\n2/1/26,A call,,\n3/1/26,A letter,maybe,\n");

    ParsedChronology read = ParsedChronology.of(SpreadsheetReader.read(file), asked, TODAY);

    assertEquals(new Value.YesNo(true), read.entries().get(0).get(Chronology.SEEN));
    assertEquals(new Value.YesNo(false), read.entries().get(0).get(Chronology.KEY_EVENT));
    assertEquals(
        List.of("C4"), read.errors().stream().map(ParsedChronology.CellError::cell).toList());
  }

  @Test
  void says_what_is_wrong_cell_by_cell() throws UnreadableSpreadsheetException {
    ParsedChronology read =
        read(
            "What happened,Date,Source\nSeen,31/2/26,\n,1/2/26,\nSeen,,\nSeen,1/1/26,"
                + "x".repeat(201));
    assertEquals(
        List.of("B2", "A3", "B4", "C5"),
        read.errors().stream().map(ParsedChronology.CellError::cell).toList());
    assertTrue(read.errors().get(1).says().startsWith("“What happened” is empty"));
    String longest = read.errors().get(3).says();
    assertTrue(longest.endsWith("200 characters or fewer. Make it shorter"), longest);
  }

  @Test
  void rejects_future_dates_and_invalid_times() throws UnreadableSpreadsheetException {
    ParsedChronology read =
        read(
            """
            Date,Time,What happened
            14/1/2062,,Seen
            2062,,Seen
            14/1/26,25:00,Seen
            14/1/26,9.75 am,Seen
            24/12/26,23:59,Seen
            December 2026,after school,Seen
            """);
    assertEquals(
        List.of("A2", "A3", "B4", "B5"),
        read.errors().stream().map(ParsedChronology.CellError::cell).toList());
  }

  @Test
  void round_trips_through_a_workbook() throws Exception {
    List<Map<String, Value>> entries = read(LIST).entries();
    assertEquals(entries, read(template(entries)).entries());
    byte[] empty = template(List.of());
    assertEquals(
        "This file has no entries below the headings",
        assertThrows(UnreadableSpreadsheetException.class, () -> read(empty)).says());
  }

  private static byte[] template(List<Map<String, Value>> entries) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    new ChronologyWorkbookTemplate(ASKED, entries).file().writeTo(file);
    return file.toByteArray();
  }

  @Test
  void reads_native_dates_times_and_months_as_the_spreadsheet_shows_them() throws Exception {
    String styles =
        "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='dd\\ mmmm\\ yyyy;@'/></numFmts>"
            + "<cellStyleXfs><xf numFmtId='9'/></cellStyleXfs><cellXfs><xf numFmtId='0'/>"
            + "<xf numFmtId='14'/><xf numFmtId='17'/><xf numFmtId='20'/><xf numFmtId='164'/>"
            + "</cellXfs></styleSheet>";
    String rows =
        "<row r='3'><c r='A3' t='s'><v>0</v></c><c r='B3' t='s'><v>1</v></c><c r='C3'"
            + " t='s'><v>2</v></c></row><row r='4'><c r='A4' s='1'><v>46036</v></c><c r='B4'"
            + " s='3'><v>0.604166666666667</v></c><c r='C4'"
            + " t='str'><f>A1</f><v>Seen</v></c></row><row><c s='2'><v>45717</v></c><c/><c"
            + " t='inlineStr'><is><r><t>Heard </t></r><r><t>of</t></r></is></c></row><row r='6'><c"
            + " r='A6' s='4'><v>46036</v></c><c r='C6'><v>7</v></c></row>";
    byte[] book =
        zip(
            Map.of(
                "xl/workbook.xml",
                "<workbook xmlns:r='r'><sheets><sheet name='Old' state='hidden' r:id='b'/><sheet"
                    + " name='Ours' r:id='a'/></sheets></workbook>",
                "xl/_rels/workbook.xml.rels",
                "<Relationships><Relationship Id='a' Target='/xl/worksheets/sheet7.xml'/>"
                    + "</Relationships>",
                "xl/styles.xml",
                styles,
                "xl/sharedStrings.xml",
                "<sst><si><t>Date</t></si><si><t>Time</t></si><si><r><t>Event</t></r></si></sst>",
                "xl/worksheets/sheet7.xml",
                "<worksheet><sheetData>" + rows + "</sheetData></worksheet>"));
    assertEquals(
        """
        Date: March 2025; What happened: Heard of.
        Date: 14 January 2026; What happened: 7.
        Date: 14 January 2026; Time: 14:30; What happened: Seen.
        """,
        describe(read(book)));
    assertEquals("Ours", read(book).sheet());
  }

  @Test
  void allocates_no_memory_for_an_out_of_range_column() throws Exception {
    byte[] book =
        workbook(
            "<sheetData><row r='1'><c r='A1'><v>1</v></c><c r='ZZZZZZ1'><v>2</v></c></row>"
                + "<row r='2'><c r='A2'><v>1</v></c></row></sheetData><mergeCells>"
                + "<mergeCell ref='ZZZ1:ZZZ2'/><mergeCell ref='Z1:Z2'/></mergeCells>");
    for (SheetTable.Row row : SpreadsheetReader.read(ByteString.of(book)).get(0).rows()) {
      assertEquals(List.of("1"), row.cells());
    }
  }

  /** Builds a one-sheet workbook from the XML of its rows and whatever follows them. */
  private static byte[] workbook(String sheet) throws IOException {
    return zip(
        Map.of(
            "xl/workbook.xml",
            "<workbook xmlns:r='r'><sheets><sheet name='Ours' r:id='a'/></sheets></workbook>",
            "xl/_rels/workbook.xml.rels",
            "<Relationships><Relationship Id='a' Target='worksheets/sheet1.xml'/></Relationships>",
            "xl/worksheets/sheet1.xml",
            "<worksheet>" + sheet + "</worksheet>"));
  }

  private static String row(int number, String... cells) {
    StringBuilder row = new StringBuilder("<row r='" + number + "'>");
    for (int i = 0; i < cells.length; i++) {
      String at = (char) ('A' + i) + Integer.toString(number);
      row.append("<c t='str' r='").append(at).append("'>").append(cells[i]).append("</c>");
    }
    return row.append("</row>").toString();
  }

  @Test
  void has_a_day_once_that_is_merged_with_the_rows_below_it() throws Exception {
    String rows =
        row(1, "<v>Chronology</v>")
            + row(2, "<v>Date</v>", "<v>Event</v>")
            + row(3, "<v>14/1/2026</v>", "<v>Seen</v>")
            + row(4, "", "<v>Heard of</v>")
            + row(6, "<v>16/1/2026</v>", "<v>Called</v>");
    byte[] book =
        workbook(
            "<sheetData>"
                + rows
                + "</sheetData><mergeCells><mergeCell ref='A1:B1'/><mergeCell ref='A3:A5'/>"
                + "</mergeCells>");
    assertEquals(
        """
        Date: 14 January 2026; What happened: Seen.
        Date: 14 January 2026; What happened: Heard of.
        Date: 16 January 2026; What happened: Called.
        """,
        describe(read(book)));
  }

  @Test
  void asks_for_what_a_formula_without_a_result_should_say() throws Exception {
    String rows =
        row(1, "<v>Date</v>", "<v>Event</v>", "<v>Source</v>")
            + row(2, "<v>14/1/2026</v>", "<f>B9</f>", "<v>#REF!</v>")
            + row(3, "", "", "<v>#N/A</v>");
    ParsedChronology read = read(workbook("<sheetData>" + rows + "</sheetData>"));
    assertEquals(
        List.of("B2", "C2"), read.errors().stream().map(ParsedChronology.CellError::cell).toList());
    assertTrue(read.errors().get(0).says().startsWith("The formula in this cell has no result"));
  }

  @Test
  void is_read_whole_however_many_lines_are_empty_and_refused_where_it_has_too_many()
      throws Exception {
    String list = "Date,Event\n" + "1/1/2026,Seen\n\n\n".repeat(4_000);
    assertEquals(4_000, read(list).entries().size());
    String filledDown = "Date,Event,Week\n1/1/2026,Seen,1\n" + ",,1\n".repeat(6_000);
    assertEquals(1, read(filledDown).entries().size());
    String endless = "Date,Event\n" + "1/1/2026,Seen\n".repeat(100_000);
    assertEquals(
        "There are more than 5,000 entries in this file. Leave out those that are not about the"
            + " period under review",
        assertThrows(UnreadableSpreadsheetException.class, () -> read(endless)).says());
  }

  private static byte[] zip(Map<String, String> parts) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return out.toByteArray();
  }

  @Test
  void of_2000_entries_is_read_in_less_than_two_seconds_of_one_core() throws Exception {
    List<Map<String, Value>> entries = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      entries.add(
          Map.of(
              "day", new Value.Moment(new OnDate(LocalDate.of(2020, 1, 1).plusDays(i))),
              "event", new Value.Text("Visit " + i + ". " + "Seen at home. ".repeat(30)),
              "source", new Value.Text("Record " + i)));
    }
    byte[] file = template(entries);
    long begun = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    assertEquals(2_000, read(file).entries().size());
    long took = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begun) / 1_000_000;
    System.out.println("2,000 entries read in " + took + " ms");
    assertTrue(took < 2_000, () -> took + " ms");
  }

  @Test
  void that_is_a_zip_bomb_is_refused_without_exhausting_memory() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(out)) {
      zip.putNextEntry(new ZipEntry("xl/workbook.xml"));
      zip.write("<workbook>".getBytes(StandardCharsets.UTF_8));
      byte[] nothing = " ".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
      for (int i = 0; i < 110; i++) {
        zip.write(nothing);
      }
    }
    assertTrue(out.size() < 1 << 20);
    String says =
        assertThrows(UnreadableSpreadsheetException.class, () -> read(out.toByteArray())).says();
    assertTrue(says.contains("damaged or too large"), says);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Hello", "PK\u0003\u0004 and no more", "Date,Name\n1/1/26,Ann"})
  void that_is_unreadable_is_refused_with_a_remedy(String file) {
    String says = assertThrows(UnreadableSpreadsheetException.class, () -> read(file)).says();
    assertTrue(says.contains(". "), says);
  }
}

package org.candour.document.read.table;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads delimited text with Commons CSV, detecting the delimiter. */
final class CsvReader {
  private static final Pattern DECLARED_DELIMITER = Pattern.compile("\"?sep=(.)\"?\\R");
  private static final Pattern LINE = Pattern.compile("([^\\r\\n]*+)(?:\\r\\n|\\r|\\n|$)");
  private static final Pattern LONG_LINE = Pattern.compile("(?m)^[^\\r\\n]{1048576}");

  /** Excel users write ="0123" to keep leading zeros. */
  private static final Pattern TEXT_FORMULA = Pattern.compile("=\"([^\"]*)\"");

  private static final int SAMPLE_RECORDS = 60;
  private static final int MAX_REPAIRS_PER_LINE = 10;
  private static final int MAX_MALFORMED_LINES = 2_000;

  /** A noncharacter that stands in for a stray quotation mark while its line is parsed. */
  private static final char STRAY_QUOTE = '\uFDD0';

  private record Line(List<String> values, boolean repaired) {}

  private final String text;
  private final char delimiter;
  private final CSVFormat format;

  private CsvReader(String text, char delimiter) {
    this.text = text;
    this.delimiter = delimiter;
    this.format =
        CSVFormat.EXCEL
            .builder()
            .setDelimiter(delimiter)
            .setIgnoreSurroundingSpaces(delimiter != '\t')
            .setTrailingData(false)
            .setLenientEof(false)
            .get();
  }

  static void read(String text, TableCollector tables) {
    if (LONG_LINE.matcher(text).find()) {
      throw new TableCollector.TooLargeException();
    }
    Matcher declared = DECLARED_DELIMITER.matcher(text);
    CsvReader reader =
        declared.lookingAt()
            ? new CsvReader(text.substring(declared.end()), declared.group(1).charAt(0))
            : Stream.of('\t', ';', '|', ',') // the comma loses a tie, as it is common in text
                .map(delimiter -> new CsvReader(text, delimiter))
                .max(Comparator.comparingLong(CsvReader::score))
                .orElseThrow();
    reader.readInto(tables);
    tables.endSheet("Table 1", false);
  }

  /** Scores a delimiter by the lines that it splits, preferring well-formed ones. */
  private long score() {
    List<Line> sample = new ArrayList<>();
    forEachLine(line -> sample.add(line) && sample.size() < SAMPLE_RECORDS);
    return sample.stream()
        .filter(line -> line.values().size() > 1)
        .mapToLong(line -> line.repaired() ? 1 : 3)
        .sum();
  }

  private void readInto(TableCollector tables) {
    Pattern swallowedRow =
        Pattern.compile(
            "\\n\\d{1,4}[-/.]\\w{1,3}[-/.]\\d{2,4}[ \\d:]{0,9}" + Pattern.quote("" + delimiter));
    int[] number = {0};
    forEachLine(
        line -> {
          List<String> notes = new ArrayList<>();
          if (line.repaired()) {
            notes.add(
                "A quotation mark has no pair, or is in the middle of a cell. It is read as part of the text.");
          }
          for (int column = 0; column < line.values().size(); column++) {
            String value = line.values().get(column).replace("\r\n", "\n").replace('\r', '\n');
            Matcher formula = TEXT_FORMULA.matcher(value);
            tables.cell(column, Cell.of(formula.matches() ? formula.group(1) : value));
            if (column < tables.maxColumns() && swallowedRow.matcher(value).find()) {
              notes.add(
                  "The text in column "
                      + Sheet.columnLetter(column)
                      + " seems to contain other rows. Check its quotation marks.");
            }
          }
          tables.endRows(++number[0], 1, false, notes);
          return !tables.isFull();
        });
  }

  /**
   * Passes on each record until the consumer returns false. A malformed record is limited to its
   * first line, so that an unclosed quotation mark cannot swallow the rows after it.
   */
  private void forEachLine(Predicate<Line> consumer) {
    int offset = 0;
    for (int malformed = 0; offset < text.length(); malformed++) {
      if (malformed > MAX_MALFORMED_LINES) {
        throw new TableCollector.TooLargeException();
      }
      int parsed = 0;
      try (CSVParser parser = parserFrom(offset)) {
        for (Iterator<CSVRecord> all = parser.iterator(); all.hasNext(); ) {
          List<String> values = all.next().toList();
          parsed = (int) parser.getCurrentLineNumber();
          if (!consumer.test(new Line(values, false))) {
            return;
          }
        }
        return;
      } catch (IOException | UncheckedIOException badQuotes) {
        Matcher line = LINE.matcher(text).region(offset, text.length());
        for (int i = 0; i <= parsed; i++) {
          if (!line.find()) {
            return;
          }
        }
        offset = line.end();
        if (!consumer.test(new Line(repair(line.group(1)), true))) {
          return;
        }
      }
    }
  }

  private CSVParser parserFrom(int offset) throws IOException {
    StringReader reader = new StringReader(text);
    if (reader.skip(offset) != offset) {
      throw new IllegalStateException("The offset is beyond the text");
    }
    return format.parse(reader);
  }

  /** Treats one quotation mark as text if that makes the line valid; otherwise all of them. */
  private List<String> repair(String line) {
    int at = line.indexOf('"');
    for (int i = 0; i < MAX_REPAIRS_PER_LINE && at >= 0; i++, at = line.indexOf('"', at + 1)) {
      Optional<List<String>> values =
          parse(line.substring(0, at) + STRAY_QUOTE + line.substring(at + 1));
      if (values.isPresent()) {
        return values.get();
      }
    }
    return parse(line.replace('"', STRAY_QUOTE)).orElseThrow();
  }

  private Optional<List<String>> parse(String line) {
    try (CSVParser parser = CSVParser.parse(line, format)) {
      return Optional.of(
          parser.stream()
              .flatMap(CSVRecord::stream)
              .map(value -> value.replace(STRAY_QUOTE, '"'))
              .toList());
    } catch (IOException | UncheckedIOException stillMalformed) {
      return Optional.empty();
    }
  }
}

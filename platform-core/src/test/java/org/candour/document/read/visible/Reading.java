package org.candour.document.read.visible;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.text.DocumentText;

/** What a reader returned between one sample's label and the next. */
record Reading(List<Piece> pieces) {

  /** A paragraph or cell. */
  record Piece(String text, int column, boolean struck, List<String> remarks) {}

  static Map<Integer, Reading> of(DocumentText document) {
    List<Piece> pieces = new ArrayList<>();
    for (DocumentText.Block block : document.blocks()) {
      if (block instanceof DocumentText.Table table) {
        for (List<DocumentText.TableCell> row : table.cells()) {
          for (int column = 0; column < row.size(); column++) {
            pieces.add(new Piece(row.get(column).text(), column, false, row.get(column).remarks()));
          }
        }
      } else {
        pieces.add(new Piece(block.text(), 0, false, block.remarks()));
      }
    }
    return byLabel(pieces);
  }

  /** Rows, columns and sheets that are marked as hidden count as not read. */
  static Map<Integer, Reading> of(TableFile file) {
    List<Piece> pieces = new ArrayList<>();
    for (Sheet sheet : file.sheets()) {
      for (Row row : sheet.rows()) {
        for (int column = 0; column < row.cells().size(); column++) {
          Cell cell = row.cell(column);
          if (!sheet.hidden() && !row.hidden() && !sheet.hiddenColumns().contains(column)) {
            pieces.add(new Piece(cell.text(), column, cell.struck(), cell.remarks()));
          }
        }
      }
    }
    return byLabel(pieces);
  }

  private static Map<Integer, Reading> byLabel(List<Piece> pieces) {
    Map<Integer, Reading> readings = new HashMap<>();
    int current = 0;
    for (Piece piece : pieces) {
      Matcher label = Sample.LABEL.matcher(piece.text());
      if (label.find()) {
        current = Integer.parseInt(label.group(1));
      }
      // The text of a frame may be read anywhere.
      Matcher word = Sample.WORD.matcher(levelled(piece.text()));
      readings
          .computeIfAbsent(
              word.find() ? Integer.parseInt(word.group(1)) : current,
              number -> new Reading(new ArrayList<>()))
          .pieces()
          .add(new Piece(label.replaceFirst(""), piece.column(), piece.struck(), piece.remarks()));
    }
    return readings;
  }

  /** Removes spaces, bars and capitals, and puts raised and lowered digits on the line. */
  static String levelled(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC)
        .replaceAll("[\\s\\p{Cf}█|]", "")
        .replaceAll("\\p{Pd}", "-")
        .toLowerCase(Locale.ROOT);
  }

  String text() {
    return pieces.stream().map(Piece::text).collect(Collectors.joining(" ")).strip();
  }

  List<String> remarks() {
    return pieces.stream().flatMap(piece -> piece.remarks().stream()).distinct().toList();
  }

  Optional<Piece> holding(Sample sample) {
    return pieces.stream()
        .filter(
            piece ->
                sample.wholeLine()
                    ? !levelled(piece.text()).isEmpty()
                    : levelled(piece.text()).contains(sample.digits()))
        .findFirst();
  }
}

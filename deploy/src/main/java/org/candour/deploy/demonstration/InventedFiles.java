package org.candour.deploy.demonstration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.files.Attachments;
import org.candour.casework.files.SentFile;
import org.candour.casework.files.Where;
import org.candour.casework.packs.PackDesk;
import org.candour.casework.packs.PackOf;
import org.candour.printing.Passage;
import org.candour.printing.Printer;
import org.candour.printing.WordWriter;
import org.candour.printing.WrittenPaper;
import org.candour.spreadsheet.Column;
import org.candour.spreadsheet.Spreadsheet;

/** Generates small files for demo cases, in the formats that agencies really send. */
@ApplicationScoped
public class InventedFiles implements FilesAndPacks {
  private static final String MARKING = "INVENTED, FOR A DEMONSTRATION";
  private static final int WIDTH = 30;

  private final Attachments attachments;
  private final PackDesk packs;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected InventedFiles() {
    this.attachments = null;
    this.packs = null;
  }

  @Inject
  public InventedFiles(Attachments attachments, PackDesk packs) {
    this.attachments = attachments;
    this.packs = packs;
  }

  @Override
  public void attach(Who who, Where where, String name, List<List<String>> rows) {
    try {
      SentFile file = new SentFile(name, new ByteArrayInputStream(made(name, rows)));
      Script.done(attachments.attach(who, where, file, Terms.now()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void pack(Who who, PackOf of) {
    Script.done(packs.make(who, of));
  }

  static byte[] made(String name, List<List<String>> rows) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    if (name.endsWith(".xlsx")) {
      Spreadsheet.write(out, book -> book.sheet("Invented", columns(rows), sheet(rows)));
    } else if (name.endsWith(".docx")) {
      new WordWriter().write(paper(name, rows), out);
    } else {
      new Printer().print(paper(name, rows), out);
    }
    return out.toByteArray();
  }

  private static List<Column> columns(List<List<String>> rows) {
    return rows.get(0).stream().map(heading -> Column.text(heading, WIDTH)).toList();
  }

  private static Spreadsheet.Rows sheet(List<List<String>> rows) {
    return sheet -> {
      for (List<String> row : rows.subList(1, rows.size())) {
        sheet.row(row.toArray());
      }
    };
  }

  private static WrittenPaper paper(String name, List<List<String>> rows) {
    return new WrittenPaper(
        name.replaceFirst("\\.[a-z]+$", ""),
        MARKING,
        rows.stream().<Passage>map(row -> new Passage.Words(String.join(" ", row))).toList());
  }
}

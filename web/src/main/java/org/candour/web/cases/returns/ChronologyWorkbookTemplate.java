package org.candour.web.cases.returns;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;

/**
 * A workbook with the chronology's columns, either blank or filled with entries. All cells are text
 * so that dates stay as typed.
 */
public record ChronologyWorkbookTemplate(Field asked, List<Map<String, Value>> entries)
    implements SpreadsheetWriter.Content {
  private static final int EMPTY_ROWS = 200;

  public SpreadsheetDownload file() {
    return new SpreadsheetDownload("chronology", this);
  }

  @Override
  public void writeTo(SpreadsheetWriter workbook) throws IOException {
    List<SpreadsheetColumn> columns =
        asked.parts().stream()
            .map(GroupSubfield::field)
            .map(field -> SpreadsheetColumn.text(field.label(), narrative(field) ? 60 : 18))
            .toList();
    workbook.sheet("Chronology", columns, entries.isEmpty() ? this::empty : this::all);
  }

  private static boolean narrative(Field field) {
    return field.kind() == FieldKind.NARRATIVE;
  }

  private void all(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (Map<String, Value> entry : entries) {
      sheet.row(asked.parts().stream().map(part -> cell(part.field(), entry)).toArray());
    }
  }

  private void empty(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (int i = 0; i < EMPTY_ROWS; i++) {
      sheet.row(Collections.nCopies(asked.parts().size(), "").toArray());
    }
  }

  private static String cell(Field field, Map<String, Value> entry) {
    Value value = entry.get(field.id());
    return value == null ? "" : field.displayText(value);
  }
}

package org.candour.web.common.imports;

import jakarta.ws.rs.BadRequestException;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportChoices.ColumnText;
import org.candour.application.common.imports.ImportChoices.SheetChoice;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportPreview;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableCodec;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.TableLimits;
import org.candour.proof.ByteString;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The preview's form. It carries the file's tables, so the server stores nothing in between. */
record ImportForm(FormData data) {
  private static final String LEAVERS = "leavers";

  static String encode(TableFile file) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(TableCodec.encode(file));
  }

  /** Identifies what a preview showed, so that nothing else is saved in its place. */
  static String fingerprint(ImportPreview<?> preview) {
    List<Object> shown =
        List.of(
            preview.sheets().stream()
                .map(sheet -> List.of(sheet.included(), sheet.headingRow(), sheet.columns()))
                .toList(),
            preview.values().stream()
                .map(
                    match ->
                        List.of(
                            match.column(),
                            match.text(),
                            match.rows(),
                            match.value(),
                            match.sheet()))
                .toList(),
            preview.options(),
            preview.options().stream()
                .map(option -> preview.selectedOptions().contains(option.id()))
                .toList(),
            preview.leaverSigns(),
            preview.taken().size(),
            preview.guesses());
    return ByteString.utf8(shown.toString()).sha256().hex();
  }

  boolean hasTables() {
    return !data.verbatim("read").isEmpty();
  }

  TableFile tables() {
    try {
      return TableCodec.decode(Base64.getUrlDecoder().decode(data.verbatim("read")));
    } catch (IOException | IllegalArgumentException malformed) {
      throw new BadRequestException(malformed);
    }
  }

  String fileName() {
    return data.text("file-name");
  }

  boolean confirms() {
    return data.is("do", "take");
  }

  boolean showed(ImportPreview<?> preview) {
    return data.is("previewed", fingerprint(preview));
  }

  /** Returns the choices with the values matched as they were when the page was shown. */
  ImportChoices choicesBeforeMatching() {
    return choices("shown-value-");
  }

  ImportChoices choices() {
    return choices("value-");
  }

  private ImportChoices choices(String valueField) {
    Map<Integer, SheetChoice> sheets = new HashMap<>();
    for (int number = 1; number <= TableLimits.DEFAULT.sheets(); number++) {
      if (data.text("heading-" + number).matches("\\d{1,9}")) {
        sheets.put(number, sheet(number));
      }
    }
    Map<ColumnText, String> values = new HashMap<>();
    for (String index : data.after("value-column-")) {
      String sheet = data.text("value-sheet-" + index);
      values.put(
          new ColumnText(
              data.text("value-column-" + index),
              data.text("value-text-" + index),
              sheet.matches("\\d{1,9}") ? Integer.parseInt(sheet) : 0),
          data.text(valueField + index));
    }
    ImportChoices choices = new ImportChoices(sheets, values, Set.copyOf(data.all("option")));
    return data.is(LEAVERS, "no") ? choices.with(ImportOption.NO_LEAVERS) : choices;
  }

  FieldError leaversError() {
    return FieldError.input(
        LEAVERS,
        data.is(LEAVERS, "yes")
            ? "Leave out the people who have left, then update the preview"
            : "Select whether any of these marks a person who has left");
  }

  /** Matches the columns afresh if the user has moved the headings but changed no column. */
  private SheetChoice sheet(int number) {
    Map<String, String> columns = new HashMap<>();
    boolean matched = false;
    for (int column = 0; column < TableLimits.DEFAULT.columns(); column++) {
      String field = "column-" + number + "-" + Sheet.columnLetter(column);
      columns.put(Sheet.columnLetter(column), data.text(field));
      matched |= !data.is(field, data.text("shown-" + field));
    }
    String heading = data.text("heading-" + number);
    boolean moved = !data.is("shown-heading-" + number, heading) && !heading.equals("0");
    return new SheetChoice(
        Optional.of(data.is("sheet-" + number, "yes")),
        Optional.of(Integer.valueOf(heading)),
        moved && !matched ? Optional.empty() : Optional.of(columns));
  }
}

package org.candour.web.returns;

import jakarta.ws.rs.BadRequestException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.time.OnDate;

/**
 * Encodes imported chronology entries into a hidden field, so that nothing is saved until the user
 * confirms them. They come back as untrusted text and are validated like any other answer.
 */
final class ChronologyImportCodec {
  private static final int MAX_BYTES = 48 << 20;
  private static final String ROW_SEPARATOR = "\u001e";
  private static final String CELL_SEPARATOR = "\u001f";
  private static final String NOT_KNOWN = "\u001a";

  private ChronologyImportCodec() {}

  static String encode(Field field, List<Map<String, Value>> entries) {
    StringBuilder text = new StringBuilder();
    for (Map<String, Value> entry : entries) {
      for (GroupSubfield part : field.parts()) {
        Value value = entry.get(part.field().id());
        text.append(value == null ? "" : text(value)).append(CELL_SEPARATOR);
      }
      text.append(ROW_SEPARATOR);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (GZIPOutputStream zip = new GZIPOutputStream(out)) {
      zip.write(text.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException inMemory) {
      throw new UncheckedIOException(inMemory);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
  }

  private static String text(Value value) {
    if (value instanceof Value.NotKnown) {
      return NOT_KNOWN;
    }
    return value instanceof Value.Moment moment
        ? moment.when().day().toString()
        : value instanceof Value.Partly part ? part.toIsoString() : value.words();
  }

  /**
   * Decodes the entries.
   *
   * @throws BadRequestException if the value is malformed or too large
   */
  static List<Map<String, Value>> decode(Field field, String written) {
    try (GZIPInputStream zip =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(written)))) {
      byte[] text = zip.readNBytes(MAX_BYTES + 1);
      if (text.length > MAX_BYTES) {
        throw new BadRequestException();
      }
      List<Map<String, Value>> entries = new ArrayList<>();
      for (String entry : parts(new String(text, StandardCharsets.UTF_8), ROW_SEPARATOR)) {
        entries.add(entry(field, parts(entry, CELL_SEPARATOR)));
      }
      return entries;
    } catch (IOException | IllegalArgumentException | DateTimeException none) {
      throw new BadRequestException(none);
    }
  }

  private static List<String> parts(String text, String end) {
    List<String> parts = Arrays.asList(text.split(end, -1));
    return parts.subList(0, parts.size() - 1);
  }

  private static Map<String, Value> entry(Field field, List<String> cells) {
    Map<String, Value> entry = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(cells.size(), field.parts().size()); i++) {
      Field part = field.parts().get(i).field();
      if (!cells.get(i).isEmpty()) {
        entry.put(part.id(), value(part, cells.get(i)));
      }
    }
    return entry;
  }

  private static Value value(Field part, String text) {
    if (text.equals(NOT_KNOWN)) {
      return new Value.NotKnown();
    }
    if (part.kind() == FieldKind.YES_NO) {
      return new Value.YesNo(text.equals(new Value.YesNo(true).words()));
    }
    return part.kind() == FieldKind.DAY
        ? Value.Partly.parse(text)
            .orElseGet(() -> new Value.Moment(new OnDate(LocalDate.parse(text))))
        : new Value.Text(text);
  }
}

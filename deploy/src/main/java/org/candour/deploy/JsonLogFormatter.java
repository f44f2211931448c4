package org.candour.deploy;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import java.util.stream.Collectors;

/** Formats a log record as a single-line JSON object. */
public final class JsonLogFormatter extends Formatter {
  private static final int FIRST_PRINTABLE = 0x20;

  @Override
  public String format(LogRecord logRecord) {
    RedactedLogRecord logged = RedactedLogRecord.of(logRecord, formatMessage(logRecord));
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("time", logged.at());
    fields.put("level", logged.level());
    fields.put("request", logged.request());
    fields.put("logger", logged.logger());
    fields.put("message", logged.message());
    logged.event().forEach(fields::putIfAbsent);
    fields.put("fault", logged.fault());
    fields.values().removeIf(String::isEmpty);
    return fields.entrySet().stream()
        .map(field -> quoted(field.getKey()) + ":" + quoted(field.getValue()))
        .collect(Collectors.joining(",", "{", "}\n"));
  }

  /** Escapes by hand, because the launcher has no JSON library. */
  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int at = 0; at < text.length(); at++) {
      char character = text.charAt(at);
      if (character == '"' || character == '\\') {
        quoted.append('\\').append(character);
      } else if (character < FIRST_PRINTABLE || Character.isSurrogate(character)) {
        quoted.append(String.format("\\u%04x", (int) character));
      } else {
        quoted.append(character);
      }
    }
    return quoted.append('"').toString();
  }
}

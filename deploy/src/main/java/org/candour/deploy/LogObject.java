package org.candour.deploy;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import java.util.stream.Collectors;

/** Formats a log record as a single-line JSON object. */
public final class LogObject extends Formatter {
  private static final int PRINTED = 0x20;

  @Override
  public String format(LogRecord said) {
    Logged logged = Logged.of(said, formatMessage(said));
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("time", logged.at());
    fields.put("level", logged.level());
    fields.put("request", logged.request());
    fields.put("logger", logged.from());
    fields.put("message", logged.says());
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
      char sign = text.charAt(at);
      if (sign == '"' || sign == '\\') {
        quoted.append('\\').append(sign);
      } else if (sign < PRINTED || Character.isSurrogate(sign)) {
        quoted.append(String.format("\\u%04x", (int) sign));
      } else {
        quoted.append(sign);
      }
    }
    return quoted.append('"').toString();
  }
}

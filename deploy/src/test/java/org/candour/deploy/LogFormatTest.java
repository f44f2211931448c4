package org.candour.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.Settings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A log record")
class LogFormatTest {
  private static final String NAME = "Zerubbabel";

  private static LogRecord failed() {
    LogRecord said = new LogRecord(Level.SEVERE, "it failed: “{0}”\n\"so\"");
    said.setParameters(new Object[] {7});
    said.setLoggerName("org.example.Library");
    said.setInstant(Instant.parse("2026-07-14T09:15:00.123456Z"));
    said.setThrown(new IllegalStateException("could not write " + NAME, new Exception(NAME)));
    return said;
  }

  /** Formats the record as if on a thread that is handling a request. */
  private static String answering(Formatter format) {
    Thread thread = Thread.currentThread();
    String before = thread.getName();
    thread.setName("request k7m2x9qr");
    try {
      return format.format(failed());
    } finally {
      thread.setName(before);
    }
  }

  @Test
  void is_a_line_with_the_request_that_it_belongs_to() {
    String line = answering(new LogLine());
    assertTrue(
        line.startsWith(
            "2026-07-14T09:15:00.123Z SEVERE [k7m2x9qr] org.example.Library: it failed"),
        line);
  }

  @Test
  void quotes_nothing_that_a_library_was_given_by_a_request() {
    String line = answering(new LogLine());
    assertFalse(line.contains(NAME), line);
    assertTrue(line.contains("\njava.lang.IllegalStateException\n\tat "), line);
    assertTrue(new LogLine().format(failed()).contains(NAME), "behind the pages it says why");
  }

  @Test
  void is_an_object_in_one_line_where_programs_read_it() throws Exception {
    String line = answering(new LogObject());
    assertEquals(line.length() - 1, line.indexOf('\n'));
    JsonNode object = new ObjectMapper().readTree(line);
    assertEquals("k7m2x9qr", object.path("request").asText());
    assertEquals("it failed: “7”\n\"so\"", object.path("message").asText());
    assertEquals("2026-07-14T09:15:00.123Z", object.path("time").asText());
    assertTrue(object.path("fault").asText().startsWith("java.lang.IllegalStateException\n"));
  }

  @Test
  void is_in_no_third_format() throws CannotStart {
    assertEquals(LogFormat.TEXT, LogFormat.by(new Settings(new Properties(), Map.of())));
    Settings xml = new Settings(new Properties(), Map.of("CANDOUR_LOG_FORMAT", "xml"));
    assertThrows(CannotStart.class, () -> LogFormat.by(xml));
  }
}

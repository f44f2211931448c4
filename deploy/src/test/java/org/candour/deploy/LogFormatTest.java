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
import org.candour.application.common.security.SecurityLogEntry;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A log record")
class LogFormatTest {
  private static final String NAME = "Zerubbabel";

  private static LogRecord failed() {
    LogRecord logRecord = new LogRecord(Level.SEVERE, "it failed: “{0}”\n\"so\"");
    logRecord.setParameters(new Object[] {7});
    logRecord.setLoggerName("org.example.Library");
    logRecord.setInstant(Instant.parse("2026-07-14T09:15:00.123456Z"));
    logRecord.setThrown(new IllegalStateException("could not write " + NAME, new Exception(NAME)));
    return logRecord;
  }

  /** Formats the record as if on a thread that is handling a request. */
  private static String formatInRequest(Formatter format) {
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
    String line = formatInRequest(new TextLogFormatter());
    assertTrue(
        line.startsWith(
            "2026-07-14T09:15:00.123Z SEVERE [k7m2x9qr] org.example.Library: it failed"),
        line);
  }

  @Test
  void omits_request_input_quoted_by_a_library() {
    String line = formatInRequest(new TextLogFormatter());
    assertFalse(line.contains(NAME), line);
    assertTrue(line.contains("\njava.lang.IllegalStateException\n\tat "), line);
    assertTrue(
        new TextLogFormatter().format(failed()).contains(NAME), "behind the pages it says why");
  }

  @Test
  void is_a_single_line_object_in_json_format() throws Exception {
    String line = formatInRequest(new JsonLogFormatter());
    assertEquals(line.length() - 1, line.indexOf('\n'));
    JsonNode object = new ObjectMapper().readTree(line);
    assertEquals("k7m2x9qr", object.path("request").asText());
    assertEquals("it failed: “7”\n\"so\"", object.path("message").asText());
    assertEquals("2026-07-14T09:15:00.123Z", object.path("time").asText());
    assertTrue(object.path("fault").asText().startsWith("java.lang.IllegalStateException\n"));
  }

  @Test
  void has_the_fields_of_a_security_event_on_one_line() throws Exception {
    LogRecord signIn = new LogRecord(Level.INFO, "A user signed in.");
    signIn.setLoggerName(SecurityLogEntry.LOGGER);
    signIn.setParameters(new Object[] {Map.of("event", "sign-in", "person", "mo\nforged")});

    JsonNode object = new ObjectMapper().readTree(new JsonLogFormatter().format(signIn));
    assertEquals("sign-in", object.path("event").asText());
    assertEquals("mo\nforged", object.path("person").asText());
    String text = new TextLogFormatter().format(signIn);
    assertTrue(text.contains(" event=sign-in") && text.contains(" person=mo_forged"), text);
  }

  @Test
  void has_no_other_format() throws StartupException {
    assertEquals(
        LogFormat.TEXT, LogFormat.fromSettings(new LauncherSettings(new Properties(), Map.of())));
    LauncherSettings xml =
        new LauncherSettings(new Properties(), Map.of("CANDOUR_LOG_FORMAT", "xml"));
    assertThrows(StartupException.class, () -> LogFormat.fromSettings(xml));
  }
}

package org.candour.application.common.security;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.jspecify.annotations.Nullable;

/**
 * One line of the security log. Its fields are ids and fixed codes, never text that a user typed.
 *
 * <p>The fields are the log record's only parameter, as a map, because the formatters are loaded by
 * the launcher and cannot see the application's classes. They add the request id.
 */
public final class SecurityLogEntry {
  /** The name of the logger. */
  public static final String LOGGER = "org.candour.security";

  private static final Logger LOG = Logger.getLogger(LOGGER);

  private final SecurityEvent event;
  private final Map<String, String> fields = new LinkedHashMap<>();

  private SecurityLogEntry(SecurityEvent event) {
    this.event = event;
    fields.put("event", event.code());
  }

  public static SecurityLogEntry of(SecurityEvent event) {
    return new SecurityLogEntry(event);
  }

  /** Sets the partnership. Pass only one that exists: an id in a URL could be any text. */
  public SecurityLogEntry in(PartnershipId partnership) {
    return with("partnership", partnership.value());
  }

  /** Sets the user who acted. */
  public SecurityLogEntry by(PersonId person) {
    return with("person", person.value());
  }

  /** Sets the person whom the event affects. */
  public SecurityLogEntry about(PersonId person) {
    return with("subject", person.value());
  }

  /** Sets the constant that says why, or which kind of the event this is. */
  public SecurityLogEntry because(Enum<?> reason) {
    return with("reason", reason.name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  /** Adds another id or code. */
  public SecurityLogEntry with(String field, String value) {
    fields.put(field, value);
    return this;
  }

  /** Writes the line with the event's usual message. */
  public void log() {
    log(event.message() + ".", null);
  }

  /** Writes the line with a more specific message, which must hold no personal data. */
  public void log(String message, @Nullable Throwable cause) {
    LogRecord line = new LogRecord(event.level(), message);
    line.setLoggerName(LOGGER);
    line.setParameters(new Object[] {new LinkedHashMap<>(fields)});
    line.setThrown(cause);
    LOG.log(line);
  }
}

package org.candour.application.common.journal;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEvent;

/**
 * A line of the {@link RecoveryLog}: a protection, and the entry that recorded it.
 *
 * @param hash the entry's hash, which tells whether a restored database has it
 */
public record LoggedProtection(
    String subject, long sequence, String hash, Instant recorded, Protection protection) {
  private static final String PREFIX = "entry";

  /** Identifies the line. Its text does not, because nodes write a set in different orders. */
  List<Object> id() {
    return List.of(hash, protection.key());
  }

  String line() {
    try {
      return String.join(
          " ",
          PREFIX,
          subject,
          Long.toString(sequence),
          hash,
          recorded.toString(),
          JournalFormat.JSON.writerFor(JournalEvent.class).writeValueAsString(protection.event()));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Empty for another kind of line, or one that a power failure cut short. */
  static Optional<LoggedProtection> parse(String line) {
    String[] parts = line.split(" ", 6);
    if (parts.length < 6 || !parts[0].equals(PREFIX)) {
      return Optional.empty();
    }
    try {
      return Protection.in(JournalFormat.JSON.readValue(parts[5], JournalEvent.class)).stream()
          .findFirst()
          .map(
              protection ->
                  new LoggedProtection(
                      parts[1],
                      Long.parseLong(parts[2]),
                      parts[3],
                      Instant.parse(parts[4]),
                      protection));
    } catch (JsonProcessingException | NumberFormatException | DateTimeParseException incomplete) {
      return Optional.empty();
    }
  }
}

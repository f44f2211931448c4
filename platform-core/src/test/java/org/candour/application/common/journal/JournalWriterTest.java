package org.candour.application.common.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A deadline is stored")
class JournalWriterTest {
  @Test
  void with_its_anchor_entry_and_timestamp() {
    assertEquals(
        "7@2026-01-15T00:00:00Z",
        JournalWriter.occurrence(7, Instant.parse("2026-01-15T00:00:00Z")));
  }

  @Test
  void however_far_ahead_it_lies() {
    assertEquals(
        "7@3000-01-01T00:00:00Z",
        JournalWriter.occurrence(7, Instant.parse("3000-01-01T00:00:00Z")));
  }
}

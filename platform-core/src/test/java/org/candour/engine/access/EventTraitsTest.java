package org.candour.engine.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.SealedTypes;
import org.candour.domain.journal.JournalEvent;
import org.junit.jupiter.api.Test;

class EventTraitsTest {
  private static final Set<Audience> BEYOND_READERS =
      Set.of(Audience.ACTION, Audience.MEETING, Audience.MEETING_PAPERS);

  @Test
  void an_entry_that_holds_text_says_how_far_it_travels() {
    assertThat(SealedTypes.leaves(JournalEvent.class))
        .isNotEmpty()
        .filteredOn(kind -> EventTraits.of(kind).reach() == Reach.NO_TEXT)
        .noneMatch(
            kind ->
                Stream.of(kind.getRecordComponents())
                    .anyMatch(part -> part.getName().equals("answers")));
  }

  /** A comment on minutes is read only by those who read every case on the agenda. */
  @Test
  void text_for_a_wider_audience_is_checked() {
    assertThat(SealedTypes.leaves(JournalEvent.class))
        .filteredOn(kind -> BEYOND_READERS.contains(EventTraits.of(kind).audience()))
        .filteredOn(
            kind ->
                Set.of(Reach.CONFINED, Reach.SHARED_IN_MATTER)
                    .contains(EventTraits.of(kind).reach()))
        .extracting(Class::getSimpleName)
        .containsExactly("MinutesAnswered");
  }

  @Test
  void there_is_no_default() {
    assertThatThrownBy(() -> EventTraits.of(String.class)).hasMessageContaining("No traits");
  }
}

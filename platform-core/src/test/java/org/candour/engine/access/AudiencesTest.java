package org.candour.engine.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.candour.application.command.SealedTypes;
import org.candour.domain.journal.JournalEvent;
import org.junit.jupiter.api.Test;

class AudiencesTest {
  @Test
  void every_kind_of_journal_entry_has_an_audience() {
    assertThat(SealedTypes.leaves(JournalEvent.class)).isNotEmpty().allSatisfy(Audiences::of);
  }

  @Test
  void there_is_no_default_audience() {
    assertThatThrownBy(() -> Audiences.of(String.class)).hasMessageContaining("No audience");
  }
}

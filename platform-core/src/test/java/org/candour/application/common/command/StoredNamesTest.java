package org.candour.application.common.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import org.candour.application.common.journal.JournalFormat;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.storage.Stored;
import org.junit.jupiter.api.Test;

class StoredNamesTest {
  @Stored
  record Renamed(String kept, @Stored("before") String after) {}

  record Unannotated(String text) {}

  @Test
  void a_renamed_component_is_written_and_read_under_its_stored_name()
      throws JsonProcessingException {
    String json = "{\"kept\":\"a\",\"before\":\"b\"}";

    assertThat(JournalFormat.JSON.writeValueAsString(new Renamed("a", "b"))).isEqualTo(json);
    assertThat(JournalFormat.JSON.readValue(json, Renamed.class)).isEqualTo(new Renamed("a", "b"));
  }

  @Test
  void a_record_without_the_annotation_cannot_be_serialised() {
    assertThatThrownBy(() -> JournalFormat.JSON.writeValueAsString(new Unannotated("a")))
        .hasMessageContaining("without a @Stored annotation");
  }

  @Test
  void a_type_name_has_no_default() {
    assertThatThrownBy(() -> StoredNames.of(Renamed.class)).hasMessageContaining("needs a name");
  }

  @Test
  void a_property_that_is_not_a_component_has_no_name() {
    assertThatThrownBy(() -> StoredNames.component(Renamed.class, "empty"))
        .hasMessageContaining("not a component");
  }

  @Test
  void events_and_commands_have_unique_stored_names() {
    assertThat(SealedTypes.leaves(JournalEvent.class).map(StoredNames::of))
        .isNotEmpty()
        .doesNotHaveDuplicates();
    assertThat(SealedTypes.leaves(Command.class).map(StoredNames::of))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }
}

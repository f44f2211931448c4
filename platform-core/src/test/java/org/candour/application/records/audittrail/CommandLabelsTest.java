package org.candour.application.records.audittrail;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.application.common.command.Command;
import org.candour.application.common.command.SealedTypes;
import org.candour.application.common.command.StoredNames;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A refused command")
class CommandLabelsTest {
  @Test
  void has_a_label_for_every_command_type() {
    assertThat(SealedTypes.leaves(Command.class).map(StoredNames::of))
        .isNotEmpty()
        .allSatisfy(name -> assertThat(CommandLabels.label(name)).isNotBlank().isNotEqualTo(name));
  }

  @Test
  void is_described_by_its_annotation() {
    assertThat(CommandLabels.label("Refer")).isEqualTo("Refer a case");
  }

  @Test
  void falls_back_to_the_stored_name_of_an_unknown_command() {
    assertThat(CommandLabels.label("FromANewerRelease")).isEqualTo("FromANewerRelease");
  }
}

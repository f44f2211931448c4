package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.document.read.visible.VisibleText;
import org.candour.document.write.pdf.Booklet;
import org.junit.jupiter.api.Test;

class PackLayoutTest {
  @Test
  void keeps_the_notes_on_a_file() {
    Booklet.Place place =
        new Booklet.Place(
            2,
            1,
            List.of(),
            Optional.empty(),
            Set.of(),
            List.of(VisibleText.CONCEALED, VisibleText.SYMBOL));
    PackLayout layout = new PackLayout(2, List.of(new PackLayout.Slot("file/1", place)), true);

    assertThat(PackLayout.read(layout.serialise())).isEqualTo(layout);
  }
}

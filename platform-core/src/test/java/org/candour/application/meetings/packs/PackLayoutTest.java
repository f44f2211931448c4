package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.document.read.visible.VisibleText;
import org.candour.document.write.pdf.Booklet;
import org.candour.proof.ByteString;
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
    PackLayout layout =
        new PackLayout(
            2, List.of(new PackLayout.Slot("file/1", place.withHeight(40))), 2, 8, true, true);

    assertThat(PackLayout.read(layout.serialise())).isEqualTo(layout);
  }

  @Test
  void adds_only_a_line_that_release_1_2_0_reads_as_a_paper_without_pages() {
    Booklet.Place place = new Booklet.Place(2, 1, List.of(2), Optional.empty()).withHeight(40);
    PackLayout layout =
        new PackLayout(2, List.of(new PackLayout.Slot("c/1", place)), 2, 8, false, false);

    assertThat(layout.serialise().utf8()).isEqualTo("2\nc/1 2 1 - 2 \nlayout 0 0 - 2,8,0,40 ");
  }

  @Test
  void one_without_that_line_is_an_older_layout() {
    PackLayout layout = PackLayout.read(ByteString.utf8("3\nc/1 3 1 - 3"));

    assertThat(layout.isCurrent()).isFalse();
    assertThat(layout.frontPages()).isEqualTo(2);
  }
}

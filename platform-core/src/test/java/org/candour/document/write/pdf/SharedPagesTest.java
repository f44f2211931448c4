package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Short parts of a booklet")
class SharedPagesTest {
  private static List<Integer> firstPages(List<Booklet.Part> parts) throws IOException {
    return new PdfPrinter()
            .print(
                new Booklet("Pack", List.of(), "OFFICIAL", "Page", 0, parts, places -> List.of()),
                Optional.empty(),
                OutputStream.nullOutputStream(),
                progress -> {})
            .places()
            .stream()
            .map(Booklet.Place::first)
            .toList();
  }

  @Test
  @Tag("long")
  void share_the_same_pages_in_a_copy_from_which_they_are_withheld() throws IOException {
    List<Booklet.Part> parts =
        SharedPages.in(
            Collections.nCopies(
                5,
                new Booklet.Part(
                    "",
                    "Nil return",
                    "",
                    new Booklet.Body.Written(List.of(new Passage.Words("Not known."))),
                    0)));
    Booklet.Part withheld =
        new Booklet.Part(
            "", "Not in this copy", "", new Booklet.Body.Missing("No access. ".repeat(14)), 1);

    assertThat(firstPages(parts))
        .containsExactly(3, 3, 3, 3, 4)
        .isEqualTo(
            firstPages(parts.stream().map(part -> withheld.runningOn(part.runsOn())).toList()));
  }
}

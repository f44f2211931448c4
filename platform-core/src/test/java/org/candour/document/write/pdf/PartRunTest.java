package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Part;
import org.candour.document.write.pdf.Booklet.Place;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Parts of a booklet that run on")
class PartRunTest {

  private static Part reply(int number) {
    Passage answer =
        new Passage.Words("They were seen at home. ".repeat(number == 2 ? 260 : 30 + number * 7));
    Passage rows =
        new Passage.Labelled(
            "Agency " + number, "", List.of(Passage.Labelled.Row.asked("What is known?", answer)));
    return new Part("", "Returns", "", new Body.Written(List.of(rows)), 0).runningOn(number < 7);
  }

  @Test
  void keep_their_pages_in_a_copy_from_which_half_are_withheld() throws IOException {
    List<Part> parts = IntStream.range(0, 8).mapToObj(PartRunTest::reply).toList();
    PrintedFile whole = PrintedFile.of(parts.toArray(Part[]::new));
    assertThat(whole.places.get(1).first()).isEqualTo(whole.place().first());
    assertThat(whole.places.get(2).pages()).isGreaterThan(1);

    List<Part> copy = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      Place place = whole.places.get(i);
      Body body = i % 2 == 0 ? new Body.Missing("Withheld.") : parts.get(i).body();
      copy.add(
          new Part(
                  "",
                  i % 2 == 0 ? "Not in this copy" : "Returns",
                  "",
                  body,
                  place.first() + place.pages() - whole.place().first())
              .withHeight(place.height()));
    }
    PrintedFile half = PrintedFile.of(copy.toArray(Part[]::new));

    for (int i = 1; i < parts.size(); i += 2) {
      assertThat(half.places.get(i)).isEqualTo(whole.places.get(i));
    }
    assertThat(half.text()).contains("Returns Withheld.", "Agency 7").doesNotContain("Agency 2");
  }

  @Test
  void a_part_can_give_the_page_of_a_later_one() throws IOException {
    Body summary =
        new Body.Referring(
            places ->
                List.of(
                    new Passage.Words("A line.\n".repeat(70)),
                    new Passage.Words("See page " + places.get(1).first() + ".")));
    PrintedFile printed = PrintedFile.of(new Part("", "Summary", "", summary, 0), reply(7));

    assertThat(printed.places).extracting(Place::first).containsExactly(3, 5);
    assertThat(printed.text())
        .containsSubsequence("Summary", "See page 5.", "Page 4 of 5", "Agency 7");
  }
}

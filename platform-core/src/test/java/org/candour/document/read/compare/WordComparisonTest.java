package org.candour.document.read.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.document.read.text.DocumentText;
import org.candour.document.read.text.DocumentText.Block;
import org.candour.document.read.text.Remarks;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Comparing a document with its PDF copy")
class WordComparisonTest {
  private static final String TEXT = "The officer did not share 15 concerns with the school.";

  private static Block paragraph(String text, String... remarks) {
    return new DocumentText.Paragraph(text, "", List.of(remarks));
  }

  private static Block table(String... rows) {
    return new DocumentText.Table(
        Stream.of(rows)
            .map(
                row ->
                    Stream.of(row.split("\\|"))
                        .map(
                            cell -> new DocumentText.TableCell(List.of(paragraph(cell)), "", false))
                        .toList())
            .toList());
  }

  private static OriginalWords document(List<Block> body, String... margins) {
    List<Block> all = new ArrayList<>(body);
    Stream.of(margins).forEach(margin -> all.add(paragraph(margin)));
    return OriginalWords.of(new DocumentText(all, Set.of(), List.of(), body));
  }

  private static List<String> differences(OriginalWords original, String... pages) {
    return WordComparison.of(original, List.of(pages)).stream()
        .map(found -> found.original() + ">" + found.copy())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "The officer did share 15 concerns with the school., not>",
    "The officer did not share 1.5 concerns with the school., 15>1 5",
    "The officer did not share 15 concerns with the school. Fern was seven., >Fern was seven",
    "Draft. The officer did not share 15 concerns with the school., >Draft",
    "The officer did not share 15 concerns with the, school>"
  })
  void finds_a_changed_word(String copy, String expected) {
    assertThat(differences(document(List.of(paragraph(TEXT))), copy)).containsExactly(expected);
  }

  @Test
  void gives_the_page_and_the_words_before() {
    assertThat(
            WordComparison.of(
                document(List.of(paragraph(TEXT))),
                List.of("The officer did not", "share 16 concerns with the school.")))
        .containsExactly(
            new WordComparison.Difference(Optional.of(2), "The officer did not share", "15", "16"));
  }

  @Test
  void allows_for_lines_hyphens_ligatures_capitals_and_bullets() {
    assertThat(
            differences(
                document(List.of(paragraph(TEXT))),
                "• THE of\uFB01cer did not\nshare 15 con-\ncerns with the sch\u00ADool"))
        .isEmpty();
  }

  @Test
  void allows_for_headers_and_page_numbers_but_not_for_a_header_that_was_added() {
    String[] pages = {
      "The review\nThe officer did not\nPage 1 of 2",
      "The review\nshare 15 concerns with the school.\nPage 2 of 2"
    };

    assertThat(differences(document(List.of(paragraph(TEXT)), "The review", "Page 7 of 9"), pages))
        .isEmpty();
    assertThat(differences(document(List.of(paragraph(TEXT)), "Page 7 of 9"), pages))
        .singleElement()
        .asString()
        .contains("review");
  }

  @Test
  void keeps_a_line_of_the_text_that_looks_like_a_header() {
    OriginalWords original =
        document(
            List.of(
                paragraph("Finding 1"),
                paragraph(TEXT),
                paragraph("Finding 2"),
                paragraph("No one rang.")));

    assertThat(differences(original, "Finding 1\n" + TEXT, "Finding 2\nNo one rang.")).isEmpty();
    assertThat(differences(original, "Finding 1\n" + TEXT, "Finding 3\nNo one rang."))
        .containsExactly("Finding 2>");
  }

  @Test
  void compares_a_footnote_wherever_it_is_printed() {
    OriginalWords original =
        document(List.of(paragraph(TEXT, Remarks.FOOTNOTE)), "See section 47 of the Act.");
    String start = "The officer1 did not share 15 concerns with\n";

    assertThat(differences(original, start + "1 See section 47 of the Act.", "the school."))
        .isEmpty();
    assertThat(differences(original, start + "1 See section 17 of the Act.", "the school."))
        .containsExactly(">17");
    assertThat(differences(original, TEXT)).containsExactly("See section 47 of the Act>");
  }

  @Test
  void allows_for_a_row_that_runs_on_but_not_for_cells_that_change_places() {
    OriginalWords original =
        document(
            List.of(
                table(
                    "Action|Owner",
                    "Audit ten missed appointments|Hospital safeguarding lead",
                    "Brief staff|Police")));

    assertThat(
            differences(
                original,
                "Action Owner\nAudit ten\nHospital",
                "Action Owner\nmissed appointments\nsafeguarding lead\nBrief staff Police"))
        .isEmpty();
    assertThat(
            differences(
                original,
                "Action Owner\nAudit ten missed appointments Police\nBrief staff Hospital safeguarding lead"))
        .isNotEmpty();
  }

  @Test
  void allows_for_a_text_box_but_not_for_answers_that_change_places() {
    assertThat(
            differences(
                document(List.of(paragraph("I wanted someone to listen"), paragraph(TEXT))),
                TEXT + "\nI wanted someone to listen"))
        .isEmpty();
    assertThat(
            differences(
                document(List.of(paragraph("Yes"), paragraph(TEXT), paragraph("No"))),
                "No\n" + TEXT + "\nYes"))
        .hasSize(2);
  }

  private static List<String> longReport(int seed) {
    Random random = new Random(seed);
    return IntStream.range(0, 200)
        .mapToObj(
            page ->
                random
                    .ints(500, 0, 676)
                    .mapToObj(n -> "" + (char) ('a' + n / 26) + (char) ('a' + n % 26))
                    .collect(Collectors.joining(" ")))
        .toList();
  }

  @Test
  @Tag("long")
  void finds_one_word_in_200_pages_and_stops_listing_when_everything_differs() {
    List<String> pages = longReport(1);
    OriginalWords original =
        document(pages.stream().map(WordComparisonTest::paragraph).toList(), "Official");
    String[] copy =
        IntStream.range(0, 200)
            .mapToObj(
                page ->
                    "Official\n" + pages.get(page) + (page == 150 ? " never\n" : "\n") + (page + 1))
            .toArray(String[]::new);

    assertThat(differences(original, copy)).containsExactly(">never");
    assertThat(differences(original, "Canteen menu"))
        .singleElement()
        .asString()
        .endsWith("(and 99,960 more)>Canteen menu");
    assertThat(WordComparison.of(original, longReport(2))).hasSize(1);
  }
}

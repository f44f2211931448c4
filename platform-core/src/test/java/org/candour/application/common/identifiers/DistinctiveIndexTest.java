package org.candour.application.common.identifiers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.time.PartialDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Searching many cases' distinctive details")
class DistinctiveIndexTest {
  private static final List<String> FIRST =
      List.of("Sam", "Will", "Al", "Siân", "Zoë", "Tobias", "Mia Jane", "Dr Ada", "Child", "Li");
  private static final List<String> LAST =
      List.of("Reed", "Young", "O’Brien", "Holt-Varga", "de Souza", "Ng", "Quarrie", "Łukasz");
  private static final List<String> FORMS =
      List.of("FIRST LAST", "LAST, FIRST", "FIRST LAST (lives with her aunt)", "FIRST");
  private static final List<String> ADDRESSES =
      List.of("14 Larch Road, Ashmere AS1 2BC", "Flat 2, 7a St John's Close", "The Old Mill");
  private static final List<String> REFERENCES = List.of("943 476 5919", "NP-0417", "A1");
  private static final List<String> WRITTEN =
      List.of(
          "FIRST LAST",
          "LAST, FIRST",
          "FIRST Peter LAST",
          "FIRST (Toby) LAST",
          "FIRSTLAST",
          "FIRST LASTs",
          "FIRST LAST’s",
          "Surname: LAST First name: FIRST",
          "FIRST and LAST",
          "example.org/FIRSTLAST",
          "Si‰n LAST",
          "FIRST OÕBrien",
          "14 Larch Rd",
          "AS12BC",
          "7a St Johns Close",
          "9434765919",
          "np 0417",
          "born on 14 March 2019",
          "died 2/1/24",
          "the visit was missed",
          "will young people come");

  private final Random random = new Random(6);

  @Test
  void finds_exactly_what_the_plain_search_finds() {
    List<CaseIdentifiers> cases = Stream.generate(this::someCase).limit(25).toList();
    List<DistinctiveSearch> searches = cases.stream().map(DistinctiveSearch::new).toList();
    DistinctiveIndex index = new DistinctiveIndex(searches);
    int hits = 0;
    int skipped = 0;
    for (int round = 0; round < 250; round++) {
      String written = someText();
      IndexedText text = new IndexedText(written);
      BitSet candidates = index.candidates(text);
      List<List<Hit>> found = new ArrayList<>();
      for (int position = 0; position < cases.size(); position++) {
        found.add(candidates.get(position) ? searches.get(position).in(text) : List.of());
      }
      assertThat(found)
          .as(written)
          .isEqualTo(
              cases.stream().map(each -> new PlainDistinctiveSearch(each).in(text)).toList());
      hits += found.stream().mapToInt(List::size).sum();
      skipped += cases.size() - candidates.cardinality();
    }
    assertThat(hits).isGreaterThan(300);
    assertThat(skipped).isGreaterThan(1000);
  }

  private CaseIdentifiers someCase() {
    CaseIdentifiers details = CaseIdentifiers.none();
    details.names().add(withName(oneOf(FORMS)));
    details.names().add(withName(oneOf(FORMS)));
    details.addresses().add(oneOf(ADDRESSES));
    details.references().add(oneOf(REFERENCES));
    details.births().add(PartialDate.of(LocalDate.of(2019, 3, 13 + random.nextInt(3))));
    details.deaths().add(PartialDate.of(LocalDate.of(2024, 1, 1 + random.nextInt(3))));
    return details;
  }

  private String someText() {
    String text =
        Stream.generate(() -> withName(oneOf(WRITTEN)))
            .limit(1 + random.nextInt(2))
            .collect(Collectors.joining(oneOf(List.of(" ", ". ", "\n"))));
    return oneOf(List.of(text, text, text.toLowerCase(Locale.ROOT), text.toUpperCase(Locale.ROOT)));
  }

  private String withName(String form) {
    return form.replace("FIRST", oneOf(FIRST)).replace("LAST", oneOf(LAST));
  }

  private String oneOf(List<String> all) {
    return all.get(random.nextInt(all.size()));
  }
}

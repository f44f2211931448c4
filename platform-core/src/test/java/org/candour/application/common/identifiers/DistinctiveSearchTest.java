package org.candour.application.common.identifiers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.Set;
import org.candour.domain.time.PartialDate;
import org.candour.engine.protections.RestrictedWords;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DistinctiveSearchTest {
  private static final DistinctiveSearch SEARCH =
      new DistinctiveSearch(
          new CaseIdentifiers(
              Set.of("Sam James Reed", "Will Young", "A boy of seven"),
              Set.of(PartialDate.of(LocalDate.of(2019, 3, 14))),
              Set.of(),
              Set.of("14 Larch Road, Ashmere AS1 2BC"),
              Set.of("Millbrook School"),
              Set.of("943 476 5919"),
              new LinkedHashSet<>(),
              RestrictedWords.NONE));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sam Reed",
        "REED, Sam",
        "example.org/justiceforsamreed",
        "Will Young",
        "born on 14 March 2019",
        "DOB 14/03/19",
        "14 Larch Rd",
        "AS1 2BC",
        "9434765919"
      })
  void finds(String text) {
    assertThat(SEARCH.in(new IndexedText("See " + text + "."))).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sam and Councillor Reed",
        "Will young people come?",
        "a boy of seven",
        "We met on 14 March 2019",
        "Lighting in Larch Road",
        "Millbrook School"
      })
  void passes(String text) {
    assertThat(SEARCH.in(new IndexedText(text))).isEmpty();
  }
}

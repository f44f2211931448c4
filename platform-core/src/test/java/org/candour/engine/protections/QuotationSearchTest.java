package org.candour.engine.protections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.engine.protections.QuotationSearch.Sought;
import org.candour.engine.validation.Journal;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The quick search for protected words")
class QuotationSearchTest {
  private final GeneratedCase generated = new GeneratedCase(new Random(1));

  @Test
  void finds_what_a_search_for_each_source_in_turn_finds() {
    List<Sought> sought = new ArrayList<>();
    for (String address : GeneratedCase.ADDRESSES) {
      sought.add(new Sought(new AnswerKey(1, address), RestrictedWords.ofAddress(address)));
      String text = generated.text();
      sought.add(new Sought(new AnswerKey(2, text), RestrictedWords.of(text, List.of())));
    }
    QuotationSearch search = new QuotationSearch(sought);
    int found = 0;
    for (int trial = 0; trial < 200; trial++) {
      AnswerText text = new AnswerText(new AnswerKey(3, "note"), "", generated.text());
      List<QuotedWords> inTurn =
          sought.stream()
              .flatMap(
                  each ->
                      each.words().in(text.text()).stream()
                          .map(span -> text.quoting(span, each.source())))
              .toList();

      assertThat(search.in(List.of(text))).as(text.text()).isEqualTo(inTurn);
      found += inTurn.size();
    }
    assertThat(found).isGreaterThan(200);
  }

  @Test
  void finds_after_each_save_what_a_new_search_finds_even_if_a_save_was_rolled_back() {
    int found = 0;
    for (int trial = 0; trial < 8; trial++) {
      Journal journal = GeneratedCase.referred();
      for (int save = 0; save < 25; save++) {
        Journal rolledBack = generated.next(journal);
        journal = generated.next(journal);
        for (Journal each : List.of(rolledBack, journal)) {
          RestrictedContent kept = RestrictedContent.in(each);
          RestrictedContent fresh = RestrictedContent.in(List.copyOf(each));

          assertThat(kept.quotations()).isEqualTo(fresh.quotations());
          assertThat(kept.words()).isEqualTo(fresh.words());
          found += fresh.quotations().size();
        }
      }
    }
    assertThat(found).isGreaterThan(500);
  }
}

package org.candour.application.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.application.request.PartnershipData.Journal;
import org.candour.engine.CaseScenario;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A cache with room for two journals")
class RecentJournalsTest {
  private static final Journal JOURNAL =
      new Journal(CaseScenario.referred().caseFile().journal(), Journal.empty().head());

  private final RecentJournals cache = new RecentJournals(2L * JOURNAL.entries().size());

  @Test
  void evicts_the_least_recently_used_for_a_case_that_is_opened() {
    cache.put(List.of("a"), JOURNAL);
    cache.put(List.of("b"), JOURNAL);
    assertThat(cache.get(List.of("a"))).isPresent();

    cache.put(List.of("c"), JOURNAL);

    assertThat(cached("a", "b", "c")).containsExactly("a", "c");
  }

  @Test
  void evicts_nothing_for_the_cases_of_a_list() {
    cache.put(List.of("a"), JOURNAL);

    cache.putIfRoom(List.of("b"), JOURNAL);
    cache.putIfRoom(List.of("c"), JOURNAL);

    assertThat(cached("a", "b", "c")).containsExactly("a", "b");
  }

  @Test
  void replaces_an_outdated_journal_even_when_full() {
    Journal other = new Journal(JOURNAL.entries(), JOURNAL.head().sha256());
    cache.put(List.of("a"), JOURNAL);
    cache.put(List.of("b"), JOURNAL);

    cache.putIfRoom(List.of("b"), other);

    assertThat(cache.get(List.of("b"))).contains(other);
  }

  private List<String> cached(String... keys) {
    return List.of(keys).stream().filter(key -> cache.get(List.of(key)).isPresent()).toList();
  }
}

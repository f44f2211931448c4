package org.candour.application.records.backfill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.Siblings;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.CaseWordsRepository;
import org.candour.application.common.words.Clues;
import org.candour.application.common.words.WordFilter;
import org.candour.engine.Northshire;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The stored filter of a case's words")
class WordsBackfillTest {
  private TestStore db;
  private Siblings siblings;
  private QueryRunner queries;

  @BeforeEach
  void openCase(TestStore store) {
    db = store;
    PanelFixture at = PanelFixture.appointed(db);
    siblings = Siblings.in(at, Northshire.FIRST, DecidedCase.referred(at));
    queries = new QueryRunner(db.store(), db.cache(siblings.framework()), at::now);
  }

  private int backfill() {
    return new BackfillService(queries).backfillWords(db.here());
  }

  private boolean isStored(String word) {
    List<WordFilter> filters =
        db
            .repository(CaseWordsRepository.class)
            .of(db.here(), List.of(db.caseId(siblings.reference())))
            .stream()
            .map(row -> WordFilter.parse(row.bits()))
            .toList();
    return Clues.toAnyWord(List.of(word)).mayBeIn(filters);
  }

  @Test
  void is_built_once_and_again_after_a_change() {
    assertThat(List.of(backfill(), backfill())).containsExactly(1, 0);
    assertThat(isStored("oscar")).isTrue();

    siblings.execute(
        new FamilyCommand.AddRelative(Families.details("name=Una Birch;relationship=mother")));

    assertThat(isStored("birch")).isFalse();
    assertThat(siblings.casework().lists().search(siblings.manager(), "birch", 1).cases().rows())
        .hasSize(1);
    assertThat(backfill()).isEqualTo(1);
    assertThat(isStored("birch")).isTrue();
  }

  @Test
  void loses_an_erased_name_at_once_and_for_good() {
    backfill();
    CaseRow before =
        db.get(tx -> tx.cases().byReference(db.here(), siblings.reference())).orElseThrow();

    siblings.erase(Siblings.OSCAR);

    assertThat(isStored("oscar")).isFalse();
    assertThat(siblings.casework().lists().search(siblings.manager(), "evie", 1).cases().rows())
        .hasSize(1);
    queries.read(
        siblings.manager(),
        request -> {
          request.data().cases().words().rebuild(List.of(before));
          return true;
        });
    assertThat(isStored("evie")).as("a job that began before the erasure").isFalse();
    backfill();
    assertThat(List.of(isStored("evie"), isStored("oscar"))).containsExactly(true, false);
  }
}

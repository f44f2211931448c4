package org.candour.application.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.store.CaseRow;
import org.candour.application.work.worklist.CaseConfirmer.Match;
import org.candour.application.work.worklist.CaseConfirmer.Way;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class CaseConfirmerTest {
  @Test
  void reads_a_case_once_and_puts_the_first_ways_matches_first_within_the_limit(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    List<CaseRow> cases =
        Stream.generate(() -> DecidedCase.referred(at))
            .limit(3)
            .map(reference -> db.get(tx -> tx.cases().byReference(db.here(), reference)))
            .map(Optional::orElseThrow)
            .toList();
    String last = cases.get(2).id();
    List<Way> ways =
        List.of(
            new Way(
                row -> true,
                view ->
                    Optional.of(ListRows.Found.byRelative()).filter(any -> view.id().equals(last))),
            new Way(row -> true, view -> Optional.of(ListRows.Found.inOwnNote())));
    var confirmer =
        new CaseConfirmer(new QueryRunner(db.store(), db.cache(), at::now), at.user("manager"));

    assertThat(confirmer.confirm(cases, ways, 2))
        .containsExactly(
            new Match(cases.get(2), ListRows.Found.byRelative()),
            new Match(cases.get(0), ListRows.Found.inOwnNote()));
    assertThat(StatementRecorder.during(() -> confirmer.confirm(cases, ways, 3)))
        .filteredOn(sql -> sql.contains("personal_value"))
        .hasSize(3);
    assertThat(confirmer.confirm(cases, ways, 0)).isEmpty();
  }
}

package org.candour.application.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.application.PanelFixture;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("While a referral holds the counter of references")
class ReferenceLockTest {
  @Test
  void it_neither_writes_deadlines_and_tasks_nor_looks_for_protected_cases(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);

    List<String> sent =
        StatementRecorder.during(() -> at.refer("officer", PanelFixture.referral("police")));

    assertThat(sent).anyMatch(sql -> sql.contains("reference_counter"));
    List<String> earlier =
        sent.stream().takeWhile(sql -> !sql.contains("reference_counter")).toList();
    for (String work : List.of("insert into due", "insert into open_task", "from case_party q")) {
      assertThat(earlier).anyMatch(sql -> sql.contains(work));
      assertThat(sent.subList(earlier.size(), sent.size())).noneMatch(sql -> sql.contains(work));
    }
  }
}

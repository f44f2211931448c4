package org.candour.application.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Locale;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A case is found by its reference")
class TypedReferencesTest {
  @Test
  void as_people_write_it(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.referred(db);
    TenantUser ann = db.user("ann");
    String small = asked.reference().toLowerCase(Locale.ROOT);
    for (String typed : List.of(small, "Case " + small, small.replace('-', '\u2011'))) {
      assertEquals(
          asked.reference(),
          asked.casework().cases().view(ann, typed).map(CaseView::reference).orElse(""),
          typed);
      assertEquals(
          List.of(asked.reference()),
          asked.casework().lists().cases(ann, typed, 1).rows().stream()
              .map(ListRows.CaseRow::reference)
              .toList(),
          typed);
    }
  }
}

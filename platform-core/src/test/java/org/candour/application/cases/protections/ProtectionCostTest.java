package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.candour.application.RestrictableReturn;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.reviews.reports.ReportFixture;
import org.candour.engine.Allocation;
import org.candour.engine.PathwayFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The cost of a case's protections")
class ProtectionCostTest {
  private static void hide(ProtectedFamily family, int from, int to) {
    for (int number = from; number < to; number++) {
      String details = "relationship=sister;address=%d Quill%son Road, Oakby;do-not-contact=yes";
      family
          .in()
          .execute(
              new FamilyCommand.AddRelative(
                  Families.details(details.formatted(number + 1, (char) ('a' + number)))));
    }
  }

  @Test
  void grows_no_faster_than_its_hidden_addresses(TestStore db) {
    ProtectedFamily family = ProtectedFamily.refer(SearchScenario.on(db), "Ivy Sloe");
    Runnable saveAndView =
        () -> {
          family.note("The nurse called.");
          assertThat(family.rows()).isNotEmpty();
        };
    hide(family, 0, 3);
    long few = Allocation.of(saveAndView);
    hide(family, 3, 12);

    assertThat(Allocation.of(saveAndView)).isLessThan(4 * few);
  }

  @Test
  void does_not_include_a_new_search_of_a_chronology_on_each_save(TestStore db) {
    SearchScenario at = SearchScenario.on(db);

    assertThat(costOfNote(at, "Kit Hawthorn", 300)).isLessThan(2 * costOfNote(at, "Ivy Sloe", 1));
  }

  /** The case has a hidden address, a restricted answer and a chronology. */
  private static long costOfNote(SearchScenario at, String child, int rows) {
    var policy =
        ReportFixture.policy(PathwayFixtures.withRestrictableReturns(), List.of("summary"));
    String reference = at.refer(child, "A fall.");
    var family = new ProtectedFamily(new Siblings(at.panel(), policy, reference));
    new RestrictableReturn(at.panel(), policy, reference)
        .send("Known.", Collections.nCopies(rows, "The nurse saw the child at home. ".repeat(5)))
        .restrict("intelligence");
    hide(family, 0, 1);
    return Allocation.of(() -> family.note("The nurse called."));
  }
}

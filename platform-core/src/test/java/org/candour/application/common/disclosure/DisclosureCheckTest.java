package org.candour.application.common.disclosure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.engine.Allocation;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The name check of many texts in one request")
class DisclosureCheckTest {
  private static final SearchScope PUBLIC = SearchScope.ofPublic(CaseIdentifiers.none());

  @Test
  void costs_no_more_for_each_text_as_cases_are_added(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    addCaseWith(at, "Tobias Quarrie");
    long withOne = costOfFurtherText(at);
    for (String letter : List.of("a", "b", "c", "d", "e", "f", "g", "h", "i")) {
      addCaseWith(at, "Ada Okafor" + letter);
    }

    assertThat(costOfFurtherText(at)).isLessThan(withOne * 5 / 4);
  }

  private static void addCaseWith(PanelFixture at, String relative) {
    String reference = at.refer("officer", PanelFixture.referral("police"));
    at.onCase("manager", reference, Commands.addRelative(relative, "mother"));
  }

  private static long costOfFurtherText(PanelFixture at) {
    return at.casework()
        .cases()
        .queries()
        .read(
            at.user("manager"),
            request -> {
              DisclosureCheck check = new DisclosureCheck(request);
              long cost = Allocation.of(() -> check.search("The visit was missed.", PUBLIC));
              assertThat(check.search("Tobias J. Quarrie rang.", PUBLIC).shown()).hasSize(1);
              assertThat(check.search("Tobias rang.", PUBLIC).isEmpty()).isTrue();
              return cost;
            })
        .orElseThrow();
  }
}

package org.candour.application.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refusals;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.application.RestrictableReturn;
import org.candour.application.SearchScenario;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.protections.RestrictedContent;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("An agency's restriction")
class LiftingRestrictionTest {
  private RestrictableReturn council;

  private Outcome<?> restrict(String person, String... questions) {
    return council
        .casework()
        .returnRequests()
        .change(
            council.at().user(person),
            council.reference(),
            new ReturnChangeCommand.RestrictReturn(
                "review-1", "returns", "council", Set.of(questions), Set.of()),
            CommandOptions.now());
  }

  private boolean isInForce() {
    return !RestrictedContent.in(council.seenBy("manager").history()).isEmpty();
  }

  @Test
  void is_lifted_without_a_reason_only_by_its_contacts_for_the_case(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    var policy =
        Northshire.version(1, LocalDate.of(2026, 1, 1), PathwayFixtures.withRestrictableReturns());
    council = new RestrictableReturn(at.panel(), policy, at.reference()).send();
    at.panel().appoint("worker", "council", "agency", Optional.empty());
    var contact =
        new AccessCommand.AddRepresentative(at.panel().user("worker").person(), "council", true);
    done(
        council
            .casework()
            .access()
            .execute(at.manager(), at.reference(), contact, CommandOptions.now()));
    done(restrict("worker", "intelligence"));

    assertThat(refusals(restrict("director")).toString()).contains("contacts for this case");
    assertThat(refusals(restrict("manager", "note")).toString()).contains("needs a reason");
    done(restrict("manager", "intelligence", "note"));
    assertThat(isInForce()).isTrue();

    done(restrict("worker"));
    assertThat(isInForce()).isFalse();
  }
}

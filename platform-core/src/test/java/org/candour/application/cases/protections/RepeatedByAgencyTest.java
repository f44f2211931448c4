package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.RestrictableReturn.OPEN;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.RestrictableReturn;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A restricted sentence that a return repeats")
class RepeatedByAgencyTest {
  private static final String FEARS = "She fears the father";
  private static final Framework RETURNS =
      Northshire.version(1, LocalDate.of(2026, 1, 1), PathwayFixtures.withRestrictableReturns());

  private SearchScenario at;

  private ProtectedFamily withMother(String reference) {
    var family = new ProtectedFamily(new Siblings(at.panel(), RETURNS, reference));
    family
        .in()
        .execute(
            new FamilyCommand.AddRelative(Families.details("name=Ros Orlebar;born=1988-05-17")));
    return family;
  }

  private void send(ProtectedFamily family, String agency) {

    var step =
        new ProgressCommand.DoStep(
            "review-1",
            "returns",
            Optional.of(agency),
            Optional.of("return"),
            Map.of("note", new Value.Text(FEARS + ".")));
    done(
        family
            .in()
            .casework()
            .cases()
            .execute(
                at.manager(),
                family.reference(),
                step,
                CommandOptions.now().reportedAt(new AtInstant(at.panel().now()))));
  }

  @Test
  void is_withheld_in_the_same_return_until_the_unit_allows_it(TestStore db) {
    at = SearchScenario.on(db);
    ProtectedFamily family = withMother(at.reference());

    new RestrictableReturn(at.panel(), RETURNS, at.reference())
        .send(OPEN, FEARS + ".")
        .restrict("intelligence");

    assertThat(family.download()).contains(OPEN).doesNotContain(FEARS);
    assertThat(family.tasks()).isOne();
    family.allow(family.row(ProtectionKey.Type.RESTRICTED_ANSWER).key(), FEARS);
    assertThat(family.download()).contains(FEARS);
  }

  @Test
  void is_withheld_in_a_related_case_only_if_the_same_agency_sent_it(TestStore db) {
    at = SearchScenario.on(db);
    ProtectedFamily source = withMother(at.reference());
    ProtectedFamily byColleague = withMother(at.refer("Kit Sloe", "A fall."));
    ProtectedFamily byPolice = withMother(at.refer("Ash Sloe", "A fall."));
    at.panel().onCase("manager", source.reference(), Commands.nameAgencies("schools"));
    at.panel().onCase("manager", byPolice.reference(), Commands.nameAgencies("police"));
    at.panel().onCase("manager", byColleague.reference(), Commands.nameAgencies("council"));
    new RestrictableReturn(at.panel(), RETURNS, at.reference()).send().restrict("intelligence");

    send(byColleague, "council");
    send(byPolice, "police");

    assertThat(byColleague.download()).doesNotContain(FEARS);
    assertThat(byColleague.row(ProtectionKey.Type.QUOTATION).checked()).isFalse();
    assertThat(byColleague.tasks()).isOne();
    assertThat(byPolice.download()).contains(FEARS);
    assertThat(byPolice.rows()).isEmpty();

    send(source, "schools");
    assertThat(source.download()).as("another agency's own account").contains(FEARS);
  }
}

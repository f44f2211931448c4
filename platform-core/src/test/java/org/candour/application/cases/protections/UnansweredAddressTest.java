package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.List;
import java.util.Map;
import org.candour.application.RestrictableReturn;
import org.candour.application.SearchScenario;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.domain.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.engine.documents.Gaps;
import org.candour.engine.validation.Strictness;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A mark or warning from an earlier API version")
class UnansweredAddressTest {
  private static final String FLAG = "whether the address must be hidden";
  private static final Value YES = new Value.YesNo(true);

  private ProtectedFamily family;

  private List<String> gapsAfter(CaseCommand command) {
    CaseView view =
        done(
            family
                .in()
                .casework()
                .cases()
                .execute(
                    family.in().manager(),
                    family.reference(),
                    command,
                    CommandOptions.now().with(Strictness.RELEASE_1_2)));
    return Gaps.in(view.assessment(), view.history()).stream().map(Gaps.Gap::description).toList();
  }

  private static CaseCommand change(Map<String, Value> details) {
    return new FamilyCommand.ChangeFamilyMember(ProtectedFamily.MOTHER, details);
  }

  @Test
  void is_flagged_until_the_question_is_answered_but_only_for_its_readers(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    family = ProtectedFamily.refer(at, "Ivy Sloe", "relationship=mother");
    assertThat(gapsAfter(change(Map.of("do-not-contact", YES))))
        .singleElement()
        .asString()
        .contains(FLAG);
    assertThat(gapsAfter(change(Map.of("do-not-contact", YES, "hide-address", YES)))).isEmpty();

    family = ProtectedFamily.refer(at, "Kit Hawthorn", "relationship=mother");
    var warn =
        new ContactCommand.ChangeContactDetails(
            ProtectedFamily.MOTHER, Map.of("safety-warning", new Value.Text("Never go alone.")));
    assertThat(gapsAfter(warn)).singleElement().asString().contains(FLAG);

    var guest = new RestrictableReturn(at.panel(), Northshire.FIRST, family.reference());
    guest.grantAccess("auditor");
    assertThat(List.copyOf(guest.seenBy("auditor").history()).toString())
        .contains("ContactDetailsRecorded")
        .doesNotContain("Never go alone", FLAG);
  }
}

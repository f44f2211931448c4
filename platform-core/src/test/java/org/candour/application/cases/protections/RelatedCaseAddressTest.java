package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.cases.protections.ProtectedFamily.ADDRESS;
import static org.candour.domain.journal.ProtectionKey.Type.QUOTATION;
import static org.candour.engine.protections.RestrictedWords.MARKER;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.SearchScenario;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A hidden address that a related case gives only in its text")
class RelatedCaseAddressTest {
  private static final String MOTHER = "name=Ros Orlebar;born=1988-05-17";
  private static final String HIDDEN = MOTHER + ";address=3 Quince Lane, Oakby;hide-address=yes";

  private SearchScenario at;
  private ProtectedFamily source;

  private void hide(TestStore db) {
    at = SearchScenario.on(db);
    source = ProtectedFamily.refer(at, "Ivy Sloe", HIDDEN);
  }

  private String readBy(String person, ProtectedFamily family) {
    return List.copyOf(
            at.casework()
                .cases()
                .view(at.panel().user(person), family.reference())
                .orElseThrow()
                .history())
        .toString();
  }

  @Test
  void is_withheld_whether_it_is_past_present_or_hidden_later(TestStore db) {
    hide(db);
    source.change("address=9 Bramble Road, Elmby, EL5 1AB");
    ProtectedFamily sibling = ProtectedFamily.refer(at, "Kit Rowan", MOTHER);
    ProtectedFamily stranger = ProtectedFamily.refer(at, "Ash Medlar");
    String text = "She left 3 Quince Lane for 9 Bramble Road, Elmby, EL5 1AB, then 6 Yarrow Quay.";
    sibling.note(text);
    stranger.note(text);

    assertThat(sibling.download())
        .contains("She left " + MARKER + " for " + MARKER + ", then 6 Yarrow Quay.");
    source.change("address=6 Yarrow Quay");
    assertThat(sibling.download()).doesNotContain("Quince", "Bramble", "Elmby", "EL5", "Yarrow");
    assertThat(stranger.download()).contains(text);

    source.lift(ADDRESS);
    assertThat(sibling.download()).doesNotContain("Yarrow");
    sibling.liftAll();
    assertThat(sibling.download()).contains(text);
  }

  @Test
  void is_withheld_in_a_linked_case_that_does_not_list_her(TestStore db) {
    hide(db);
    source.change("address=9 Bramble Road");
    ProtectedFamily linked = ProtectedFamily.refer(at, "Kit Rowan");
    linked.note("Quince Lane Primary rang. Is she at 3 Quince Lane?");
    var link = new CaseLinkCommand.LinkCase(source.reference(), CaseLinkEvent.Relation.SAME_FAMILY);
    done(
        at.casework()
            .caseLinks()
            .execute(at.manager(), linked.reference(), link, CommandOptions.now()));

    assertThat(linked.download()).doesNotContain("Quince");
    assertThat(linked.rows().toString())
        .as("what it never gave")
        .doesNotContainIgnoringCase("Bramble");
    assertThat(linked.row(QUOTATION).phrases())
        .filteredOn(ProtectionsView.Phrase::canAllow)
        .extracting(ProtectionsView.Phrase::text)
        .containsExactly("Quince Lane");

    source.allow(ADDRESS, "Quince Lane");
    assertThat(linked.download()).contains("Quince Lane Primary rang. Is she at " + MARKER);

    linked.liftAll();
    linked.note("We went to 3 Quince Lane.");
    assertThat(linked.download()).contains("at 3 Quince Lane", "to 3 Quince Lane");
  }

  @Test
  void is_still_read_by_the_agency_that_gave_it_and_by_no_other(TestStore db) {
    hide(db);
    ProtectedFamily sibling = ProtectedFamily.refer(at, "Kit Rowan", MOTHER);
    at.panel().appoint("teacher", "schools", "agency", Optional.empty());
    at.panel().onCase("manager", sibling.reference(), Commands.nameAgencies("schools"));
    at.panel().onCase("manager", sibling.reference(), Commands.doStep("request"));
    at.panel()
        .onCase(
            "teacher",
            sibling.reference(),
            new ProgressCommand.DoStep(
                "review-1",
                "returns",
                Optional.of("schools"),
                Optional.of("return"),
                Map.of("note", new Value.Text("We wrote to 3 Quince Lane twice."))));

    assertThat(readBy("teacher", sibling)).contains("We wrote to 3 Quince Lane twice.");
    assertThat(readBy("director", sibling)).contains("We wrote to " + MARKER + " twice.");
    assertThat(sibling.download()).doesNotContain("Quince");
  }
}

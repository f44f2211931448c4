package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.admin.PolicyEditingFixture.BEN;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.PolicyImportResult;
import org.candour.application.policy.VersionView;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One user keeps the policy in a file while others rename the schools and the hospitals. */
@Tag("database")
@DisplayName("An outdated policy file")
class StalePolicyFileTest {
  private static final LocalDate TOMORROW = LocalDate.of(2026, 12, 22);
  private static final LocalDate FEBRUARY = LocalDate.of(2027, 2, 1);
  private static final String SCHOOLS = "Schools and colleges";

  @AutoClose private static final InstallationFixture own = InstallationFixture.create();

  private static PolicyImportResult sent(
      PolicyEditingFixture office, DraftView draft, String file) {
    return office
        .casework()
        .drafts()
        .mergeImport(
            office.user(ANN),
            draft,
            policyText -> Optional.of(new PolicyText(file, policyText.examples())));
  }

  @Test
  void keeps_in_a_draft_what_others_changed_whatever_it_is_called() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "northfile");
    DraftView taken = office.begun(office.inForce());
    String file = taken.policy().text();
    DraftView view = office.changed(BEN, taken, SCHOOLS, "All schools");

    PolicyImportResult both = sent(office, view, file.replace("name: Hospitals", "name: Trusts"));
    assertFalse(both.needsConfirmation());
    assertTrue(both.older());
    assertEquals(
        view.policy().text().replace("name: Hospitals", "name: Trusts"), both.policy().text());

    PolicyImportResult same = sent(office, view, file.replace(SCHOOLS, "Schools"));
    assertTrue(same.needsConfirmation(), "both changed one part");
    assertEquals(1, same.conflicts().size());

    PolicyImportResult back = sent(office, view, file);
    assertTrue(back.needsConfirmation(), "nothing in it is new");
    assertEquals(file, back.policy().text());
    assertEquals(1, back.undoes().size(), back::toString);

    PolicyImportResult newest =
        sent(office, view, view.policy().text().replace("Hospitals", "Trusts"));
    assertFalse(newest.needsConfirmation() || newest.older());
  }

  /** The form shows the newest text, and a user pastes their outdated copy over it. */
  @Test
  void keeps_what_others_changed_also_where_it_is_pasted() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "westfile");
    DraftView taken = office.begun(office.inForce());
    String old = taken.policy().text();
    DraftView view = office.changed(BEN, taken, SCHOOLS, "All schools");

    PolicyImportResult both =
        pasted(office, ANN, view, old.replace("Hospitals", "Trusts")).orElseThrow();
    assertTrue(both.older() && !both.needsConfirmation());
    assertEquals(view.policy().text().replace("Hospitals", "Trusts"), both.policy().text());
    PolicyImportResult back = pasted(office, ANN, view, old).orElseThrow();
    assertTrue(back.needsConfirmation());
    assertEquals(1, back.undoes().size(), back::toString);

    String further = view.policy().text().replace("Hospitals", "Trusts");
    assertEquals(Optional.empty(), pasted(office, ANN, view, further), "made from what is shown");
    assertEquals(Optional.empty(), pasted(office, BEN, view, old), "only their own is taken back");
  }

  private static Optional<PolicyImportResult> pasted(
      PolicyEditingFixture office, PersonId person, DraftView draft, String text) {
    return office
        .casework()
        .drafts()
        .mergeImport(
            office.user(person),
            draft,
            draft.draft().revision(),
            policyText -> Optional.of(new PolicyText(text, policyText.examples())));
  }

  private static PolicyVersionCommand.ProposeText proposed(String text, boolean undoes) {
    return new PolicyVersionCommand.ProposeText(
        text, Optional.empty(), FEBRUARY, "Another name.", undoes);
  }

  @Test
  void does_not_show_the_approver_what_an_earlier_version_changed() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "midfile");
    String file = office.begun(office.inForce()).policy().text();
    String old = InstallationFixture.TEXTS.framework(ByteString.utf8(file)).changes();
    PolicyVersionCommand.ProposeText proposed =
        new PolicyVersionCommand.ProposeText(
            file.replace(SCHOOLS, "All schools"), Optional.empty(), FEBRUARY, old, false);
    String sent = done(office.version(ANN, proposed)).policy().orElseThrow().text();
    String message = InstallationFixture.TEXTS.framework(ByteString.utf8(sent)).changes();
    assertTrue(message.startsWith("Changes in “"), message);
  }

  @Test
  void is_refused_for_its_day_where_another_version_begins_then() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "eastfile");
    DraftView first = office.begun(office.inForce());
    String file = first.policy().text().replace(SCHOOLS, "All schools");
    office.approved(office.changed(ANN, first, SCHOOLS, "All schools"), FEBRUARY);

    String further = file.replace("name: Hospitals", "name: Trusts");
    assertThat(refusal(office.version(ANN, proposed(further, false))))
        .contains("Two versions cannot start on the same date")
        .doesNotContain("a later version");
  }

  @Test
  void is_proposed_on_the_version_before_it_and_leaves_nothing_behind_where_it_is_refusal() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "southfile");
    DraftView first = office.begun(office.inForce());
    String file = first.policy().text();
    office.approved(office.changed(ANN, first, SCHOOLS, "All schools"), TOMORROW);
    PolicyEditingFixture later = office.later(7);
    DraftView open = later.begun(later.inForce());
    int drafts = later.casework().drafts().all(later.user(ANN)).size();

    String why = refusal(later.version(ANN, proposed(file, false)));
    assertTrue(why.contains("a later version says") && why.contains("All schools"), why);
    String broken = file.replaceFirst("who: [a-z-]+", "who: nobody-known");
    assertTrue(refusal(later.version(ANN, proposed(broken, false))).contains("nobody known"));
    assertEquals(drafts, later.casework().drafts().all(later.user(ANN)).size());

    VersionView waits =
        done(later.version(ANN, proposed(file.replace("name: Hospitals", "name: Trusts"), false)));
    String text = waits.policy().orElseThrow().text();
    assertTrue(text.contains("name: Trusts") && text.contains("All schools"), text);
    assertEquals(
        Optional.of(open.draft()),
        later.casework().drafts().open(later.user(ANN)).map(DraftView::draft));
    done(
        later.version(
            BEN,
            new PolicyVersionCommand.ReturnVersion(waits.version(), waits.sha256(), "Not now.")));

    VersionView back = done(later.version(ANN, proposed(file, true)));
    assertTrue(back.policy().orElseThrow().text().contains(SCHOOLS), "as somebody meant it");
  }
}

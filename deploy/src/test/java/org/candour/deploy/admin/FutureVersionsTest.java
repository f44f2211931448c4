package org.candour.deploy.admin;

import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.admin.PolicyEditingFixture.BEN;
import static org.candour.deploy.admin.PolicyEditingFixture.CAT;
import static org.candour.deploy.admin.PolicyEditingFixture.FIRST_NAME;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.InheritedChanges;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.VersionView.Status;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first version renames the schools. The second, based on it, renames the hospitals. */
@Tag("database")
@DisplayName("Versions that are still to take effect")
class FutureVersionsTest {
  private static final LocalDate FEBRUARY = LocalDate.of(2027, 2, 1);
  private static final LocalDate MARCH = LocalDate.of(2027, 3, 1);

  @AutoClose private static final InstallationFixture own = InstallationFixture.create();

  private static VersionView schools(PolicyEditingFixture office) {
    return office.approved(
        office.changed(ANN, office.begun(office.inForce()), "Schools and colleges", "All schools"),
        FEBRUARY);
  }

  private static DraftView hospitals(PolicyEditingFixture office, int version) {
    return office.changed(ANN, office.begun(version), "name: Hospitals", "name: Hospital trusts");
  }

  private static List<String> now(List<ChangedSentence> changes) {
    return changes.stream().map(ChangedSentence::is).toList();
  }

  @Test
  void keep_the_changes_of_one_that_is_withdrawn_and_those_concerned_are_told() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "northshire");
    VersionView schools = schools(office);
    VersionView hospitals = office.approved(hospitals(office, schools.version()), MARCH);

    List<InheritedChanges> before = office.versions().survivingChanges(office.user(ANN), schools);
    assertEquals(
        List.of(hospitals.version()), before.stream().map(InheritedChanges::version).toList());
    assertEquals(Optional.empty(), office.versions().inheritedChanges(office.user(BEN), hospitals));
    assertEquals(List.of(), toLookAt(office, BEN));

    office.withdrawn(schools);
    InheritedChanges kept =
        office
            .versions()
            .inheritedChanges(office.user(BEN), office.version(hospitals.version()))
            .orElseThrow();
    assertEquals(before, List.of(kept));
    assertEquals(1, kept.changes().size(), kept::toString);
    assertTrue(kept.changes().get(0).is().contains("All schools"), kept::toString);
    assertEquals(List.of(kept), toLookAt(office, BEN), "who approved it");
    assertEquals(List.of(), toLookAt(office, CAT), "who had no part in it");
    assertEquals(List.of(), toLookAt(office.later(90), BEN), "in force");
  }

  @Test
  @Tag("long")
  void are_compared_with_the_version_they_replace_whatever_they_were_based_on() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "southshire");
    VersionView schools = schools(office);
    VersionView waits = done(office.sent(hospitals(office, schools.version()), MARCH));
    assertEquals(schools.version(), waits.basedOn());
    assertEquals(1, differs(office, waits).size());

    office.withdrawn(schools);
    VersionView still = office.version(waits.version());
    assertEquals(office.inForce(), still.basedOn());
    assertEquals(2, differs(office, still).size(), "both come with it now");
    assertTrue(office.versions().inheritedChanges(office.user(BEN), still).isPresent());
    PolicyVersionCommand.ApproveVersion approve =
        new PolicyVersionCommand.ApproveVersion(still.version(), still.sha256());
    assertEquals(Status.SCHEDULED, done(office.version(BEN, approve)).status());
  }

  private static List<ChangedSentence> differs(PolicyEditingFixture office, VersionView version) {
    return office
        .versions()
        .changes(office.user(BEN), version.basedOn(), version.policy().orElseThrow().text());
  }

  @Test
  @Tag("long")
  void leave_it_to_a_draft_whether_the_changes_of_one_that_was_withdrawn_stay() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "westshire");
    VersionView schools = schools(office);
    DraftView draft = hospitals(office, schools.version());
    assertFalse(draft.keepsWithdrawn());

    office.withdrawn(schools);
    DraftView after = office.casework().drafts().open(office.user(ANN)).orElseThrow();
    assertTrue(after.keepsWithdrawn());
    assertFalse(after.newer());
    assertEquals(2, office.versions().changes(office.user(ANN), after).size());
    VersionView both = office.approved(after, MARCH);
    assertEquals(
        Optional.empty(), office.versions().inheritedChanges(office.user(BEN), both), "meant so");

    office.withdrawn(both);
    DraftView again = office.begun(both.version());
    assertEquals(office.inForce(), again.base());
    DraftView other = hospitals(office, schools.version());
    assertEquals(2, office.versions().changes(office.user(ANN), other).size());
  }

  @Test
  @Tag("long")
  void can_be_sent_again_without_the_changes_of_one_that_was_withdrawn() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "eastshire");
    VersionView schools = schools(office);
    VersionView hospitals = office.approved(hospitals(office, schools.version()), MARCH);
    office.withdrawn(schools);
    office.withdrawn(hospitals);

    DraftView again = office.begun(hospitals.version());
    assertTrue(again.keepsWithdrawn());
    DraftView without =
        office.draft(ANN, new PolicyDraftCommand.UpdateDraft(again.draft().id(), Optional.empty()));
    assertFalse(without.keepsWithdrawn());
    List<String> is = now(office.versions().changes(office.user(ANN), without));
    assertEquals(1, is.size(), is::toString);
    assertTrue(is.get(0).contains("Hospital trusts"), is::toString);
  }

  @Test
  void do_not_bring_forward_what_another_is_to_change_later() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "midshire");
    VersionView schools = schools(office);
    DraftView draft = hospitals(office, schools.version());
    assertRefused(
        office.sent(draft, LocalDate.of(2027, 1, 4)),
        "includes the changes in version " + schools.version());
    DraftView urgent = hospitals(office, office.inForce());
    assertTrue(urgent.newer());
    done(office.sent(urgent, LocalDate.of(2027, 1, 4)));
  }

  @Test
  @Tag("long")
  void can_have_another_between_them() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "farshire");
    int first = office.inForce();
    VersionView march =
        office.approved(
            office.changed(ANN, office.begun(first), "Schools and colleges", "All schools"), MARCH);
    VersionView february = office.approved(hospitals(office, first), FEBRUARY);
    LocalDate between = LocalDate.of(2027, 2, 15);

    DraftView draft = office.changed(ANN, office.begun(first), FIRST_NAME, "$1New $2");
    assertRefused(
        office.sent(draft, between),
        "does not include the changes in version " + february.version());
    PolicyDraftCommand.UpdateDraftTo update =
        new PolicyDraftCommand.UpdateDraftTo(
            draft.draft().id(), Optional.empty(), february.version());
    DraftView next = office.draft(ANN, update);
    assertEquals(february.version(), next.base());
    assertEquals(Optional.of(march.version()), next.following());
    done(office.sent(next, between));
  }

  /** A returned version frees its number for the next one submitted. */
  @Test
  void can_be_approved_by_an_author_of_a_returned_version_with_the_same_number() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "upshire");
    DraftView bens =
        office.changed(BEN, office.begun(office.inForce()), "name: Hospitals", "name: Trusts");
    VersionView first = done(office.sent(bens, FEBRUARY));
    assertRefused(office.approve(BEN, first), "a version that you helped to write");
    done(
        office.version(
            CAT,
            new PolicyVersionCommand.ReturnVersion(
                first.version(), first.sha256(), "Not like this.")));

    VersionView second = done(office.sent(office.renamed(), FEBRUARY));
    assertEquals(first.version(), second.version());
    assertTrue(office.versions().find(office.user(BEN), second.version()).orElseThrow().approves());
    assertEquals(Status.SCHEDULED, done(office.approve(BEN, second)).status());
  }

  /** Returns the emails sent a few minutes later, as text by recipient. */
  private static Map<String, String> mails(PolicyEditingFixture office) {
    TestNode later = new TestNode(own, office.now().plus(Duration.ofMinutes(5)));
    Map<String, String> mails = new TreeMap<>();
    for (RenderedMail mail : later.mail(office.partnership())) {
      mails.put(mail.person().value(), mail.items().toString());
    }
    return mails;
  }

  @Test
  void are_announced_by_mail_to_their_approvers_and_authors() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "downshire");
    for (PersonId person : List.of(ANN, BEN, CAT)) {
      office.setEmail(office.user(ANN), person, person.value(), person.value() + "@example.org");
    }
    DraftView draft =
        office.changed(ANN, office.begun(office.inForce()), "Schools and colleges", "All schools");
    VersionView schools = done(office.sent(draft, FEBRUARY));
    Map<String, String> waits = mails(office);
    assertEquals(Set.of("ben", "cat"), waits.keySet());
    assertTrue(waits.get("ben").contains("needs your approval"), waits::toString);
    done(office.approve(BEN, schools));

    office.approved(hospitals(office, schools.version()), MARCH);
    assertEquals(Map.of(), mails(office), "what waits no longer is no news");
    office.withdrawn(schools);
    Map<String, String> kept = mails(office);
    assertEquals(
        Set.of("ben"), kept.keySet(), "neither who withdrew it, nor who had no part in it");
    assertTrue(kept.get("ben").contains("takes effect on 1 March 2027"), kept::toString);
  }

  private static List<?> toLookAt(PolicyEditingFixture office, PersonId person) {
    ReferenceDataCache cache = office.versions().queries().cache();
    return office.read(office.user(person), request -> VersionService.toLookAt(request, cache));
  }
}

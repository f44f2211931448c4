package org.candour.deploy.admin;

import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.admin.PolicyEditingFixture.BEN;
import static org.candour.deploy.admin.PolicyEditingFixture.CAT;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.childReferral;
import static org.candour.deploy.fixture.Commands.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.RevertingVersion;
import org.candour.application.policy.TemplateView;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.VersionView.Status;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.journal.PolicyEvent;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A partnership changes its policy")
class PolicyApprovalTest {
  private static final LocalDate TOMORROW = LocalDate.of(2026, 12, 22);

  @AutoClose private final InstallationFixture own = InstallationFixture.create();

  @Test
  void by_a_draft_that_a_second_person_approves_and_that_takes_effect_on_its_date() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "northshire");
    DraftView draft = office.renamed();
    assertFalse(draft.newest().changes().isEmpty(), "told in sentences");
    VersionView waits = done(office.sent(draft, TOMORROW));
    assertEquals(Status.WAITS, waits.status());
    assertEquals(Optional.empty(), office.versions().noApproverAdvice(office.user(ANN), waits));

    PolicyVersionCommand.ApproveVersion approve =
        new PolicyVersionCommand.ApproveVersion(waits.version(), waits.sha256());
    assertRefused(
        office.version(ANN, approve), "cannot approve a version that you helped to write");
    assertRefused(
        office.version(BEN, new PolicyVersionCommand.ApproveVersion(waits.version(), "00ff")),
        "not the text that was sent");

    assertEquals(Status.SCHEDULED, done(office.version(BEN, approve)).status());
    assertEquals(waits.version() - 1, office.inForce(), "nothing changes before its day");
    assertEquals(waits.version(), office.later(1).inForce());
    VersionView published = office.later(1).version(waits.version());
    assertEquals(waits.policy(), published.policy(), "exactly that text");
    PeopleHistory history = office.auditTrail(office.user(ANN));
    List<String> titles =
        history.entries().stream().map(entry -> history.entryFormatter().title(entry)).toList();
    assertTrue(titles.get(titles.size() - 1).endsWith("approved and published"), titles::toString);
  }

  @Test
  void on_the_day_of_opening_as_often_as_needed_until_the_first_case() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "first-day");
    LocalDate today = LondonTime.dayOf(office.now());

    assertEquals(Status.IN_FORCE, office.approved(office.renamed(), today).status());
    VersionView third = office.approved(office.renamed(), today);
    assertEquals(3, office.inForce());
    assertEquals(2, third.basedOn());

    VersionView waits = done(office.sent(office.renamed(), today));
    office.refer(office.user(ANN), childReferral("rapid-review", "Nia Alder"));
    assertRefused(office.approve(BEN, waits), "must be tomorrow or later");
    assertEquals(today.plusDays(1), office.versions().earliestStart(office.user(ANN)));
  }

  @Test
  void only_from_an_unused_future_date_and_an_upcoming_version_can_be_withdrawn() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "northshire");
    DraftView draft = office.renamed();
    assertRefused(office.sent(draft, LocalDate.of(2026, 12, 20)), "must be today or later");
    assertRefused(office.sent(draft, LocalDate.of(2030, 1, 7)), "within the next 2 years");
    VersionView first = done(office.sent(draft, LocalDate.of(2027, 2, 1)));
    done(office.approve(BEN, first));

    DraftView second = office.renamed();
    assertRefused(
        office.sent(second, LocalDate.of(2027, 2, 1)),
        "Two versions cannot start on the same date");
    assertRefused(office.sent(second, LocalDate.of(2027, 3, 1)), "does not include the changes");

    PolicyVersionCommand.WithdrawVersion withdraw =
        new PolicyVersionCommand.WithdrawVersion(first.version(), "Too soon.");
    assertEquals(Status.WITHDRAWN, done(office.version(BEN, withdraw)).status());
    assertEquals(first.version() - 1, office.later(60).inForce(), "it never takes effect");
    VersionView next = done(office.sent(second, LocalDate.of(2027, 2, 1)));
    assertEquals(first.version() + 1, next.version(), "a number is not given twice");

    PolicyVersionCommand.ReturnVersion back =
        new PolicyVersionCommand.ReturnVersion(
            next.version(), next.sha256(), "The name is too long.");
    assertEquals(Status.RETURNED, done(office.version(BEN, back)).status());
    DraftView open = office.casework().drafts().open(office.user(ANN)).orElseThrow();
    assertEquals(DraftRow.State.OPEN, open.draft().state());
    assertEquals(
        List.of("The name is too long."),
        open.returned().stream()
            .map(entry -> entry.event().answers().get("reason").open().displayText())
            .toList());

    DraftView urgent =
        office.begun(new PolicyDraftCommand.BeginDraft(Optional.empty(), Optional.empty()));
    DraftView changed =
        office.changed(ANN, urgent, "(?s)(\nposts:.*?name: )([A-Z][a-z]+)", "$1New $2");
    VersionView quick = done(office.sent(changed, LocalDate.of(2027, 1, 4)));
    assertEquals(next.version(), quick.version(), "what was returned leaves its number");
    done(office.approve(BEN, quick));
    assertEquals(2, office.version(quick.version()).answers().size(), "returned, then approved");

    office.draft(ANN, new PolicyDraftCommand.ResumeDraft(open.draft().id()));
    DraftView updated =
        office.draft(ANN, new PolicyDraftCommand.UpdateDraft(open.draft().id(), Optional.empty()));
    assertFalse(updated.newer(), "what the service wrote itself is no clash");
  }

  @Test
  void with_a_flag_if_the_approver_has_the_same_name_as_an_author() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "hartshire");
    PersonCommand.NamePerson same = new PersonCommand.NamePerson(CAT, "Ann Carter");
    office.onPeople(office.user(ANN), same);
    VersionView waits = done(office.sent(office.renamed(), TOMORROW));
    List<String> before =
        office.versions().find(office.user(CAT), waits.version()).orElseThrow().noted();
    assertTrue(
        before.get(0).startsWith("A person with the same name edited this version"),
        before::toString);
    assertEquals(
        List.of(), office.versions().find(office.user(BEN), waits.version()).orElseThrow().noted());
    done(office.approve(CAT, waits));
    assertEquals(before, office.version(waits.version()).noted(), "for whoever looks later");
  }

  @Test
  @Tag("long")
  void and_is_told_if_every_possible_approver_is_an_author() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "lonelyshire");
    DraftView draft = office.renamed();
    for (PersonId person : List.of(BEN, CAT)) {
      draft = office.changed(person, draft, PolicyEditingFixture.FIRST_NAME, "$1More $2");
    }
    VersionView waits = done(office.sent(draft, TOMORROW));
    String message = office.versions().noApproverAdvice(office.user(ANN), waits).orElseThrow();
    assertTrue(message.contains("Add another person to the business unit to approve it."), message);
  }

  @Test
  void never_with_a_validation_error_or_a_failing_example() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "northshire");
    DraftView draft = office.renamed();
    DraftView broken = office.changed(ANN, draft, "who: [a-z-]+", "who: nobody-known");
    assertRefused(office.sent(broken, TOMORROW), "This refers to “nobody known”");
  }

  @Test
  void from_a_template_and_compared_with_it() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "northshire");
    List<TemplateView> templates = office.casework().drafts().templates(office.user(ANN));
    assertEquals(InstallationFixture.TEXTS.templates().size(), templates.size());
    TemplateView first = templates.get(0);
    DraftView begun = office.begun(new PolicyDraftCommand.BeginWithTemplate(first.id()));
    assertEquals(first.policy(), begun.policy());
    assertEquals(List.of(), office.versions().between(first.policy(), begun.policy()));
    assertFalse(
        office.versions().changes(office.user(ANN), begun).isEmpty(),
        "told against the version in force");
    assertEquals(List.of(), office.versions().validate(office.user(ANN), begun.policy()));
  }

  @Test
  void with_a_warning_where_a_later_version_would_undo_it() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "northshire");
    DraftView big = office.renamed();
    VersionView later = done(office.sent(big, LocalDate.of(2027, 3, 1)));
    done(office.approve(BEN, later));
    assertEquals(List.of(), office.versions().revertingVersions(office.user(ANN), later));

    DraftView urgent = office.renamed();
    assertEquals(
        List.of(),
        office.versions().revertingVersions(office.user(ANN), urgent),
        "the later version has the same change");
    urgent = office.changed(ANN, urgent, "(?s)(\nagencies:.*?name: )New", "$1Newest");
    VersionView waits = done(office.sent(urgent, TOMORROW));
    List<RevertingVersion> undoing = office.versions().revertingVersions(office.user(BEN), waits);
    assertEquals(
        List.of(later.version()), undoing.stream().map(RevertingVersion::version).toList());
    assertFalse(undoing.get(0).changes().isEmpty());
  }

  @Test
  void and_confirms_its_interpretation_of_an_unclear_source_once() {
    PolicyEditingFixture office = PolicyEditingFixture.small(own, "northshire");
    Rule read =
        office.caller(office.user(ANN)).framework().rules().values().stream()
            .filter(rule -> rule.assumed().isPresent())
            .findFirst()
            .orElseThrow();
    done(office.version(ANN, new PolicyVersionCommand.ConfirmInterpretation(read.id().value())));
    done(office.version(BEN, new PolicyVersionCommand.ConfirmInterpretation(read.id().value())));
    PeopleHistory history = office.auditTrail(office.user(ANN));
    List<String> by =
        history.entries().stream()
            .filter(entry -> entry.event() instanceof PolicyEvent.InterpretationConfirmed)
            .map(entry -> entry.metadata().by().person().value())
            .toList();
    assertEquals(List.of("ann"), by);
    assertRefused(
        office.version(ANN, new PolicyVersionCommand.ConfirmInterpretation("no-such-rule")),
        "not in the current policy");
  }
}

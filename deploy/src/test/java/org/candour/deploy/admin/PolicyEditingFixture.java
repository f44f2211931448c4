package org.candour.deploy.admin;

import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.config.TemplateCatalogue;
import org.candour.deploy.fixture.CaseworkFixture;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;

/**
 * Test fixture: one partnership on one day, with the business unit members who change its policy.
 */
record PolicyEditingFixture(InstallationFixture own, PartnershipId partnership, Instant now)
    implements CaseworkFixture {
  static final Instant TODAY = Instant.parse("2026-12-21T10:00:00Z");

  /** The name of the first organisation, on which no example depends. */
  static final String FIRST_NAME = "(?s)(\nagencies:.*?name: )([A-Z][a-z]+)";

  static final PersonId ANN = new PersonId("ann");
  static final PersonId BEN = new PersonId("ben");
  static final PersonId CAT = new PersonId("cat");

  /** Opens a bundled partnership with Ann and Ben in this post. */
  static PolicyEditingFixture open(
      InstallationFixture own, String partnership, String agency, String post) {
    PolicyEditingFixture office =
        new PolicyEditingFixture(own, new PartnershipId(partnership), TODAY);
    PartnershipProvisioner provisioner = new TestNode(own, office.now()).provisioner;
    provisioner.open(office.partnership());
    provisioner.appoint(
        office.partnership(), InstallationFixture.holders(agency, post, "Ann Carter", "Ben Ode"));
    return office;
  }

  /** Opens a partnership from a template, with Ann, Ben and Cat as its business unit. */
  static PolicyEditingFixture begun(InstallationFixture own, String partnership) {
    return begun(own, partnership, TemplateCatalogue.current("children").text());
  }

  /** The same, from the template of release 1.0.0. */
  static PolicyEditingFixture begunEarlier(InstallationFixture own, String partnership) {
    return begun(own, partnership, TemplateCatalogue.edition("children", 1).orElseThrow().text());
  }

  /** The same, from a policy of one page. It is much quicker to edit than a real one. */
  static PolicyEditingFixture small(InstallationFixture own, String partnership) {
    return begun(own, partnership, smallPolicy());
  }

  static String smallPolicy() {
    return InstallationFixture.policy("policy-editing", "northshire");
  }

  /** The same, from this text. */
  static PolicyEditingFixture begun(InstallationFixture own, String partnership, String template) {
    PolicyEditingFixture office =
        new PolicyEditingFixture(own, new PartnershipId(partnership), TODAY);
    LocalDate today = LondonTime.dayOf(TODAY);
    ByteString text =
        ByteString.utf8(
            TemplateCatalogue.filled(
                template,
                new TemplateParameters(
                    office.partnership(), "Northshire", "england-and-wales", today)));
    own.provision(office.partnership(), text, TODAY);
    var unit =
        InstallationFixture.holders(
            "council", "business-manager", "Ann Carter", "Ben Ode", "Cat Hill");
    new TestNode(own, TODAY).provisioner.appoint(office.partnership(), unit, today);
    return office;
  }

  PolicyEditingFixture later(int days) {
    return new PolicyEditingFixture(own, partnership, now.plus(Duration.ofDays(days)));
  }

  @Override
  public Casework casework() {
    return own.at(now);
  }

  VersionService versions() {
    return casework().versions();
  }

  TenantUser user(PersonId person) {
    return new TenantUser(partnership, person);
  }

  DraftView draft(PersonId person, PolicyDraftCommand command) {
    return done(casework().drafts().execute(user(person), command, NOW));
  }

  Outcome<VersionView> version(PersonId person, PolicyVersionCommand command) {
    return versions().execute(user(person), command, NOW);
  }

  VersionView version(int number) {
    return versions().find(user(ANN), number).orElseThrow();
  }

  int inForce() {
    return caller(user(ANN)).framework().version();
  }

  /** Ann starts a draft and sets any other aside. */
  DraftView begun(PolicyDraftCommand begin) {
    casework()
        .drafts()
        .open(user(ANN))
        .ifPresent(open -> draft(ANN, new PolicyDraftCommand.ShelveDraft(open.draft().id())));
    return draft(ANN, begin);
  }

  DraftView begun(int version) {
    return begun(new PolicyDraftCommand.BeginDraft(Optional.of(version), Optional.empty()));
  }

  /** Ann starts a draft of the template of release 1.0.0, and closes the gap in it. */
  DraftView begunWithoutGap() {
    return changed(
        ANN,
        begun(inForce()),
        "Alternative learning review, counts as: learning-review",
        "Other learning, counts as: other-action");
  }

  /** Replaces text in the draft as this person and returns the result. */
  DraftView changed(PersonId person, DraftView draft, String original, String replacement) {
    return draft(
        person,
        new PolicyDraftCommand.ReviseDraft(
            draft.draft().id(),
            draft.draft().revision(),
            draft.policy().text().replaceFirst(original, replacement),
            draft.policy().examples()));
  }

  /** Ann renames the first organisation, on which no example depends. */
  DraftView renamed() {
    return changed(
        ANN,
        begun(new PolicyDraftCommand.BeginDraft(Optional.empty(), Optional.empty())),
        FIRST_NAME,
        "$1New $2");
  }

  Outcome<VersionView> sent(DraftView draft, LocalDate from) {
    return version(
        ANN,
        new PolicyVersionCommand.SubmitDraft(
            draft.draft().id(), draft.draft().revision(), from, "A new name."));
  }

  /** Ann submits the draft and Ben approves it. */
  VersionView approved(DraftView draft, LocalDate from) {
    return done(approve(BEN, done(sent(draft, from))));
  }

  Outcome<VersionView> approve(PersonId person, VersionView sent) {
    return version(person, new PolicyVersionCommand.ApproveVersion(sent.version(), sent.sha256()));
  }

  /** Ann withdraws the version. */
  VersionView withdrawn(VersionView version) {
    return done(
        version(ANN, new PolicyVersionCommand.WithdrawVersion(version.version(), "Too soon.")));
  }
}

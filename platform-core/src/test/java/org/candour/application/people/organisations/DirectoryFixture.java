package org.candour.application.people.organisations;

import static org.candour.application.PanelFixture.done;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.CaseworkFixture;
import org.candour.application.Commands;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.people.AccountProfile;
import org.candour.application.people.EnrolledContact;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Northshire;
import org.candour.persistence.TestStore;

/** Test fixture: a partnership whose business manager, Ann, keeps a directory of schools. */
record DirectoryFixture(TestStore db, Instant now, Framework framework) implements CaseworkFixture {
  static final CaseCommand RECORD_REQUEST = Commands.doStep("request");

  DirectoryFixture(TestStore db, Instant now) {
    this(db, now, Northshire.FIRST);
  }

  static DirectoryFixture on(TestStore db) {
    return on(db, Northshire.FIRST);
  }

  static DirectoryFixture on(TestStore db, Framework framework) {
    DirectoryFixture fixture = new DirectoryFixture(db, TestStore.NOW, framework);
    AppointmentCommand.Appoint manager =
        Commands.appoint(
            new PersonId("ann"),
            "council",
            new HoldsPost("manager"),
            LondonTime.dayOf(TestStore.NOW));
    db.appointFirst(fixture.cache(), () -> TestStore.NOW, "Ann Carter", manager);
    return fixture;
  }

  private ReferenceDataCache cache() {
    return db.cache(framework);
  }

  @Override
  public Casework casework() {
    return new Casework(db.store(), cache(), () -> now);
  }

  static OrganisationDetails school(String name, String location) {
    return new OrganisationDetails("schools", name, location, Optional.empty(), Optional.empty());
  }

  static NewContact contact(String person) {
    return new NewContact(person, person + "@school.example", Optional.empty());
  }

  Outcome<OrganisationService.Saved> execute(String person, OrganisationCommand command) {
    return casework().organisations().execute(user(person), command, CommandOptions.now());
  }

  Outcome<OrganisationService.Saved> add(OrganisationDetails details) {
    return execute(
        "ann", new OrganisationCommand.AddOrganisation(details, Optional.empty(), false));
  }

  /** Adds a school with a contact who has accepted their invitation, and returns its id. */
  String addSchool(String name, String person) {
    OrganisationService.Saved saved =
        done(
            execute(
                "ann",
                new OrganisationCommand.AddOrganisation(
                    school(name, ""), Optional.of(contact(person)), true)));
    saved.contact().flatMap(EnrolledContact::link).ifPresent(link -> accept(person, link));
    return saved.organisation();
  }

  void accept(String person, IssuedInvitationLink link) {
    AccountProfile profile =
        AccountProfile.fromClaims(
            Map.of("email", contact(person).address(), "email_verified", true));
    done(casework().invitationAcceptance().acceptInvitation(user(person), profile, link.secret()));
  }

  DirectoryView directory() {
    return casework().organisations().view(user("ann")).orElseThrow();
  }

  String refer(String person, String agency) {
    ReferralCommand.Refer referral = Commands.refer(agency, "A fall.");
    return refer(person, referral);
  }

  CaseView onCase(String reference, CaseCommand command) {
    return onCase("ann", reference, command);
  }

  /** Sends and returns the emails that are due an hour later. */
  List<RenderedMail> mails() {
    MailOutbox outbox = new MailOutbox(db.store(), cache(), () -> now.plusSeconds(3600));
    return db.deliver(outbox);
  }

  /** Returns the fields that a refusal names. */
  static List<String> refusedFields(Outcome<?> outcome) {
    if (outcome instanceof Outcome.Refused<?> refused) {
      return refused.reasons().stream().map(reason -> reason.field().orElse("")).toList();
    }
    throw new AssertionError(outcome);
  }
}

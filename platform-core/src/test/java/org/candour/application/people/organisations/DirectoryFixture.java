package org.candour.application.people.organisations;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.people.AccountProfile;
import org.candour.application.people.EnrolledContact;
import org.candour.application.people.InitialAppointmentService;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Northshire;
import org.candour.persistence.TestStore;

/** Test fixture: a partnership whose business manager, Ann, keeps a directory of schools. */
record DirectoryFixture(TestStore db, Instant now, Framework framework) {
  static final CaseCommand RECORD_REQUEST =
      new ProgressCommand.DoStep(
          "review-1", "request", Optional.empty(), Optional.empty(), Map.of());

  DirectoryFixture(TestStore db, Instant now) {
    this(db, now, Northshire.FIRST);
  }

  static DirectoryFixture on(TestStore db) {
    return on(db, Northshire.FIRST);
  }

  static DirectoryFixture on(TestStore db, Framework framework) {
    DirectoryFixture fixture = new DirectoryFixture(db, TestStore.NOW, framework);
    AppointmentCommand.Appoint manager =
        new AppointmentCommand.Appoint(
            new PersonId("ann"),
            "council",
            new HoldsPost("manager"),
            LondonTime.dayOf(TestStore.NOW),
            Optional.empty(),
            Map.of());
    new InitialAppointmentService(db.store(), fixture.cache(), () -> TestStore.NOW)
        .appoint(db.here(), List.of(new InitialAppointmentService.First("Ann Carter", manager)));
    return fixture;
  }

  private ReferenceDataCache cache() {
    return db.cache(framework);
  }

  Casework casework() {
    return new Casework(db.store(), cache(), () -> now);
  }

  TenantUser user(String person) {
    return new TenantUser(db.here(), new PersonId(person));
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
    ReferralCommand.Refer referral =
        new ReferralCommand.Refer(
            "rapid",
            agency,
            Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
            Map.of("summary", new Value.Text("A fall.")));
    return done(casework().cases().refer(user(person), referral, CommandOptions.now())).reference();
  }

  CaseView onCase(String reference, CaseCommand command) {
    return done(casework().cases().execute(user("ann"), reference, command, CommandOptions.now()));
  }

  /** Sends and returns the emails that are due an hour later. */
  List<RenderedMail> mails() {
    MailOutbox outbox = new MailOutbox(db.store(), cache(), () -> now.plusSeconds(3600));
    List<RenderedMail> all = new ArrayList<>();
    for (Optional<RenderedMail> next = outbox.next(db.here());
        next.isPresent();
        next = outbox.next(db.here())) {
      all.add(next.get());
      outbox.markSent(next.get());
    }
    return all;
  }

  static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    throw new AssertionError(outcome);
  }

  /** Returns the fields that a refusal names. */
  static List<String> refusedFields(Outcome<?> outcome) {
    if (outcome instanceof Outcome.Refused<?> refused) {
      return refused.reasons().stream().map(reason -> reason.field().orElse("")).toList();
    }
    throw new AssertionError(outcome);
  }
}

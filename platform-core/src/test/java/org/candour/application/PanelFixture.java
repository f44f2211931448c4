package org.candour.application;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.AppointmentRowFixture;
import org.candour.application.common.store.PersonRow;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.persistence.TestStore;

/** The services of the fictional partnership at one moment, with its panel appointed. */
public record PanelFixture(TestStore db, Instant now) {
  /** When the panel meets. */
  public static final Instant TEN = Instant.parse("2026-01-19T10:00:00Z");

  /** Appoints every required panel member, on the day before the meeting. */
  public static PanelFixture appointed(TestStore db) {
    PanelFixture before = new PanelFixture(db, TestStore.NOW);
    before.holds("manager", "council");
    before.holds("director", "council");
    before.holds("inspector", "police");
    before.holds("nurse", "icb");
    before.appoint("officer", "police", "agency", Optional.empty());
    return before;
  }

  public PanelFixture minutes(int past) {
    return new PanelFixture(db, TEN.plusSeconds(60L * past));
  }

  public Casework casework() {
    return new Casework(db.store(), db.cache(), () -> now);
  }

  /** Returns the services of a node that has read nothing yet. */
  public Casework newNode() {
    return new Casework(db.store(), new ReferenceDataCache(new StubPolicyTextService()), () -> now);
  }

  public TenantUser user(String person) {
    return new TenantUser(db.here(), new PersonId(person));
  }

  public void appoint(String person, String agency, String kind, Optional<String> holding) {
    AppointmentRow row =
        AppointmentRowFixture.of(
            TestStore.id(),
            new PersonId(person),
            agency,
            kind,
            Optional.empty(),
            holding,
            LocalDate.of(2026, 1, 1),
            Optional.empty());
    db.run(
        tx -> {
          tx.appointments().upsertPerson(db.here(), new PersonRow(new PersonId(person), person));
          tx.appointments().appoint(db.here(), row);
        });
  }

  public void holds(String post, String agency) {
    appoint(post, agency, "post", Optional.of(post));
  }

  public void onCase(String person, String reference, CaseCommand command) {
    done(casework().cases().execute(user(person), reference, command, CommandOptions.now()));
  }

  public MeetingView execute(String meeting, CommandOptions options, MeetingCommand command) {
    return done(casework().meetings().execute(user("manager"), "panel", meeting, command, options));
  }

  /** Returns an agency's referral of a child who has had a fall. */
  public static ReferralCommand.Refer referral(String agency) {
    return new ReferralCommand.Refer(
        "rapid",
        agency,
        Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
        Map.of("summary", new Value.Text("A fall.")));
  }

  /** Returns the result of a command, failing if it was refused. */
  public static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    throw new AssertionError(outcome);
  }

  /** Adds a care home's referral to the first review of a case. */
  public void addReferral(String reference, String summary) {
    JournalEvent added =
        new FurtherReferralEvent.ReferralAdded(
            "review-1",
            "R-1",
            1,
            "rapid",
            "",
            new AtInstant(now),
            Map.of(
                "summary",
                new Value.Text(summary),
                Referrer.ORGANISATION,
                new Value.Text("Larch House")));
    done(
        casework()
            .referralInbox()
            .runner()
            .onPartnership(
                user("manager"),
                "people",
                new PublicReferralCommand.AddReferral("R-1", reference),
                CommandOptions.now(),
                context ->
                    new CaseCommandHandler(context)
                        .appendAndReload(context.openCase(reference), List.of(added)),
                Optional::empty));
  }
}

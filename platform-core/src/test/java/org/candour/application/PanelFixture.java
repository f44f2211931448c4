package org.candour.application;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.AppointmentRowFixture;
import org.candour.application.common.store.PersonRow;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.persistence.TestStore;

/** The services of the fictional partnership at one moment, with its panel appointed. */
public record PanelFixture(TestStore db, Instant now) implements CaseworkFixture {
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

  /** Appoints a business manager. */
  public static TenantUser manager(TestStore db, String person) {
    new PanelFixture(db, TestStore.NOW).appoint(person, "council", "post", Optional.of("manager"));
    return db.user(person);
  }

  public PanelFixture minutes(int past) {
    return new PanelFixture(db, TEN.plusSeconds(60L * past));
  }

  @Override
  public Casework casework() {
    return db.casework(() -> now);
  }

  /** Returns the services of a node that has read nothing yet. */
  public Casework newNode() {
    return new Casework(db.store(), TestStore.newCache(), () -> now);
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

  /** Books a meeting of the panel, with these cases on its agenda. */
  public Outcome<MeetingView> book(EventTime starts, String... references) {
    var booking = new NewMeetingCommand.CallMeeting("panel", starts, MeetingMode.IN_ROOM);
    var items = Stream.of(references).map(Commands::listItem).toList();
    return casework().meetings().call(user("manager"), booking, items, CommandOptions.now());
  }

  public void arrive(String meeting, String member) {
    execute(meeting, DecidedCase.arrives(member, AttendanceClass.MEMBER, MeetingMode.IN_ROOM));
  }

  public MeetingView execute(String meeting, MeetingCommand command) {
    return execute(meeting, CommandOptions.now(), command);
  }

  public MeetingView execute(String meeting, CommandOptions options, MeetingCommand command) {
    return done(casework().meetings().execute(user("manager"), "panel", meeting, command, options));
  }

  /** Returns an agency's referral of a child who has had a fall. */
  public static ReferralCommand.Refer referral(String agency) {
    return Commands.refer(agency, "A fall.");
  }

  /** Returns the result of a command, failing if it was refused. */
  public static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    throw new AssertionError(outcome);
  }

  /** Returns the messages of an outcome that must be a refusal. */
  public static List<String> refusals(Outcome<?> outcome) {
    if (outcome instanceof Outcome.Refused<?> refused) {
      return refused.reasons().stream().map(Reason::message).toList();
    }
    throw new AssertionError(outcome);
  }

  public static String refused(Outcome<?> outcome) {
    return String.join(" ", refusals(outcome));
  }

  /** Adds a care home's referral to the first review of a case. */
  public void addReferral(String reference, String summary) {
    addReferral(reference, "", "Larch House", summary);
  }

  /** Adds an organisation's referral, under one of the policy's agencies or none. */
  public void addReferral(String reference, String agency, String organisation, String summary) {
    JournalEvent added =
        new FurtherReferralEvent.ReferralAdded(
            "review-1",
            "R-1",
            1,
            "rapid",
            agency,
            new AtInstant(now),
            Map.of(
                "summary",
                new Value.Text(summary),
                Referrer.ORGANISATION,
                new Value.Text(organisation)));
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

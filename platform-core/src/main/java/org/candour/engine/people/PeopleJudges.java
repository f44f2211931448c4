package org.candour.engine.people;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Appointments;
import org.candour.body.appointment.Holding;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.engine.cases.ReferralJudge;
import org.candour.engine.retention.RetentionJudge;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.ErasureJudge;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.DaysAnswered;
import org.candour.journal.Happening.DaysClosed;
import org.candour.journal.Happening.DaysOpened;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.PersonNamed;
import org.candour.journal.Happening.ProgramTold;
import org.candour.journal.Happening.SampleDrawn;
import org.candour.journal.Happening.ValuesErased;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Validates the events of a partnership's own journal. */
record PeopleJudges(PeopleContext context, Judgement judgement) {
  private static final Field NAME =
      new Field(PersonNamed.NAME, "Name", Optional.empty(), FieldKind.TEXT, List.of(), true);

  void judge(Happening what) {
    if (what instanceof PersonNamed it) {
      named(it);
    } else if (what instanceof Appointed it) {
      appointed(it);
    } else if (what instanceof AppointmentEnded it) {
      ended(it);
    } else if (what instanceof ProgramTold) {
      if (!context.runs()) {
        judgement.against(
            Reason.authority("Whether another program is told is up to the business unit.")
                .toMend("Ask the business unit to do it."));
      }
    } else if (what instanceof SampleDrawn it) {
      SampleJudge.drawn(it, context, judgement);
    } else if (what instanceof DaysClosed
        || what instanceof DaysOpened
        || what instanceof DaysAnswered) {
      context.days().judge(what, judgement);
    } else if (what instanceof ValuesErased it) {
      ErasureJudge.judge(
          it, context.runs(), context.proposal().basis(), context.grown().journal(), judgement);
      if (context.runs()) {
        RetentionJudge.heldAmong(it, people().entries().values()).forEach(judgement::against);
      }
    } else if (what instanceof OfRecord it) {
      new RetentionJudge(context.authority(), context.proposal(), judgement)
          .judge(it, policy -> it.person().flatMap(person -> people().standing(person, policy)));
    } else if (what instanceof Corrected it) {
      withdrawn(it);
    } else if (!new InvitedPersonJudge(context, judgement).judges(what)
        && !new PolicyJudge(context, judgement).judges(what)) {
      judgement.against(
          Reason.integrity("what", "That is written in the journal of a case or of a body."));
    }
  }

  private PersonRecords people() {
    return PersonRecords.in(context.grown().journal());
  }

  private void named(PersonNamed it) {
    judgement.against(context.mayName());
    Value name = it.answers().getOrDefault(PersonNamed.NAME, new Value.NotKnown()).open();
    if (!(name instanceof Value.Text text) || text.text().isBlank()) {
      judgement.against(Reason.input(PersonNamed.NAME, "Give the person's name."));
    } else {
      judgement.against(NAME.wrongWith(name));
    }
    Value address = it.answers().getOrDefault(PersonNamed.ADDRESS, new Value.NotKnown()).open();
    if (address instanceof Value.Text text && !WorkAddress.is(text.text())) {
      judgement.against(
          Reason.input(PersonNamed.ADDRESS, WorkAddress.WRONG)
              .toMend("Copy it from a mail of theirs, without the name."));
    }
    if (!new InvitedPersonJudge(context, judgement).isInvited(it.person())) {
      judgement.against(InvitedPersonJudge.account(it.person()));
    }
  }

  private void appointed(Appointed it) {
    judgement.against(context.mayAppoint(it.holding()));
    judgement.against(notThemself(it.person()));
    Roster roster = context.roster();
    if (!roster.knows(it.person())) {
      judgement.against(
          Reason.integrity("person", "This partnership knows nobody by that id.")
              .toMend("Check the id, or add the person first."));
    }
    if (roster.appointment(it.appointment()).isPresent()) {
      judgement.against(Reason.integrity("appointment", "There is such an appointment already."));
    }
    if (context.before().founding() && !context.authority().runs(it.holding())) {
      judgement.against(
          Reason.authority("The first people of a partnership hold a post of its business unit.")
              .toMend("They appoint everybody else."));
    }
    Appointment proposed =
        new Appointment(it.person(), it.agency(), it.holding(), it.from(), it.until());
    allowed(roster.givenBut(Optional.empty()), proposed, it.answers());
    late(it.from(), "It began on ");
  }

  /** Validates the appointment against the framework and the other current appointments. */
  private void allowed(Appointments others, Appointment proposed, Map<String, Value> declared) {
    Map<String, Value> answers = new HashMap<>(declared);
    answers.remove(ReferralJudge.WHY);
    Nomination nomination =
        new Nomination(
            context.framework(), others, proposed, new Facts(answers), context.proposal().why());
    new AppointmentJudge(nomination, judgement).judge();
  }

  private Optional<Reason> notThemself(PersonId person) {
    return context.self(person)
        ? Optional.of(
            Reason.authority("Nobody appoints themself, nor makes their own appointment longer.")
                .toMend("Ask somebody else of the business unit to do it."))
        : Optional.empty();
  }

  /** Late recording is flagged, never refused. It gives no authority for earlier acts. */
  private void late(LocalDate day, String began) {
    if (day.isBefore(context.today())) {
      judgement.late(
          began + Civil.words(day) + " and was recorded on " + Civil.words(context.today()) + ".");
    }
  }

  private Optional<Held> standing(String id) {
    Optional<Held> held = context.roster().appointment(id).filter(h -> !h.withdrawn());
    if (held.isEmpty()) {
      judgement.against(
          Reason.integrity("appointment", "This partnership has made no such appointment.")
              .toMend("Choose one of the appointments of this partnership."));
    }
    return held;
  }

  private void ended(AppointmentEnded it) {
    standing(it.appointment())
        .ifPresent(
            held -> {
              judgement.against(mayEnd(held.appointment().holding()));
              dates(it, held.appointment());
              late(it.until(), "It ended on ");
              somebodyRuns(
                  held,
                  it.atOnce() || it.until().isBefore(context.today())
                      ? context.today()
                      : it.until().plusDays(1));
            });
  }

  /** The business unit may always end an appointment. */
  private Optional<Reason> mayEnd(Holding holding) {
    return context.runs() ? Optional.empty() : context.mayAppoint(holding);
  }

  private void dates(AppointmentEnded it, Appointment held) {
    if (it.until().isBefore(held.from())) {
      judgement.against(
          Reason.integrity(
                  "until",
                  "It begins on "
                      + Civil.words(held.from())
                      + ", so it cannot end on "
                      + Civil.words(it.until())
                      + ".")
              .toMend("If it should never have been made, withdraw it."));
    } else if (it.atOnce()
        ? over(held)
        : held.until().filter(u -> !it.until().isBefore(u)).isPresent()) {
      judgement.against(
          Reason.integrity(
                  "until",
                  "It ends on " + held.until().map(Civil::words).orElse("that day") + " already.")
              .toMend(
                  "Choose an earlier day. To make it longer, appoint again from the day after."));
    }
    if (it.atOnce() && !it.until().equals(context.today())) {
      judgement.against(
          Reason.integrity("until", "What ends at once ends today.")
              .toMend("Leave the day out, or give the last day."));
    }
  }

  private boolean over(Appointment held) {
    return !held.at(context.now()) && held.from().compareTo(context.today()) <= 0;
  }

  /** The business unit must never be left empty, or no one could appoint a successor. */
  private void somebodyRuns(Held held, LocalDate day) {
    Authority authority = context.authority();
    if (!authority.runs(held.appointment().holding())) {
      return;
    }
    boolean others =
        context.roster().appointmentsBut(Optional.of(held.id())).at(context.now()).all().stream()
            .anyMatch(a -> authority.runs(a.holding()) && a.on(day));
    if (!others) {
      judgement.against(
          Reason.integrity(
                  "appointment",
                  "Then nobody would hold a post of the business unit on "
                      + Civil.words(day)
                      + ", and nobody could appoint anybody.")
              .toMend("Appoint somebody else to a post of the business unit first."));
    }
  }

  private void withdrawn(Corrected it) {
    Optional<KnownEntry> known =
        KnownEntry.upTo(Instant.MAX, context.grown().journal()).stream()
            .filter(k -> k.place() == it.place())
            .findFirst();
    boolean may =
        known
            .map(k -> k.what() instanceof Appointed || k.what() instanceof AppointmentEnded)
            .orElse(false);
    if (!may || !it.field().equals(Corrected.WITHDRAWN)) {
      judgement.against(
          Reason.integrity(
                  "place",
                  "In the journal of a partnership only an appointment, or its end, can be"
                      + " corrected, by withdrawing it.")
              .toMend("Choose the entry that was wrong, withdraw it and record what is right."));
    } else if (known.get().withdrawn()) {
      judgement.against(Reason.integrity("place", "That entry has been withdrawn already."));
    } else if (known.get().what() instanceof Appointed made) {
      undone(made);
    } else {
      restored(it.place(), (AppointmentEnded) known.get().what());
    }
  }

  private void undone(Appointed made) {
    judgement.against(mayEnd(made.holding()));
    standing(made.appointment()).ifPresent(held -> somebodyRuns(held, context.today()));
  }

  /** Withdrawing its end restores an appointment, which is validated as if it were new. */
  private void restored(long place, AppointmentEnded end) {
    standing(end.appointment())
        .ifPresent(
            held -> {
              judgement.against(context.mayAppoint(held.appointment().holding()));
              judgement.against(notThemself(held.appointment().person()));
              Appointment then =
                  context.without(place).appointment(held.id()).orElseThrow().appointment();
              allowed(context.roster().givenBut(Optional.of(held.id())), then, held.declared());
            });
  }
}

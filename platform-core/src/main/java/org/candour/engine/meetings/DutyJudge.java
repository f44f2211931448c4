package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.body.frequency.Expected;
import org.candour.criteria.Facts;
import org.candour.engine.cases.CaseJudges;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.engine.ruling.Proposal;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.framework.Framework;
import org.candour.journal.Basis;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.DutyDone;
import org.candour.journal.Happening.ValuesErased;
import org.candour.pathway.Owner;
import org.candour.pathway.StandingDuty;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Validates recording a duty outside any review as done, and withdrawing such an entry. Lateness is
 * flagged, never refused.
 */
record DutyJudge(
    BodyFile bodyFile,
    Framework framework,
    Authority authority,
    Proposal proposal,
    Judgement judgement) {

  private static final Field NOTE =
      new Field(
          DutyDone.NOTE, "What came of it", Optional.empty(), FieldKind.NARRATIVE, List.of(), true);

  /** Returns whether the event is allowed in a journal that belongs to no body. */
  static boolean isAboutDuties(Happening what) {
    return what instanceof DutyDone || what instanceof Corrected || what instanceof ValuesErased;
  }

  void done(DutyDone it) {
    Optional<StandingDuty> duty =
        Optional.ofNullable(framework.duties().get(it.duty()))
            .filter(d -> d.body().orElse(BodyFile.NO_BODY).equals(bodyFile.body()));
    if (duty.isEmpty()) {
      judgement.against(CaseJudges.unknown(it.duty(), "duty", framework.duties().keySet(), "duty"));
      return;
    }
    mayDo(duty.get());
    Optional.ofNullable(it.answers().get(DutyDone.NOTE))
        .flatMap(NOTE::wrongWith)
        .ifPresent(judgement::against);
    twice(it, duty.get());
    late(it, duty.get());
  }

  private PersonId person() {
    return proposal.by().person();
  }

  private boolean runs() {
    return authority.runs(person());
  }

  private boolean holds(Owner owner) {
    return owner.isHeldBy(person(), authority.day(), authority.seats(framework, Facts.none()));
  }

  /** The owner records the duty, or the business unit reports it on their behalf. */
  private void mayDo(StandingDuty duty) {
    Owner owner = duty.owner();
    boolean reports = proposal.basis() == Basis.REPORT || owner instanceof Owner.Outside;
    if (!holds(owner) && !(runs() && reports)) {
      judgement.against(
          Reason.authority(
                  "“"
                      + duty.name()
                      + "” is for "
                      + owner.said()
                      + ". You hold no post or seat that carries it.")
              .restingOn(duty.rule())
              .toMend(
                  runs()
                      ? "If it has already been done, record it as a report with the date."
                      : "Ask "
                          + owner.said()
                          + ", or ask the business unit to record it if it has been done."));
    }
  }

  private void twice(DutyDone it, StandingDuty duty) {
    LocalDate day = proposal.happened().day();
    boolean there =
        standing()
            .filter(known -> known.happened().day().equals(day))
            .anyMatch(known -> known.what() instanceof DutyDone d && d.duty().equals(it.duty()));
    if (there) {
      judgement.against(
          Reason.integrity(
                  "duty",
                  "“" + duty.name() + "” has already been recorded for " + Civil.words(day) + ".")
              .toMend("If what was recorded is wrong, take that entry back first."));
    }
  }

  private Stream<KnownEntry> standing() {
    return KnownEntry.upTo(Instant.MAX, bodyFile.journal()).stream().filter(KnownEntry::stands);
  }

  /** Flags the duty if, according to this journal, it was overdue on the day it was done. */
  private void late(DutyDone it, StandingDuty duty) {
    List<Recurring> before =
        new Routine(
                framework,
                DutyHistory.in(bodyFile.body(), bodyFile.journal(), proposal.happened().day()),
                proposal.happened().day(),
                bodyFile.calendar())
            .duties();
    before.stream()
        .filter(recurring -> recurring.id().equals(it.duty()))
        .map(Recurring::expected)
        .filter(expected -> expected.state() == Expected.State.OVERDUE)
        .forEach(expected -> judgement.late(duty.rule(), expected.says()));
  }

  /** Returns whether the correction targets a duty entry, or could only be meant for one. */
  boolean mayBeOfADuty(Corrected it) {
    return bodyFile.body().equals(BodyFile.NO_BODY)
        || known(it).filter(known -> known.what() instanceof DutyDone).isPresent();
  }

  private Optional<KnownEntry> known(Corrected it) {
    return KnownEntry.upTo(Instant.MAX, bodyFile.journal()).stream()
        .filter(known -> known.place() == it.place())
        .findFirst();
  }

  void corrected(Corrected it) {
    Optional<KnownEntry> known = known(it);
    if (known.isEmpty()) {
      judgement.against(
          Reason.integrity("place", "There is no such entry.")
              .toMend("Choose one of the entries."));
      return;
    }
    if (!(known.get().what() instanceof DutyDone)) {
      judgement.against(
          Reason.integrity("place", "That entry does not say that a duty was done.")
              .toMend("Choose one that does. What was erased stays erased."));
      return;
    }
    corrected(it, known.get());
  }

  private void corrected(Corrected it, KnownEntry known) {
    if (!it.field().equals(Corrected.WITHDRAWN)) {
      judgement.against(
          Reason.integrity("field", "That a duty was done can only be taken back whole.")
              .toMend("Take it back, and record it anew as it was."));
    }
    if (known.withdrawn()) {
      judgement.against(Reason.integrity("place", "That entry has been withdrawn already."));
    }
    boolean own = known.entry().stamp().by().person().equals(person());
    boolean belongs = !authority.held().heldBy(person(), authority.day()).isEmpty();
    if (!runs() && !(own && belongs)) {
      judgement.against(
          Reason.authority(
                  "An entry is taken back by the person who recorded it or by the business unit.")
              .toMend("Ask the business unit to take it back."));
    }
  }
}

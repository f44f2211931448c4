package org.candour.casework.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.callbacks.ProgramsToTell;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.mail.NewlyTheirs;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.CaseOpenings;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Ids;
import org.candour.casework.store.StoredEntry;
import org.candour.casework.store.ToConfirmRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.KnownEntry;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.journal.Sitting;
import org.candour.proof.Octets;
import org.candour.time.Civil;

/** Handles commands on one case within a transaction. */
public record CaseEntries(Change change) {
  /** The state of the case after the entries were appended. */
  public record Grown(CaseRow row, List<Entry> entries, Assessment assessment, Octets head) {}

  /**
   * Loads a case by reference. Rolls back if the caller has no access or has not made the required
   * declarations.
   */
  public Request.Opened find(String reference) {
    Request.Opened opened =
        change
            .request()
            .open(reference)
            .orElseThrow(() -> new Undone(new Outcome.NotFound<>("case")));
    if (!opened.undeclared().isEmpty()) {
      throw new Undone(new Outcome.Refused<>(opened.against()));
    }
    return opened;
  }

  /** Appends the events if the engine accepts them, and otherwise rolls back. */
  public Grown append(CaseRow row, PartnershipData.Journal journal, List<Happening> what) {
    Proposal proposal = change.proposal(what).notBefore(journal.entries());
    Ruling ruling = ruling(row, journal, proposal);
    if (ruling instanceof Ruling.Refused refused && !change.caller().runs()) {
      CaseFile caseFile = change.data().asCaseFile(row.id(), journal);
      Assessment now = Engine.assess(caseFile, proposal.now(), proposal.now());
      throw new Undone(
          new Outcome.Refused<>(
              Engine.visibility(caseFile, now, change.person()).refusal(what, refused.reasons())));
    }
    return write(row, journal, Change.admitted(ruling));
  }

  /** Appends events that erase values, and returns the reloaded case. */
  public Grown erase(CaseRow row, PartnershipData.Journal journal, List<Happening> what) {
    return new Erasing(this).erase(row, journal, what);
  }

  private Ruling ruling(CaseRow row, PartnershipData.Journal journal, Proposal proposal) {
    CaseFile caseFile = change.data().asCaseFile(row.id(), journal);
    return change
        .data()
        .assessed(row.id(), journal)
        .map(assessed -> Engine.admit(caseFile, assessed, proposal))
        .orElseGet(() -> Engine.admit(caseFile, proposal));
  }

  /**
   * Appends the events if the engine accepts them. A refusal returns empty, without rolling back
   * the transaction or being reported.
   */
  public Optional<Grown> appendIfAdmitted(
      CaseRow row, PartnershipData.Journal journal, List<Happening> what) {
    Proposal proposal = change.proposal(what).notBefore(journal.entries());
    return Engine.admit(change.data().asCaseFile(row.id(), journal), proposal)
            instanceof Ruling.Admitted admitted
        ? Optional.of(write(row, journal, admitted.entries()))
        : Optional.empty();
  }

  private Grown write(CaseRow row, PartnershipData.Journal journal, List<Entry> entries) {
    List<Entry> all = new ArrayList<>(journal.entries());
    all.addAll(entries);
    Derived derived = derived(row.id(), all);
    Optional<Assessment> before = change.data().assessed(row.id(), journal);
    change.data().changed(row.id());
    JournalWriter writer = change.writer();
    List<StoredEntry> stored =
        writer.appended(row.id(), entries, journal.head(), change.caller().framework());
    Octets head = change.data().appended(row.id(), stored);
    writer.updateCase(
        row.id(), derived.after(), head, derived.openings(), change.data().calendar());
    if (entries.stream().anyMatch(CaseEntries::isOfAMeeting)) {
      confirmations(row.id(), all);
    }
    if (entries.stream().anyMatch(AgreedActions::isAbout)) {
      change
          .tx()
          .actions()
          .replace(change.partnership(), row.id(), AgreedActions.rows(row.id(), derived.after()));
    }
    new NewlyTheirs(change, row.id(), all, derived.after()).tell(entries, before);
    tellPrograms(row.id(), all, derived.after(), entries);
    return new Grown(row, all, derived.after(), head);
  }

  /** Enqueues webhook messages for the entries just appended at the end of the journal. */
  void tellPrograms(String id, List<Entry> all, Assessment after, List<Entry> entries) {
    new ProgramsToTell(change, id, change.data().asCaseFile(id, all), after).tell(entries);
  }

  /** Returns whether the entry may change who has to confirm a meeting's record. */
  private static boolean isOfAMeeting(Entry entry) {
    return entry.what().restsOn().isPresent()
        || entry.what() instanceof RecordAnswered
        || entry.what() instanceof Happening.Corrected;
  }

  private void confirmations(String id, List<Entry> all) {
    change
        .tx()
        .confirmations()
        .replace(
            change.partnership(),
            id,
            Engine.toConfirm(all).stream()
                .map(one -> new ToConfirmRow(id, one.person(), one.place(), one.at(), one.waits()))
                .toList());
  }

  /** The projection data derived from a case's journal. */
  private record Derived(Assessment after, CaseOpenings openings) {}

  private Derived derived(String id, List<Entry> all) {
    CaseFile grown = change.data().asCaseFile(id, all);
    Assessment after = Engine.assess(grown, latest(all), change.now());
    return new Derived(after, CaseOpenings.of(Engine.parties(grown, after), Engine.access(grown)));
  }

  /** Returns the current time, or the last entry's recorded time if clock skew makes that later. */
  public Instant latest(List<Entry> all) {
    Instant last = all.get(all.size() - 1).stamp().recorded();
    return last.isAfter(change.now()) ? last : change.now();
  }

  /**
   * Creates a case from a referral.
   *
   * <p>The reference is allocated last, because concurrent referrals in the partnership block from
   * then until commit so that no number is skipped or duplicated. Validation does not depend on the
   * reference.
   */
  Grown refer(Command.Refer it) {
    String id = Ids.next(change.now());
    List<Entry> admitted =
        Change.admitted(
            Engine.admit(change.data().asCaseFile(id, List.of()), change.proposal(referred(it))));
    Derived derived = derived(id, admitted);
    JournalWriter writer = change.writer();
    writer.begin(id, derived.after());
    new NewlyTheirs(change, id, admitted, derived.after()).tell(admitted, Optional.empty());
    tellPrograms(id, admitted, derived.after(), admitted);
    String reference = reference();
    List<Entry> all = new ArrayList<>(admitted);
    all.set(0, admitted.get(0).saying(new Happening.CaseOpened(reference)));
    Assessment after = derived.after().called(reference);
    Octets head =
        writer.append(id, all, PartnershipData.Journal.begun().head(), change.caller().framework());
    change.data().created(id);
    CaseRow row = writer.openCase(id, after, head, derived.openings(), change.data().calendar());
    return new Grown(row, all, after, head);
  }

  private static List<Happening> referred(Command.Refer it) {
    List<Happening> what = new ArrayList<>();
    what.add(new Happening.CaseOpened(""));
    if (!it.facts().isEmpty()) {
      what.add(new Happening.FactsRecorded(it.facts()));
    }
    what.add(new Happening.ReviewOpened("review-1", it.type(), it.agency(), it.answers()));
    return what;
  }

  private String reference() {
    int year = Civil.dayOf(change.now()).getYear();
    long number = change.tx().cases().nextReference(change.partnership(), year);
    String beginning = PartnershipData.beginning(change.partnership(), change.caller().framework());
    return String.format(Locale.ROOT, "%s-%d-%04d", beginning, year, number);
  }

  Grown onCase(CaseRow row, PartnershipData.Journal journal, Command.OnCase command) {
    if (command instanceof Command.Erase it) {
      return new Erasing(this).erase(row, journal, it);
    }
    if (command instanceof Command.AskAgencies it) {
      return append(row, journal, new AskingAgencies(change, row.id(), journal).all(it));
    }
    if (command instanceof Command.SendNotice it) {
      return append(row, journal, List.of(new SendingNotice(change, row).of(it)));
    }
    List<Happening> actions = new AgreedActions(change, journal).all(command);
    if (!actions.isEmpty()) {
      return append(row, journal, actions);
    }
    List<Happening> what = new ArrayList<>();
    if (command instanceof Command.OpenReview it && !it.facts().isEmpty()) {
      what.add(new Happening.FactsRecorded(it.facts()));
    }
    Happening said = happening(command, journal);
    what.add(said);
    if (said instanceof Happening.Agreed agreed && agreed.said().isPresent()) {
      // the agreement of the last required member also records the body's decision
      Optional<Grown> together = appendIfAdmitted(row, journal, List.of(said, agreed.said().get()));
      if (together.isPresent()) {
        return together.get();
      }
    }
    return append(row, journal, what);
  }

  private Happening happening(Command.OnCase command, PartnershipData.Journal journal) {
    if (command instanceof Command.RecordFacts it) {
      return new Happening.FactsRecorded(it.facts());
    }
    if (command instanceof Command.NameAgencies it) {
      return new Happening.AgenciesNamed(it.review(), it.agencies());
    }
    if (command instanceof Command.RemindAgencies it) {
      return new Happening.AgenciesAsked(
          it.review(), it.step(), it.agencies(), Optional.empty(), true, Map.of());
    }
    if (command instanceof Command.DoStep it) {
      return new Happening.StepDone(it.review(), it.step(), it.agency(), it.answer(), it.answers());
    }
    if (command instanceof Command.Decide it) {
      return new Happening.DecisionMade(
          it.review(), it.step(), it.option(), it.answers(), Optional.empty(), Optional.empty());
    }
    if (command instanceof Command.Endorse it) {
      return new Happening.EndorsementGiven(it.review(), it.step(), it.outcome(), it.answers());
    }
    if (command instanceof Command.SetAside it) {
      return new SettingAside(change).of(it);
    }
    return other(command, journal);
  }

  /**
   * Treats "right" as a confirmation when the chair or the business unit says it of a record that
   * awaits confirmation.
   */
  private RecordAnswered.Answer answer(Command.AnswerRecord it, PartnershipData.Journal journal) {
    boolean confirms =
        it.answer() == RecordAnswered.Answer.RIGHT
            && KnownEntry.upTo(Instant.MAX, journal.entries()).stream()
                .filter(known -> known.place() == it.place() && known.waits())
                .anyMatch(
                    known ->
                        change.caller().runs()
                            || known
                                .what()
                                .restsOn()
                                .flatMap(Sitting::chair)
                                .equals(Optional.of(change.person())));
    return confirms ? RecordAnswered.Answer.CONFIRMED : it.answer();
  }

  private Happening other(Command.OnCase command, PartnershipData.Journal journal) {
    if (command instanceof Command.OpenReview it) {
      long reviews =
          journal.entries().stream()
              .filter(e -> e.what() instanceof Happening.ReviewOpened)
              .count();
      return new Happening.ReviewOpened(
          "review-" + (reviews + 1), it.type(), it.agency(), it.answers());
    }
    if (command instanceof Command.PlanDay it) {
      return new Happening.DayPlanned(it.review(), it.step(), it.on());
    }
    if (command instanceof Command.Extend it) {
      return new Happening.Extended(
          it.review(),
          it.step(),
          it.rule(),
          it.until(),
          Map.of("reason", new Value.Text(it.reason())));
    }
    if (command instanceof Command.RaiseDisagreement it) {
      return new Happening.DisagreementRaised(
          it.review(), it.step(), Map.of("reason", new Value.Text(it.reason())), Optional.empty());
    }
    if (command instanceof Command.EscalateDisagreement it) {
      return new Happening.DisagreementEscalated(
          it.review(),
          it.step(),
          it.rung(),
          Map.of("reason", new Value.Text(it.reason())),
          Optional.empty());
    }
    if (command instanceof Command.SettleDisagreement it) {
      return new Happening.DisagreementSettled(
          it.review(), it.step(), it.option(), it.answers(), Optional.empty(), Optional.empty());
    }
    if (command instanceof Command.NoteScrutiny it) {
      return new Happening.ScrutinyNoted(it.note(), text(it.text()));
    }
    if (command instanceof Command.AnswerChallenge it) {
      return new Happening.ChallengeAnswered(it.place(), text(it.text()));
    }
    if (command instanceof Command.AnswerRecord it) {
      return new Happening.RecordAnswered(
          it.place(), answer(it, journal), it.text().map(CaseEntries::text).orElse(Map.of()));
    }
    if (command instanceof Command.Agree it) {
      Map<String, Value> answers = new HashMap<>(it.answers());
      it.reason().ifPresent(reason -> answers.put("reason", new Value.Text(reason)));
      return new Happening.Agreed(it.review(), it.step(), it.act(), it.to(), it.until(), answers);
    }
    Command.Correct it = (Command.Correct) command;
    return new Happening.Corrected(it.place(), it.field(), Map.of(it.field(), it.value()));
  }

  private static Map<String, Value> text(String text) {
    return Map.of(Happening.ScrutinyNoted.TEXT, new Value.Text(text));
  }
}

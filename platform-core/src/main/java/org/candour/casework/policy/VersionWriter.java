package org.candour.casework.policy;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.mail.PolicyToTell;
import org.candour.casework.mail.PolicyToTell.News;
import org.candour.casework.mail.Telling;
import org.candour.casework.opening.LeftToThem;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.Change;
import org.candour.casework.request.Undone;
import org.candour.casework.store.StoredFramework;
import org.candour.casework.store.opening.Openings;
import org.candour.casework.store.policy.DraftRow;
import org.candour.casework.store.policy.DraftRow.State;
import org.candour.casework.store.policy.PolicyText;
import org.candour.casework.store.policy.RevisionRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.people.ProposedVersion;
import org.candour.engine.people.TakenDay;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.PolicyReturned;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;

/**
 * Submits drafts for approval and publishes exactly the text that was approved. Each step is an
 * entry in the partnership's journal, validated by the engine.
 */
record VersionWriter(DraftDesk desk, Change change) {

  /** Executes the command and returns the number of the affected version. */
  int does(Command.OnVersion command) {
    if (command instanceof Command.SendDraft it) {
      return sent(it);
    }
    if (command instanceof Command.ProposeText it) {
      return proposed(it);
    }
    if (command instanceof Command.ApproveVersion it) {
      return approved(it);
    }
    if (command instanceof Command.ReturnVersion it) {
      write(new PolicyReturned(it.version(), it.text(), reason(it.reason())));
      desk.sent()
          .ifPresent(
              draft -> {
                goesOn(draft);
                tell(desk.writers(draft), News.RETURNED, it.version(), it.text());
              });
      return it.version();
    }
    if (command instanceof Command.ConfirmReading it) {
      return confirmed(it);
    }
    return withdrawn((Command.WithdrawVersion) command);
  }

  /**
   * Withdraws a version and notifies the people involved in any version based on it, which still
   * contains its changes.
   */
  private int withdrawn(Command.WithdrawVersion it) {
    write(new Happening.PolicyWithdrawn(it.version(), hash(it.version()), reason(it.reason())));
    desk.request().tx().partnerships().withdraw(desk.p(), it.version(), change.now());
    VersionDesk.of(desk).all().stream()
        .filter(one -> one.isAhead() && one.madeFrom() == it.version())
        .forEach(
            one -> tell(one.people(), News.KEEPS, one.version(), Integer.toString(it.version())));
    return it.version();
  }

  /** Records the confirmation once per interpretation. An earlier confirmation remains valid. */
  private int confirmed(Command.ConfirmReading it) {
    Framework current = change.caller().framework();
    Optional<Rule> rule = Optional.ofNullable(current.rules().get(it.rule()));
    String reading = rule.flatMap(Rule::assumed).orElse("");
    Octets sentence = LeftToThem.sentence(rule.map(Rule::says).orElse(""), reading);
    Openings openings = desk.request().tx().openings();
    if (!openings.left(desk.p()).contains(sentence)) {
      write(new Happening.ReadingConfirmed(it.rule(), reading));
      openings.leave(desk.p(), sentence, desk.request().person(), change.now());
    }
    return current.version();
  }

  private static Map<String, Value> reason(String reason) {
    return reason.isBlank()
        ? Map.of()
        : Map.of(PolicyReturned.REASON, new Value.Text(reason.strip()));
  }

  private String hash(int version) {
    return desk.request().tx().partnerships().frameworks(desk.p()).stream()
        .filter(one -> one.version() == version)
        .findFirst()
        .map(one -> one.sha256().hex())
        .orElse("");
  }

  private void write(Happening what) {
    PartnershipJournal own = PartnershipJournal.of(change.request());
    own.append(own.journal(), change.proposal(List.of(what)), false, change.caller().framework());
  }

  /** Notifies the given people, except the user who acted. */
  private void tell(Collection<PersonId> people, News news, int version, String occurrence) {
    new PolicyToTell(Telling.of(change.request()))
        .tell(
            people.stream().filter(one -> !one.equals(change.person())).toList(),
            news,
            version,
            occurrence);
  }

  private int sent(Command.SendDraft it) {
    DraftRow draft =
        desk.find(it.draft())
            .filter(one -> one.state() == State.OPEN)
            .orElseThrow(() -> new Undone(new Outcome.NotFound<>("draft")));
    if (draft.revision() != it.seen()) {
      throw refused(
          Reason.integrity("seen", "The draft was changed while you looked at it.")
              .toMend("Look at what has changed, and send it again."));
    }
    if (desk.changesNothing(draft)) {
      throw refused(
          Reason.integrity("draft", "This draft says the same as version " + desk.base(draft) + ".")
              .toMend("Change a sentence of it first. If you need no change, set it aside."));
    }
    return sent(draft, it.from(), it.summary());
  }

  /** Creates and submits a draft from the text. A refusal rolls back the draft too. */
  private int proposed(Command.ProposeText it) {
    if (!desk.request().caller().runs()) {
      throw refused(
          Reason.authority("The policy is changed by the business unit.")
              .toMend("Ask the business unit to do it."));
    }
    sound(it.text());
    FileDesk files = new FileDesk(desk);
    OlderText older = files.on(it);
    if (older.asks() && !it.undoes()) {
      // report a date clash first, or the other version's changes would be reported as reverted
      List<Reason> taken = TakenDay.of(desk.request().data().history(), it.from());
      throw new Undone(new Outcome.Refused<>(taken.isEmpty() ? older.reasons() : taken));
    }
    DraftRow draft = new DraftWriter(desk).given(files.before(it.from()), older.policy());
    if (desk.changesNothing(draft)) {
      throw refused(
          Reason.integrity("text", "This text says the same as version " + draft.basedOn() + ".")
              .toMend("Change a sentence of it first."));
    }
    return sent(draft, it.from(), ownSummary(draft, it.summary()));
  }

  /**
   * Replaces a summary left over from an earlier version with a generated one, so that the approver
   * is not misled.
   */
  private String ownSummary(DraftRow draft, String given) {
    boolean old =
        desk.request().data().history().versions().stream()
            .anyMatch(earlier -> earlier.changes().strip().equals(given.strip()));
    if (!old) {
      return given;
    }
    String base = desk.published(desk.base(draft)).map(PolicyText::text).orElse("");
    List<String> chapters =
        desk.texts().changed(base, desk.newest(draft).text()).stream()
            .map(sentence -> "“" + sentence.chapter() + "”")
            .distinct()
            .toList();
    return chapters.isEmpty()
        ? "No sentence is changed."
        : "Changes in " + Sentence.and(chapters) + ".";
  }

  private int sent(DraftRow draft, LocalDate from, String summary) {
    new FirstDay(desk)
        .against(draft, from)
        .ifPresent(
            reason -> {
              throw refused(reason);
            });
    int version = desk.request().data().history().newest() + 1;
    PolicyText written = desk.newest(draft);
    sound(written.text());
    // a version published during drafting may have taken a new rule's number
    PolicyText newest =
        desk.published(desk.base(draft))
            .map(base -> desk.numbered(base, written, written))
            .orElse(written);
    String text = desk.texts().released(newest.text(), version, from, summary.strip());
    DraftRow next = draft.next().in(State.SENT);
    desk.store().change(desk.p(), next);
    desk.store()
        .revise(
            desk.p(),
            draft.id(),
            new RevisionRow(
                next.revision(),
                desk.request().person(),
                change.now(),
                RevisionRow.Kind.SENT,
                0,
                List.of()),
            new PolicyText(text, newest.examples()));
    Set<PersonId> writers = desk.writers(draft);
    String hash = Octets.utf8(text).sha256().hex();
    write(new Happening.PolicySent(version, from, hash, writers));
    tell(new Approvers(desk.request()).left(writers), News.APPROVE, version, hash);
    return version;
  }

  /** Rejects an invalid text, because its version number and date cannot be set. */
  private void sound(String text) {
    List<Reason> defects = desk.texts().defects(desk.p(), text);
    if (!defects.isEmpty()) {
      throw new Undone(new Outcome.Refused<>(defects));
    }
  }

  private int approved(Command.ApproveVersion it) {
    Optional<ProposedVersion> waiting =
        Engine.proposed(PartnershipJournal.of(change.request()).journal().entries()).stream()
            .filter(ProposedVersion::waits)
            .findFirst();
    write(new Happening.PolicyApproved(it.version(), it.text()));
    LocalDate from = waiting.orElseThrow().sent().from();
    DraftRow draft = desk.sent().orElseThrow();
    PolicyText policy = desk.newest(draft);
    Octets text = Octets.utf8(policy.text());
    if (!text.sha256().hex().equals(it.text())) {
      throw new IllegalStateException("the text that was sent is not the one in store");
    }
    desk.texts().framework(text); // check that it still parses, in case the service was upgraded
    desk.request()
        .tx()
        .partnerships()
        .publish(
            desk.p(), new StoredFramework(it.version(), from, text, text.sha256(), change.now()));
    desk.store().keepExamples(desk.p(), it.version(), policy.examples());
    desk.store().change(desk.p(), draft.in(State.PUBLISHED));
    return it.version();
  }

  /** Reopens a returned draft, or sets it aside if another draft has been opened since. */
  private void goesOn(DraftRow draft) {
    desk.store().change(desk.p(), draft.in(desk.open().isPresent() ? State.ASIDE : State.OPEN));
  }

  private static Undone refused(Reason reason) {
    return new Undone(new Outcome.Refused<>(List.of(reason)));
  }
}

package org.candour.casework.policy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.BundledUpdate;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.request.PolicyTexts.Clash;
import org.candour.casework.request.Undone;
import org.candour.casework.store.Ids;
import org.candour.casework.store.policy.DraftRow;
import org.candour.casework.store.policy.DraftRow.State;
import org.candour.casework.store.policy.PolicyText;
import org.candour.casework.store.policy.RevisionRow;
import org.candour.casework.store.policy.RevisionRow.Kind;
import org.candour.rule.Reason;

/**
 * Handles draft commands.
 *
 * <p>Each save is merged section by section into the newest text, so two users can edit at once.
 * The later writer is asked only if both changed the same section.
 */
record DraftWriter(DraftDesk desk) {
  private static final int LONGEST = 1_048_576;

  /** How long a draft's revisions are retained after it is published. */
  private static final Duration KEPT = Duration.ofDays(90);

  DraftView does(Command.OnPolicy command) {
    if (!desk.request().caller().runs()) {
      throw refused(
          Reason.authority("The policy is changed by the business unit.")
              .toMend("Tell the business unit what you would change."));
    }
    if (command instanceof Command.BeginDraft it) {
      return begun(it);
    }
    if (command instanceof Command.BeginWithTemplate it) {
      return begun(it);
    }
    if (command instanceof Command.BeginWithBundledVersion begin) {
      return beginWithUpdate(begin.version());
    }
    if (command instanceof Command.ReviseDraft it) {
      return revised(it);
    }
    if (command instanceof Command.UndoRevision it) {
      return undone(it);
    }
    if (command instanceof Command.UndoUpTo it) {
      return undoneUpTo(it);
    }
    if (command instanceof Command.SetDraftAside it) {
      return in(State.ASIDE, written(it.draft()));
    }
    if (command instanceof Command.ThrowAwayDrafts it) {
      return thrownAway(it);
    }
    if (command instanceof Command.TakeUpDraft it) {
      return takenUp(it);
    }
    if (command instanceof Command.UpdateDraftTo it) {
      return updated(it.draft(), it.keeps(), Optional.of(it.version()));
    }
    Command.UpdateDraft it = (Command.UpdateDraft) command;
    return updated(it.draft(), it.keeps(), Optional.empty());
  }

  private DraftView begun(Command.BeginDraft it) {
    int version = it.version().orElseGet(desk::inForce);
    PolicyText from =
        desk.published(version)
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity("version", "There is no version " + version + ".")
                            .toMend("Choose one of the published versions.")));
    int base = desk.madeFrom(version).orElseGet(() -> Math.max(version, desk.inForce()));
    return begun(
        it.text().map(own -> new PolicyText(own, "")).orElse(from),
        base,
        "Changes to version " + base);
  }

  private DraftView begun(Command.BeginWithTemplate it) {
    TemplateView template =
        desk.templates().stream()
            .filter(one -> one.id().equals(it.template()))
            .findFirst()
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity("template", "There is no such template.")
                            .toMend("Choose one of those that come with the service.")));
    return begun(
        template.policy(), desk.inForce(), "Begun with the template “" + template.name() + "”");
  }

  /** The update is the draft's second revision, so that the draft lists what it changed. */
  private DraftView beginWithUpdate(int bundledVersion) {
    Reason notOffered =
        Reason.integrity(
                "bundled", "Update " + bundledVersion + " is not on offer for your policy.")
            .toMend("Check which update is available, if any.");
    OutdatedPolicy outdated = OutdatedPolicy.of(desk).orElseThrow(() -> refused(notOffered));
    BundledUpdate update =
        desk.texts().bundledUpdate(desk.p(), outdated.bundledVersion(), outdated.policy());
    if (update.version() != bundledVersion) {
      throw refused(notOffered);
    }
    String title = "Update " + bundledVersion + " applied to version " + outdated.version();
    DraftRow draft = begun(outdated.policy(), outdated.version(), title).draft();
    return saved(draft, Kind.CHANGED, 0, update.merged());
  }

  private DraftView begun(PolicyText text, int base, String title) {
    noneOpen();
    checkSize(text);
    DraftRow draft = new DraftRow(Ids.next(now()), title, base, State.OPEN, 1);
    desk.store().forget(desk.p(), now().minus(KEPT));
    desk.store().begin(desk.p(), draft);
    keep(draft, Kind.BEGUN, 0, text, text);
    return desk.view(draft);
  }

  /**
   * Creates a draft from an externally maintained text. It is submitted immediately, so it is never
   * open.
   */
  DraftRow given(int base, PolicyText text) {
    checkSize(text);
    PolicyText from = desk.published(base).orElseThrow();
    DraftRow draft =
        new DraftRow(Ids.next(now()), "Changes to version " + base, base, State.ASIDE, 1);
    desk.store().begin(desk.p(), draft);
    keep(draft, Kind.BEGUN, 0, from, from);
    return saved(draft, Kind.CHANGED, 0, text).draft();
  }

  private void noneOpen() {
    desk.open()
        .ifPresent(
            open -> {
              throw refused(
                  Reason.integrity("draft", "A draft is being written already.")
                      .toMend("Go on with it, or set it aside first."));
            });
  }

  private DraftView revised(Command.ReviseDraft it) {
    DraftRow draft = written(it.draft());
    PolicyText mine = new PolicyText(it.text(), it.examples());
    checkSize(mine);
    PolicyText seen =
        desk.text(draft.id(), it.seen())
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity("seen", "This draft has no such revision.")
                            .toMend("Open the draft again and make your change there.")));
    PolicyText newest = desk.newest(draft);
    return saved(
        draft, Kind.CHANGED, 0, merged(draft, seen, newest, desk.numbered(seen, newest, mine)));
  }

  private DraftView undone(Command.UndoRevision it) {
    DraftRow draft = written(it.draft());
    Optional<PolicyText> after = desk.text(draft.id(), it.revision());
    Optional<PolicyText> before = desk.text(draft.id(), it.revision() - 1);
    if (after.isEmpty() || before.isEmpty()) {
      throw refused(
          Reason.integrity("revision", "There is no such change to undo.")
              .toMend("Choose one of the changes of this draft."));
    }
    // a restored rule keeps its published number, unless another rule in the draft has taken it
    PolicyText newest = desk.newest(draft);
    PolicyText back =
        desk.texts().numbered(after.get().text(), newest.text(), before.get(), List.of());
    return saved(draft, Kind.UNDONE, it.revision(), merged(draft, after.get(), newest, back));
  }

  /**
   * Also reverts later changes to the same sections, provided the user has seen the newest
   * revision.
   */
  private DraftView undoneUpTo(Command.UndoUpTo it) {
    try {
      return undone(new Command.UndoRevision(it.draft(), it.revision()));
    } catch (Undone asked) {
      DraftRow draft = known(it.draft());
      Outcome<DraftView> outcome = asked.as();
      if (outcome instanceof Outcome.Changed<DraftView> since && draft.revision() == it.upTo()) {
        return saved(draft, Kind.UNDONE, it.revision(), since.now().policy());
      }
      throw asked;
    }
  }

  /** Deletes the drafts and returns the view of the last one before deletion. */
  private DraftView thrownAway(Command.ThrowAwayDrafts it) {
    List<DraftRow> drafts =
        it.drafts().keySet().stream().sorted().flatMap(id -> desk.find(id).stream()).toList();
    if (drafts.isEmpty()) {
      throw new Undone(new Outcome.NotFound<>("draft"));
    }
    if (drafts.stream().anyMatch(one -> one.state() != State.ASIDE)) {
      throw refused(
          Reason.integrity("draft", "Only a draft that was set aside can be thrown away.")
              .toMend("Set it aside first. What was sent for approval stays."));
    }
    for (DraftRow one : drafts) {
      int seen = it.drafts().getOrDefault(one.id(), 0);
      if (seen != 0 && seen != one.revision()) {
        throw refused(
            Reason.integrity("draft", "Somebody has written in a draft since you looked at it.")
                .toMend("Look at what is in them now."));
      }
    }
    DraftView last = desk.view(drafts.get(drafts.size() - 1));
    drafts.forEach(one -> desk.store().forgetDraft(desk.p(), one.id()));
    return last;
  }

  private DraftView takenUp(Command.TakeUpDraft it) {
    DraftRow draft = known(it.draft());
    if (draft.state() != State.ASIDE) {
      throw refused(
          Reason.integrity("draft", "This draft was not set aside.")
              .toMend("Open the draft that is being written."));
    }
    noneOpen();
    return in(State.OPEN, draft);
  }

  /** Rebases onto the version that the caller was shown, or else onto the last published one. */
  private DraftView updated(String id, Optional<Boolean> keeps, Optional<Integer> shown) {
    DraftRow draft = written(id);
    Optional<Integer> following = desk.following(draft);
    int version = following.isEmpty() ? desk.base(draft) : shown.orElseGet(desk::last);
    boolean seen = shown.isEmpty() || shown.equals(following);
    if (!seen || draft.basedOn() == version) {
      return desk.view(draft);
    }
    PolicyText old = desk.published(draft.basedOn()).orElseThrow();
    PolicyText theirs = desk.published(version).orElseThrow();
    PolicyText newest = desk.newest(draft);
    PolicyText mine =
        desk.numbered(
            old,
            theirs,
            new PolicyText(desk.texts().unsent(newest.text(), old.text()), newest.examples()));
    PolicyText text =
        keeps.isEmpty()
            ? merged(draft, old, theirs, mine)
            : keeps.get() ? both(old, theirs, mine) : both(old, mine, theirs);
    DraftRow next = draft.on(version);
    desk.store().change(desk.p(), next);
    return saved(next, Kind.UPDATED, 0, text);
  }

  private PolicyText both(PolicyText base, PolicyText newest, PolicyText wins) {
    return new PolicyText(
        desk.texts().merge(base.text(), newest.text(), wins.text()).text(),
        desk.texts().merge(base.examples(), newest.examples(), wins.examples()).text());
  }

  /** Performs a three-way merge. On a conflict, rolls back and reports both sides. */
  private PolicyText merged(DraftRow draft, PolicyText base, PolicyText newest, PolicyText mine) {
    PolicyTexts.Merged text = desk.texts().merge(base.text(), newest.text(), mine.text());
    PolicyTexts.Merged examples =
        desk.texts().merge(base.examples(), newest.examples(), mine.examples());
    PolicyText both = new PolicyText(text.text(), examples.text());
    List<Clash> clashes = new ArrayList<>(text.clashes());
    clashes.addAll(examples.clashes());
    if (!clashes.isEmpty()) {
      throw new Undone(new Outcome.Changed<>(desk.view(draft).against(both, clashes)));
    }
    return both;
  }

  /** Saves a new revision, unless the text is unchanged. */
  private DraftView saved(DraftRow draft, Kind kind, int undoes, PolicyText text) {
    PolicyText newest = desk.newest(draft);
    if (text.equals(newest)) {
      return desk.view(draft);
    }
    DraftRow next = draft.next();
    desk.store().change(desk.p(), next);
    keep(next, kind, undoes, newest, text);
    return desk.view(next);
  }

  private void keep(DraftRow draft, Kind kind, int undoes, PolicyText before, PolicyText text) {
    RevisionRow revision =
        new RevisionRow(
            draft.revision(),
            desk.request().person(),
            now(),
            kind,
            undoes,
            desk.texts().changed(before.text(), text.text()));
    desk.store().revise(desk.p(), draft.id(), revision, text);
  }

  private DraftView in(State state, DraftRow draft) {
    DraftRow next = draft.in(state);
    desk.store().change(desk.p(), next);
    return desk.view(next);
  }

  private DraftRow known(String id) {
    return desk.find(id).orElseThrow(() -> new Undone(new Outcome.NotFound<>("draft")));
  }

  /** Returns the draft with the given id, which must be open. */
  private DraftRow written(String id) {
    DraftRow draft = known(id);
    if (draft.state() != State.OPEN) {
      throw refused(
          Reason.integrity("draft", "This draft is not being written now.")
              .toMend(
                  draft.state() == State.ASIDE
                      ? "Take it up again first."
                      : "Open the draft that is being written, or begin one."));
    }
    return draft;
  }

  private static void checkSize(PolicyText text) {
    if (text.text().length() > LONGEST || text.examples().length() > LONGEST) {
      throw refused(
          Reason.input("text", "A policy may have a million letters, and this has more.")
              .toMend("Check that it is the right file."));
    }
  }

  private Instant now() {
    return desk.request().now();
  }

  private static Undone refused(Reason reason) {
    return new Undone(new Outcome.Refused<>(List.of(reason)));
  }
}

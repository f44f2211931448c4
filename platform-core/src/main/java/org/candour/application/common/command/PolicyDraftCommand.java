package org.candour.application.common.command;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command on a draft of a partnership's policy. */
public sealed interface PolicyDraftCommand extends Command {
  /**
   * Starts a draft, which becomes the only open one.
   *
   * @param version the published version to start from; if empty, the one in force
   * @param text a text to start from instead, such as a template
   */
  @Stored("BeginDraft")
  @CommandLabel("Start a policy draft")
  record BeginDraft(Optional<Integer> version, Optional<String> text)
      implements PolicyDraftCommand {}

  /** Starts a draft from a bundled template. It becomes the only open draft. */
  @Stored("BeginWithTemplate")
  @CommandLabel("Start a policy draft from a template")
  record BeginWithTemplate(String template) implements PolicyDraftCommand {}

  /**
   * Begin a draft that applies a newer bundled version to the partnership's policy.
   *
   * @param version the bundled version that was offered
   */
  @Stored("BeginWithBundledVersion")
  @CommandLabel("Start a policy draft from an update")
  record BeginWithBundledVersion(int version) implements PolicyDraftCommand {}

  /**
   * Saves a new revision of a draft and its examples.
   *
   * @param seen the revision on which the text is based
   */
  @Stored("ReviseDraft")
  @CommandLabel("Edit a policy draft")
  record ReviseDraft(String draft, int seen, String text, String examples)
      implements PolicyDraftCommand {}

  /** Reverts the changes of one revision of a draft, and nothing else. */
  @Stored("UndoRevision")
  @CommandLabel("Undo a change to a draft")
  record UndoRevision(String draft, int revision) implements PolicyDraftCommand {}

  /**
   * Reverts the changes of one revision of a draft, and any later changes to the same sections.
   *
   * @param upTo the newest revision that the user had seen
   */
  @Stored("UndoUpTo")
  @CommandLabel("Undo a change to a draft and later changes to the same section")
  record UndoUpTo(String draft, int revision, int upTo) implements PolicyDraftCommand {}

  /** Sets a draft aside so that another can be started. */
  @Stored("SetDraftAside")
  @CommandLabel("Set a draft aside")
  record ShelveDraft(String draft) implements PolicyDraftCommand {}

  /**
   * Deletes drafts that were set aside, with all their revisions.
   *
   * @param drafts the newest revision of each draft when the user decided; 0 if it was not viewed
   */
  @Stored("ThrowAwayDrafts")
  @CommandLabel("Delete drafts that were set aside")
  record DeleteDrafts(Map<String, Integer> drafts) implements PolicyDraftCommand {
    public DeleteDrafts {
      drafts = Map.copyOf(drafts);
    }
  }

  /** Resumes a draft that was set aside. */
  @Stored("TakeUpDraft")
  @CommandLabel("Resume a draft")
  record ResumeDraft(String draft) implements PolicyDraftCommand {}

  /**
   * Rebases a draft onto the version in force.
   *
   * @param keeps whether the draft's side wins a merge conflict; if empty, the user is asked
   */
  @Stored("UpdateDraft")
  @CommandLabel("Bring a draft up to date")
  record UpdateDraft(String draft, Optional<Boolean> keeps) implements PolicyDraftCommand {}

  /**
   * Rebases a draft onto the next version, as shown to the caller. This allows for a draft intended
   * for a date between two versions.
   */
  @Stored("UpdateDraftTo")
  @CommandLabel("Bring a draft up to date")
  record UpdateDraftTo(String draft, Optional<Boolean> keeps, int version)
      implements PolicyDraftCommand {}
}

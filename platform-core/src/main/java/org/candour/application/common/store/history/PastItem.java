package org.candour.application.common.store.history;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.time.DueDates;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.summary.ActionSummary;

/**
 * A finding, recommendation or action of a past review. Absent texts are empty.
 *
 * @param number its number in the partnership's own plan
 * @param parent the id of the recommendation that an action answers
 * @param themes the ids of its themes
 * @param goodPractice whether a finding is of good practice
 * @param notes its progress and evidence, and the words of cells that are not a date or an agency
 * @param source the sheet and row that it came from
 * @param tracked the ordinary action or recommendation that it has become
 */
public record PastItem(
    String id,
    Kind kind,
    String number,
    String parent,
    String text,
    List<String> themes,
    boolean goodPractice,
    Progress progress,
    String notes,
    String source,
    Optional<Tracked> tracked) {
  /** The label under which the notes keep the words for an owner. */
  public static final String OWNER_LABEL = "Agency";

  public PastItem {
    themes = List.copyOf(themes);
  }

  /** Creates an item that is only history. */
  public PastItem(
      String id,
      Kind kind,
      String number,
      String parent,
      String text,
      List<String> themes,
      boolean goodPractice,
      Progress progress,
      String notes,
      String source) {
    this(
        id,
        kind,
        number,
        parent,
        text,
        themes,
        goodPractice,
        progress,
        notes,
        source,
        Optional.empty());
  }

  /** An ordinary action or recommendation, by its case or matter and its id there. */
  public record Tracked(LiveCase in, String action) {}

  /** Returns the owner as its file gave it, if that was not an agency's name. */
  public static String ownerIn(String notes) {
    String label = OWNER_LABEL + ": ";
    return notes
        .lines()
        .filter(line -> line.startsWith(label))
        .map(line -> line.substring(label.length()))
        .findFirst()
        .orElse("");
  }

  /** Names the owners of an action that has no one agency. */
  public String sharedBy() {
    String given = ownerIn(notes);
    return given.isEmpty() ? ActionStatus.NO_SINGLE_OWNER : given;
  }

  /** Returns whether it is an open action that no one has as a task. */
  public boolean isOpenAndUntracked() {
    return progress.status().isOpen() && tracked.isEmpty();
  }

  public PastItem trackedAs(Tracked action) {
    return new PastItem(
        id,
        kind,
        number,
        parent,
        text,
        themes,
        goodPractice,
        progress,
        notes,
        source,
        Optional.of(action));
  }

  public PastItem withText(String other) {
    return new PastItem(
        id, kind, number, parent, other, themes, goodPractice, progress, notes, source, tracked);
  }

  PastItem disposedOf() {
    return new PastItem(id, kind, "", parent, "", themes, goodPractice, progress, "", "", tracked);
  }

  PastItem withoutParent() {
    return new PastItem(
        id, kind, number, "", text, themes, goodPractice, progress, notes, source, tracked);
  }

  /** What an item is. The constants' names are stored. */
  public enum Kind {
    FINDING,
    RECOMMENDATION,
    ACTION
  }

  /**
   * What was recorded about an action.
   *
   * @param agency the id of its owner; empty if that is not one agency
   * @param checked when its effect was checked
   */
  public record Progress(
      String agency,
      ActionSummary.Status status,
      Optional<LocalDate> due,
      Optional<LocalDate> done,
      Optional<ActionPlanEvent.ImpactChecked.Result> effect,
      Optional<LocalDate> checked) {
    /** The progress of a finding or recommendation. */
    public static final Progress NONE =
        new Progress(
            "",
            ActionSummary.Status.NOT_RECORDED,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    public boolean isOverdue(LocalDate day) {
      return status.isOpen() && due.filter(last -> DueDates.of(last).isOverdue(day)).isPresent();
    }

    /** Returns whether it has what an ordinary action needs. */
    public boolean hasOwnerAndDueDate() {
      return !agency.isEmpty() && due.isPresent();
    }
  }
}

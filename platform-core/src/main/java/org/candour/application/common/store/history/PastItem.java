package org.candour.application.common.store.history;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ActionPlanEvent;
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
 * @param tracked the ordinary action that it has become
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

  /** An ordinary action, by its case or matter and its id there. */
  public record Tracked(LiveCase in, String action) {}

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

  PastItem withText(String other) {
    return new PastItem(
        id, kind, number, parent, other, themes, goodPractice, progress, notes, source, tracked);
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
  }
}

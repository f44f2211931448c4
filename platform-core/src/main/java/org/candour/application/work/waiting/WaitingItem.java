package org.candour.application.work.waiting;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListedTask;
import org.candour.engine.tasks.Chase;
import org.candour.engine.tasks.Task;
import org.candour.proof.ByteString;

/**
 * A row of Waiting for others: a task, with whom to ask about it and when it was last chased.
 *
 * @param organisation the organisation that owes it, or a post that is outside any
 * @param mainNumber that organisation's number, if the directory has one
 * @param national whether a national rule sets its date
 */
public record WaitingItem(
    ListedTask row,
    String organisation,
    Optional<String> mainNumber,
    Optional<TaskContact> contact,
    Optional<Chase> chase,
    String chasedBy,
    boolean national) {
  private static final char SEPARATOR = '.';
  private static final int DIGEST_LENGTH = 12;

  public Task task() {
    return row.task().orElseThrow();
  }

  /** Returns the id by which a command names it. */
  public String id() {
    return idOf(row);
  }

  static String idOf(ListedTask row) {
    return idOf(row.reference(), codeOf(row));
  }

  /** Returns the id of the task that has this code in a case, or outside any if that is empty. */
  public static String idOf(String reference, String code) {
    String digest = ByteString.utf8(code).sha256().hex().substring(0, DIGEST_LENGTH);
    return reference.isEmpty() ? digest : reference + SEPARATOR + digest;
  }

  /** Returns the reference of the case that an id is in; empty if it is in none. */
  public static String referenceIn(String id) {
    return id.substring(0, Math.max(0, id.lastIndexOf(SEPARATOR)));
  }

  /** Returns the references of the cases that these ids are in, in order and once each. */
  public static List<String> casesOf(List<String> ids) {
    return ids.stream()
        .map(WaitingItem::referenceIn)
        .filter(reference -> !reference.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns the code under which a task is chased. Each period of a recurring duty has its own. */
  static String codeOf(ListedTask row) {
    Task task = row.task().orElseThrow();
    return row.isFrom(ListedTask.Source.RECURRING)
        ? task.code() + "/" + task.lastDay().orElseThrow()
        : task.code();
  }

  /** Work that is asked for again keeps its code, but not the chases of the earlier request. */
  static boolean canBeChasedOn(ListedTask row, LocalDate day) {
    return !row.isFrom(ListedTask.Source.CASE)
        || !day.isBefore(row.task().orElseThrow().timing().since());
  }

  /** Names its contact or, if it has none, its organisation. */
  public String who() {
    return contact.map(TaskContact::name).orElse(organisation);
  }

  /** Whether it is the reply of an outside body, which has no contact and is never emailed. */
  public boolean isOutsideReply() {
    return task().kind() == Task.Kind.RECORD_REPLY;
  }

  public boolean isAction() {
    return row.isFrom(ListedTask.Source.ACTION) || row.isFrom(ListedTask.Source.IMPORTED_ACTION);
  }

  /** Orders what is overdue first, and of that what has not been promised. Then it goes by date. */
  static Comparator<WaitingItem> mostPressing(LocalDate today) {
    return Comparator.comparing((WaitingItem item) -> !item.row.overdue())
        .thenComparing(
            item ->
                item.row.overdue()
                    && item.chase.filter(last -> last.awaitsPromise(today)).isPresent())
        .thenComparing(item -> item.row.timing().dueBefore().orElse(Instant.MAX));
  }
}

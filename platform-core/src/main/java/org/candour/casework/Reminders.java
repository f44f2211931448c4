package org.candour.casework;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.appointment.Covering;
import org.candour.casework.actions.ActionDoor;
import org.candour.casework.command.Who;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.mail.ActionsToTell;
import org.candour.casework.mail.MailKind;
import org.candour.casework.mail.Telling;
import org.candour.casework.notes.NoteService;
import org.candour.casework.notes.OwnTask;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.DueFilter;
import org.candour.casework.store.DueItem;
import org.candour.casework.store.DueRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.actions.ActionFilter;
import org.candour.casework.store.actions.ActionItem;
import org.candour.engine.Engine;
import org.candour.engine.ruling.Authority;
import org.candour.pathway.ReminderLadder.Reminder;
import org.candour.pathway.ReviewType;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Sends reminders for the items on each user's work list, on the days set by the policy, and
 * notifies the additional recipients it names of overdue work.
 *
 * <p>Idempotent: each recipient gets each reminder once per due date, however often this runs.
 */
public record Reminders(QueryRunner queries) {
  private static final LocalTime FROM = LocalTime.of(8, 0);

  /** A user who was notified about an item within this period gets no advance reminder for it. */
  private static final Duration LATELY = Duration.ofDays(1);

  /** The maximum number of pages scanned for one user's deadlines, and for all deadlines. */
  private static final int PAGES = 20;

  private static final int PAGES_OF_ALL = 400;

  /**
   * Enqueues today's reminders for a partnership. Does nothing before 08:00 or on a non-working
   * day.
   */
  public void put(PartnershipId p) {
    people(p).forEach(person -> remind(new Who(p, person)));
  }

  private List<PersonId> people(PartnershipId p) {
    return queries
        .store()
        .untilDone(
            tx -> {
              Telling telling = telling(p, tx);
              LocalDate today = Civil.dayOf(telling.now());
              boolean hours =
                  telling.data().calendar().works(today)
                      && !LocalTime.ofInstant(telling.now(), Civil.LONDON).isBefore(FROM);
              return hours && !telling.data().closed() && !telling.reached().isEmpty()
                  ? Stream.of(
                          telling.reached().stream(),
                          telling.reached().stream()
                              .flatMap(by -> telling.data().coveredBy(by, today).stream()),
                          authority(telling).runners().stream())
                      .flatMap(some -> some)
                      .distinct()
                      .sorted(Comparator.comparing(PersonId::value))
                      .toList()
                  : List.<PersonId>of();
            });
  }

  private static Authority authority(Telling telling) {
    return Authority.at(telling.now(), telling.data().history(), telling.data().appointments());
  }

  private Telling telling(PartnershipId p, Store.Tx tx) {
    Instant now = Clocks.now(queries.clock(), p, tx);
    return new Telling(p, tx, new PartnershipData(p, tx, queries.policies(), now), now);
  }

  private void remind(Who who) {
    Optional<Caller> caller = queries.standing(who);
    if (caller.isPresent()) {
      queries
          .store()
          .untilDone(
              tx -> {
                Telling telling = telling(who.partnership(), tx);
                remind(telling, new Request(caller.get(), telling.data(), tx, telling.now()));
                return who;
              });
    }
  }

  private static void remind(Telling telling, Request request) {
    Set<String> lately =
        telling.tx().outbox().since(telling.p(), telling.now().minus(LATELY)).stream()
            .filter(row -> row.person().equals(request.person()))
            .map(row -> row.subject() + "/" + row.about())
            .collect(Collectors.toSet());
    LaddersToday ladders = new LaddersToday(telling);
    WorkLists lists = new WorkLists(request);
    Set<String> mine = lists.mine();
    mine.remove(JournalWriter.UNIT);
    Instant from = Civil.startOf(ladders.longAgo()).plusNanos(1000);
    Instant before = Civil.startOf(ladders.tooFar()).plusNanos(1000);
    for (DueItem item : due(request, lists, Optional.of(mine), from, before, PAGES)) {
      ladders
          .turn(item)
          .filter(
              turn -> turn.overdue() || !lately.contains(item.subject() + "/" + about(item.row())))
          .ifPresent(
              turn ->
                  telling.tell(
                      theirs(telling, request, item.subject()),
                      kind(turn),
                      item.subject(),
                      about(item.row()),
                      occurrence(item.row().occurrence(), turn)));
    }
    if (request.caller().runs() && ladders.tellsOthers()) {
      Instant morning = Civil.startOf(Civil.dayOf(telling.now())).plusNanos(1000);
      due(request, lists, Optional.empty(), from, morning, PAGES_OF_ALL).stream()
          .filter(item -> !item.row().owes().equals(JournalWriter.UNIT))
          .forEach(item -> new UndoneByOthers(telling, ladders).tell(item));
    }
    if (request.caller().runs()) {
      new ActionsUndone(telling, ladders).tell(request);
    }
    actions(telling, request, lately, ladders);
    tasks(telling, request, ladders);
  }

  private static MailKind kind(Reminder turn) {
    return turn.overdue() ? MailKind.LATE : MailKind.SOON;
  }

  /**
   * Returns the deduplication key, which is distinct for each reminder. Default reminders use the
   * plain key, to match rows already stored.
   */
  static String occurrence(String of, Reminder turn) {
    return turn.isUsual() ? of : of + "#" + turn.days();
  }

  /**
   * Sends reminders for the user's own tasks. A task created within the quiet period gets no
   * advance reminder.
   */
  private static void tasks(Telling telling, Request request, LaddersToday ladders) {
    for (OwnTask task : NoteService.tasks(request)) {
      LocalDate by = task.note().by().orElseThrow();
      ladders
          .turn(ladders.whole(), by)
          .filter(turn -> turn.overdue() || task.note().at().isBefore(telling.now().minus(LATELY)))
          .ifPresent(
              turn ->
                  telling.tell(
                      List.of(request.person()),
                      kind(turn),
                      task.caseId(),
                      task.note().about(),
                      occurrence(by.toString(), turn)));
    }
  }

  /** Sends reminders for the user's post-review actions. */
  private static void actions(
      Telling telling, Request request, Set<String> lately, LaddersToday ladders) {
    for (ActionItem item :
        new ActionDoor(request).list(ActionFilter.open().before(ladders.tooFar()).ofTheirs())) {
      String about = ActionsToTell.about(item.row().action());
      ladders
          .turn(ladders.whole(), item.row().by())
          .filter(turn -> turn.overdue() || !lately.contains(item.row().caseId() + "/" + about))
          .ifPresent(
              turn ->
                  telling.tell(
                      theirs(telling, request, item.row().caseId()),
                      kind(turn),
                      item.row().caseId(),
                      about,
                      occurrence(item.row().by().toString(), turn)));
    }
  }

  /**
   * Returns the user and, if they also have access to the case, the person covering for them today.
   */
  private static List<PersonId> theirs(Telling telling, Request request, String caseId) {
    return Stream.concat(
            Stream.of(request.person()),
            telling
                .data()
                .cover(request.person(), Civil.dayOf(telling.now()))
                .map(Covering::by)
                .filter(by -> opens(telling, caseId, by))
                .stream())
        .toList();
  }

  private static boolean opens(Telling telling, String caseId, PersonId person) {
    PartnershipData.Loaded its = telling.data().caseFile(caseId, telling.now());
    return Engine.opens(its.caseFile(), its.assessment(), person).open();
  }

  /** Returns the item's key, in the same format as {@link org.candour.engine.involved.AskedNow}. */
  static String about(DueRow row) {
    return row.review().orElse(ReviewType.OF_CASE) + "/" + row.step() + "/" + row.owes();
  }

  /** Returns the deadlines in cases the user can access, excluding targets. */
  private static List<DueItem> due(
      Request request,
      WorkLists lists,
      Optional<Set<String>> owes,
      Instant from,
      Instant before,
      int pages) {
    DueFilter wanted =
        new DueFilter(Optional.of(from), Optional.of(before), owes, Optional.of(DueRow.AIM));
    List<DueItem> all = new ArrayList<>();
    for (int page = 1; page <= pages; page++) {
      List<DueItem> found =
          request.tx().dueDates().list(request.partnership(), lists.to(), wanted, page);
      found.stream().filter(item -> item.caseReference().isPresent()).forEach(all::add);
      if (found.size() < DueItem.PAGE) {
        return all;
      }
    }
    return all;
  }
}

package org.candour.casework.actions;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.Lists;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.actions.ActionFilter;
import org.candour.casework.store.actions.ActionItem;
import org.candour.criteria.Value;
import org.candour.journal.Happening.ActionReported;
import org.candour.spreadsheet.ListFile;
import org.candour.time.Civil;

/**
 * Queries and commands for post-review actions, used by those who manage them and by their owners.
 */
public record ActionService(CommandRunner runner, QueryRunner queries) {

  /** Returns one action to its owner or to a user with access to the case, and logs the access. */
  public Optional<ActionView> view(Who who, String reference, String action) {
    return queries.find(who, ReadKind.ACTIONS, request -> view(request, reference, action));
  }

  private static Optional<ActionView> view(Request request, String reference, String action) {
    Optional<ActionView> view = found(request, reference, action);
    request.data().caseOf(reference).ifPresent(row -> read(request, row, view.isPresent()));
    return view;
  }

  private static void read(Request request, CaseRow row, boolean shown) {
    if (shown) {
      request.readings().opened(request.caller(), ReadKind.ACTIONS, row.id());
    } else if (request.open(row).isEmpty()) {
      request.readings().refused(request.caller(), ReadKind.ACTIONS, row.id());
    }
  }

  private static Optional<ActionView> found(Request request, String reference, String action) {
    return request
        .data()
        .caseOf(reference)
        .flatMap(new ActionDoor(request)::open)
        .flatMap(
            seen ->
                new ActionViews(request)
                    .of(seen).stream()
                        .filter(one -> one.action().action().equals(action))
                        .findFirst());
  }

  /** Returns the actions of a case the user can access, and logs the access. */
  public List<ActionView> ofCase(Who who, String reference) {
    return queries
        .ofCase(
            who,
            ReadKind.ACTIONS,
            reference,
            (request, opened) ->
                new ActionDoor(request).open(opened.row()).map(new ActionViews(request)::of))
        .orElse(List.of());
  }

  /** Records a progress report for an action. */
  public Outcome<ActionView> report(
      Who who, String reference, Command.ReportAction command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of(reference),
        change -> {
          report(change, reference, command);
          return new CommandRunner.Written<>(
              found(change.request(), reference, command.action()).orElseThrow(), reference);
        },
        where ->
            view(who, where, command.action())
                .<Outcome<ActionView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("action")));
  }

  private static void report(Change change, String reference, Command.ReportAction command) {
    ActionDoor.Seen seen =
        change
            .data()
            .caseOf(reference)
            .flatMap(new ActionDoor(change.request())::open)
            .filter(its -> its.plan().action(command.action()).isPresent())
            .orElseThrow(() -> new Undone(new Outcome.NotFound<>("case")));
    new CaseEntries(change)
        .append(
            seen.row(),
            seen.loaded().journal(),
            List.of(
                new ActionReported(
                    command.action(),
                    command.progress(),
                    Map.of(ActionReported.TEXT, new Value.Text(command.text())))));
  }

  /** Returns a page of actions across all cases, earliest due first, and logs the access. */
  public Lists.Page<ActionView> list(Who who, ActionsWanted wanted, int page) {
    return queries
        .read(who, request -> new ActionList(request).page(wanted, page))
        .orElseGet(() -> new Lists.Page<>(List.of(), page, ActionList.PAGE, 0));
  }

  /** Returns all matching actions. */
  public List<ActionView> whole(Who who, ActionsWanted wanted) {
    return queries.read(who, request -> new ActionList(request).whole(wanted)).orElse(List.of());
  }

  /** Exports the matching actions as a spreadsheet. */
  public ListFile file(Who who, ActionsWanted wanted) {
    LocalDate today = Civil.dayOf(queries.now());
    return new ListFile("actions-" + today, new ActionSheet(whole(who, wanted), today));
  }

  /** Returns the ids of overdue actions, by case reference. */
  public Map<String, Set<String>> overdue(Who who) {
    return queries.read(who, request -> overdue(request)).orElse(Map.of());
  }

  private static Map<String, Set<String>> overdue(Request request) {
    return new ActionDoor(request)
        .list(ActionFilter.open().before(Civil.dayOf(request.now()))).stream()
            .collect(
                Collectors.groupingBy(
                    ActionItem::reference,
                    TreeMap::new,
                    Collectors.mapping(item -> item.row().action(), Collectors.toSet())));
  }
}

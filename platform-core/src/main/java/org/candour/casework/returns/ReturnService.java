package org.candour.casework.returns;

import static java.util.Comparator.naturalOrder;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.returns.WordRow;

/**
 * Reads and writes agency returns. Until it is submitted, a return is visible only to people at
 * that agency.
 */
public record ReturnService(CommandRunner runner, QueryRunner queries) {

  /** Returns a return for a user at its agency, and records the read in the case's access log. */
  public Optional<ReturnView> view(Who who, ReturnAt at) {
    return queries.ofCase(
        who,
        ReadKind.CASE,
        at.reference(),
        (request, opened) -> new ReturnViews(request, opened).of(at));
  }

  /** Returns the agency that the caller represents in a step, or empty if there is none. */
  public Optional<String> agency(Who who, String reference, String review, String step) {
    return queries
        .read(
            who,
            request ->
                request
                    .open(reference)
                    .flatMap(
                        opened -> new ReturnViews(request, opened).agency(reference, review, step)))
        .flatMap(its -> its);
  }

  /**
   * Returns when each of the case's agency requests was last emailed, keyed by request code. The
   * business unit uses it to see what has not been sent; it is empty for other callers.
   */
  public Map<String, Instant> told(Who who, String reference) {
    return queries
        .read(
            who,
            request ->
                request
                    .open(reference)
                    .filter(opened -> request.caller().runs())
                    .map(opened -> told(request, opened.row().id()))
                    .orElse(Map.of()))
        .orElse(Map.of());
  }

  private static Map<String, Instant> told(Request request, String caseId) {
    return request.tx().outbox().sent(request.partnership(), caseId).stream()
        .collect(
            Collectors.toMap(
                OutboxRow::about, OutboxRow::putAt, BinaryOperator.maxBy(naturalOrder())));
  }

  /**
   * Lists the returns awaiting the caller's approval, and those the caller wrote and passed on for
   * approval.
   */
  public List<WaitingWord> words(Who who) {
    return queries
        .read(
            who,
            request ->
                request.tx().halfReturns().words(request.partnership(), who.person()).stream()
                    .flatMap(row -> waiting(request, row).stream())
                    .toList())
        .orElse(List.of());
  }

  private static Optional<WaitingWord> waiting(Request request, WordRow row) {
    boolean manager = row.manager().equals(request.caller().who().person());
    boolean back = row.handedBack().isPresent();
    if (manager && back) {
      return Optional.empty();
    }
    Map<String, String> names = request.data().names();
    String other = row.manager().value();
    return request
        .tx()
        .cases()
        .byId(request.partnership(), row.of().subject())
        .map(
            its ->
                new WaitingWord(
                    new ReturnAt(
                        its.reference(), row.of().review(), row.of().step(), row.of().agency()),
                    its.reference()
                        + (manager
                            ? ": an answer waits for you to agree"
                            : back
                                ? ": your answer was handed back to you"
                                : ": your answer waits for " + names.getOrDefault(other, other)),
                    manager || back));
  }

  /** Saves, submits or withdraws a return. */
  public Outcome<ReturnAt> on(Who who, String reference, Command.OnReturn command, Terms terms) {
    ReturnAt at = at(reference, command);
    return runner.write(
        who,
        command,
        terms,
        Optional.of(reference),
        change -> {
          Returning.of(change, at).carryOut(command);
          return new CommandRunner.Written<>(at, reference);
        },
        where -> new Outcome.Done<>(at));
  }

  private static ReturnAt at(String reference, Command.OnReturn command) {
    return new ReturnAt(reference, command.review(), command.step(), command.agency());
  }
}

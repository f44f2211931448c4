package org.candour.casework.access;

import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.ReadKind;
import org.candour.rule.Reason;

/** Views and changes who has access to a case. Only the view discloses case content. */
public record AccessService(CommandRunner runner, QueryRunner queries) {

  /** Acknowledges an access request without revealing whether the case exists. */
  public record Asked() {}

  /**
   * The result of an access command.
   *
   * @param open whether the caller still has access to the case
   */
  public record Said(String reference, boolean open) {}

  /**
   * Returns who has access to a case. Empty for users who can neither decide requests nor declare
   * conflicts of interest for others.
   */
  public Optional<AccessView> view(Who who, String reference) {
    return queries.ofCase(
        who,
        ReadKind.ACCESS,
        reference,
        (request, opened) -> entries(new Change(request, Terms.now())).view(opened));
  }

  /**
   * Returns every agency with its possible contacts for a case, and no other case content. Empty
   * unless the caller is in the business unit, which sets the contacts.
   */
  public List<AccessView.AgencyAnswers> contacts(Who who, String reference) {
    return queries
        .read(
            who,
            request ->
                request
                    .open(reference)
                    .filter(opened -> request.caller().runs())
                    .map(opened -> new AgencyViews(request, opened).all())
                    .orElse(List.of()))
        .orElse(List.of());
  }

  /**
   * Requests access to a case by reference. The response is the same whether or not the case
   * exists.
   */
  public Outcome<Asked> ask(Who who, String reference, String reason, Terms terms) {
    if (reason.isBlank()) {
      return queries.read(who, Request::caller).isEmpty()
          ? new Outcome.NotFound<>("partnership")
          : new Outcome.Refused<>(List.of(Reason.input("reason", "Give the reason why you ask.")));
    }
    return runner.write(
        who,
        new Command.AskAccess(reference, reason),
        terms,
        Optional.empty(),
        change -> {
          // ignore the caller's options, or a refusal would reveal that the case exists
          entries(new Change(change.request(), Terms.now())).ask(reference.strip(), reason);
          return new CommandRunner.Written<>(new Asked(), reference.strip());
        },
        where -> new Outcome.Done<>(new Asked()));
  }

  /** Executes an access command on a case. */
  public Outcome<Said> on(Who who, String reference, Command.OnAccess command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of(reference),
        change -> {
          Request.Opened opened =
              change
                  .request()
                  .open(reference)
                  .orElseThrow(() -> new Undone(new Outcome.NotFound<>("case")));
          AccessEntries.Said said = entries(change).say(opened, command);
          return new CommandRunner.Written<>(
              new Said(said.row().reference(), said.open()), said.row().reference());
        },
        where -> new Outcome.Done<>(new Said(where, opens(who, where))));
  }

  private static AccessEntries entries(Change change) {
    return new AccessEntries(new CaseEntries(change));
  }

  /**
   * Returns whether the user has access to a case. Nothing is disclosed, so nothing is written to
   * the access log.
   */
  public boolean opens(Who who, String reference) {
    return queries.read(who, request -> request.open(reference).isPresent()).orElse(false);
  }
}

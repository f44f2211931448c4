package org.candour.casework.cases;

import java.time.Instant;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.journal.JournalReader;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.ReadKind;

/** Commands and queries on a case. */
public record CaseService(CommandRunner runner, QueryRunner queries) {

  /** Makes a referral, which creates a case with its first review. */
  public Outcome<CaseView> refer(Who who, Command.Refer command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.empty(),
        act -> grown(act.request(), new CaseEntries(act).refer(command)),
        where -> again(who, where));
  }

  /** Executes a command on a case. */
  public Outcome<CaseView> on(Who who, String reference, Command.OnCase command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of(reference),
        act -> {
          CaseEntries entries = new CaseEntries(act);
          Request.Opened opened = entries.find(reference);
          if (act.stale(command, opened.journal().head())) {
            throw new Undone(new Outcome.Changed<>(asItIs(act.request(), opened)));
          }
          return grown(act.request(), entries.onCase(opened.row(), opened.journal(), command));
        },
        where -> again(who, where));
  }

  private static CommandRunner.Written<CaseView> grown(Request request, CaseEntries.Grown grown) {
    CaseView view =
        new CaseViews(request)
            .ofCase(
                grown.row().id(),
                new PartnershipData.Journal(grown.entries(), grown.head()),
                grown.assessment(),
                grown.assessment());
    return new CommandRunner.Written<>(view, grown.row().reference());
  }

  private Outcome<CaseView> again(Who who, String reference) {
    return view(who, reference)
        .<Outcome<CaseView>>map(Outcome.Done::new)
        .orElseGet(() -> new Outcome.NotFound<>("case"));
  }

  /** Returns the current view of a case and logs the access. */
  public Optional<CaseView> view(Who who, String reference) {
    return view(who, reference, ReadKind.CASE);
  }

  /** Returns the current view of a case and logs an access of the given kind. */
  public Optional<CaseView> view(Who who, String reference, ReadKind what) {
    return queries.ofCase(
        who, what, reference, (request, opened) -> Optional.of(asItIs(request, opened)));
  }

  /** A case view, with whether the hash chain verifies against the stored bytes. */
  public record Verified(CaseView view, boolean holds) {}

  /** Returns the current view of a case with its journal verified, and logs the access. */
  public Optional<Verified> verified(Who who, String reference) {
    return queries.ofCase(
        who,
        ReadKind.CASE,
        reference,
        (request, opened) ->
            Optional.of(new Verified(asItIs(request, opened), holds(request, opened.row().id()))));
  }

  private static boolean holds(Request request, String id) {
    return JournalReader.holds(
        request.partnership(), request.tx().journals().of(request.partnership(), id));
  }

  /** Returns a case as it was known at an instant, and logs the access. */
  public Optional<CaseView> view(Who who, String reference, Instant asKnownAt) {
    return queries.ofCase(
        who,
        ReadKind.CASE,
        reference,
        (request, opened) ->
            Optional.of(new CaseViews(request).ofCase(opened, Optional.of(asKnownAt))));
  }

  private static CaseView asItIs(Request request, Request.Opened opened) {
    return new CaseViews(request).ofCase(opened, Optional.empty());
  }

  /** Assembles a paper of a review on demand, and logs the access or its refusal. */
  public Optional<PaperView> paper(Who who, String reference, String review, String paper) {
    return queries.ofCase(
        who,
        ReadKind.PAPER,
        reference,
        (request, opened) -> PaperView.of(asItIs(request, opened), review, paper, request.now()),
        CaseService::recordPaper);
  }

  private static void recordPaper(Request request, CaseRow row, PaperView shown) {
    shown
        .paper()
        .ifPresent(
            its ->
                request
                    .readings()
                    .paper(
                        request.caller(), its.paper().name(), !its.against().isEmpty(), row.id()));
  }
}

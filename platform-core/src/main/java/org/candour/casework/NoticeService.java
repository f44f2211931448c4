package org.candour.casework;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.mail.NoticeView;
import org.candour.casework.mail.Notices;
import org.candour.casework.mail.Telling;
import org.candour.casework.mail.ToBeTold;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Change;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.Store;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.casework.store.mail.OutboxRow.State;
import org.candour.engine.progress.StepStanding;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening.NoticeSent;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.StepOf;
import org.candour.pathway.Step;
import org.candour.tenancy.PartnershipId;
import org.candour.time.At;

/**
 * Handles notices sent by email.
 *
 * <p>A notice counts as given once every recipient has been notified. If the mail server accepted
 * it for all of them, the step is recorded on behalf of the sender, at the time of the last email.
 * If other recipients remain, the user who notifies them records the step.
 */
public record NoticeService(QueryRunner queries) {

  /**
   * Returns the notices that the user can send in a case now, or empty if they have no access to
   * it.
   */
  public Optional<List<NoticeView>> of(Who who, String reference) {
    return queries.ofCase(
        who,
        ReadKind.CASE,
        reference,
        (request, opened) -> Optional.of(new Notices(request, opened).all()));
  }

  /**
   * Records the notices that have been fully delivered. Works from the stored outbox, so it does
   * not matter which node sent the emails or whether the service restarted in between.
   */
  public void record(PartnershipId p) {
    List<List<OutboxRow>> all =
        queries.store().untilDone(tx -> List.copyOf(bySending(telling(p, tx)).values()));
    all.stream().filter(NoticeService::ended).forEach(rows -> settle(p, rows.get(0)));
  }

  private Telling telling(PartnershipId p, Store.Tx tx) {
    Instant now = Clocks.now(queries.clock(), p, tx);
    return new Telling(p, tx, new PartnershipData(p, tx, queries.policies(), now), now);
  }

  private static Map<String, List<OutboxRow>> bySending(Telling telling) {
    return Notices.unsettled(telling).stream()
        .collect(Collectors.groupingBy(NoticeService::sending, TreeMap::new, Collectors.toList()));
  }

  /** Returns the grouping key: the case and the entry that sent the notice. */
  private static String sending(OutboxRow row) {
    return row.subject() + "/" + row.occurrence();
  }

  /**
   * Returns whether every email was sent or dropped. A failed email blocks the notice until a user
   * resolves it.
   */
  private static boolean ended(List<OutboxRow> rows) {
    return rows.stream().allMatch(row -> row.state() == State.SENT || row.state() == State.DROPPED);
  }

  private void settle(PartnershipId p, OutboxRow one) {
    Optional<Caller> sender = sender(p, one).flatMap(queries::standing);
    queries
        .store()
        .untilDone(
            tx -> {
              Telling telling = telling(p, tx);
              List<OutboxRow> rows = bySending(telling).getOrDefault(sending(one), List.of());
              if (!rows.isEmpty() && ended(rows) && !telling.data().closed()) {
                sender
                    .filter(caller -> nobodyIsLeft(telling, one))
                    .ifPresent(caller -> given(telling, caller, rows));
                end(telling, rows);
              }
              return rows;
            });
  }

  private static boolean nobodyIsLeft(Telling telling, OutboxRow one) {
    PartnershipData.Loaded its = telling.data().caseFile(one.subject(), telling.now());
    StepOf of = Notices.step(one);
    return its.assessment()
        .review(of.review())
        .flatMap(
            review ->
                review
                    .step(of.step())
                    .map(StepStanding::step)
                    .filter(Step.Obligation.class::isInstance)
                    .map(
                        duty ->
                            ToBeTold.of(
                                telling,
                                one.subject(),
                                its.caseFile(),
                                its.assessment(),
                                review,
                                (Step.Obligation) duty)))
        .filter(ToBeTold::isNobody)
        .isPresent();
  }

  private Optional<Who> sender(PartnershipId p, OutboxRow one) {
    return queries
        .store()
        .untilDone(
            tx -> {
              Telling telling = telling(p, tx);
              return telling
                  .data()
                  .caseFile(one.subject(), telling.now())
                  .journal()
                  .entries()
                  .stream()
                  .filter(entry -> Long.toString(entry.place()).equals(one.occurrence()))
                  .filter(entry -> entry.what() instanceof NoticeSent)
                  .map((Entry entry) -> new Who(p, entry.stamp().by().person()))
                  .findFirst();
            });
  }

  /**
   * Records the step as done, unless it has since been recorded manually or is no longer required.
   */
  private static void given(Telling telling, Caller caller, List<OutboxRow> rows) {
    OutboxRow one = rows.get(0);
    StepOf step = Notices.step(one);
    Request request = new Request(caller, telling.data(), telling.tx(), telling.now());
    Optional<CaseRow> row = telling.tx().cases().byId(telling.p(), one.subject());
    rows.stream()
        .filter(its -> its.state() == State.SENT)
        .flatMap(its -> its.endedAt().stream())
        .max(Comparator.naturalOrder())
        .ifPresent(
            last ->
                new CaseEntries(new Change(request, then(last)))
                    .appendIfAdmitted(
                        row.orElseThrow(),
                        telling.data().caseFile(one.subject(), telling.now()).journal(),
                        List.of(
                            StepDone.byMail(
                                step.review(), step.step(), Long.parseLong(one.occurrence())))));
  }

  private static Terms then(Instant last) {
    return new Terms(
        Basis.REPORT,
        Optional.of(new At(last)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static void end(Telling telling, List<OutboxRow> rows) {
    for (OutboxRow row : rows) {
      telling
          .tx()
          .outbox()
          .end(
              telling.p(),
              List.of(row.id()),
              row.state(),
              Notices.SETTLED,
              row.endedAt().orElse(telling.now()));
    }
  }
}

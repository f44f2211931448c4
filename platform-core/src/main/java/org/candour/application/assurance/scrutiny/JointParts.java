package org.candour.application.assurance.scrutiny;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.challenges.Challenge;

/** Finds the parts of a joint audit. Each is read in its own tenant's transaction. */
record JointParts(QueryRunner queries, PersonId account, String id) {

  /** Returns the caller's part in one partnership. */
  static Optional<ScrutinyAudit> in(RequestContext request, String id) {
    return ScrutinyAudit.newestFirst(request)
        .filter(audit -> audit.ownSample().isPresent())
        .filter(audit -> audit.joint().filter(joint -> joint.joint().equals(id)).isPresent())
        .findFirst();
  }

  /** Returns the person's roles wherever they scrutinise, by the partnership's name. */
  static List<Caller> callers(QueryRunner queries, PersonId account) {
    return queries.resolveCallers(account).stream()
        .filter(Caller::scrutinises)
        .sorted(Comparator.comparing(caller -> caller.framework().name()))
        .toList();
  }

  /** Reads every part, including that of a partnership that has closed. */
  <T> List<T> read(Function<ScrutinyAudit, T> query) {
    return callers(queries, account).stream()
        .flatMap(
            caller -> queries.find(caller.user(), request -> in(request, id).map(query)).stream())
        .toList();
  }

  /** Empty if no part is still the person's. */
  Optional<JointAuditView> view() {
    List<JointAuditView.Part> parts =
        read(audit -> Optional.of(audit).filter(JointParts::isOpen).map(JointParts::part)).stream()
            .flatMap(Optional::stream)
            .toList();
    return parts.stream()
        .findFirst()
        .flatMap(part -> part.audit().joint())
        .map(joint -> new JointAuditView(id, joint.figure(), joint.parts(), parts));
  }

  private static boolean isOpen(ScrutinyAudit audit) {
    return !audit.request().caller().closed();
  }

  private static JointAuditView.Part part(ScrutinyAudit audit) {
    RequestContext request = audit.request();
    request.accessLog().logAccess(request.caller(), ReadKind.CASE, audit.opened().row().id());
    List<JointAuditView.Row> rows = new ArrayList<>();
    for (Optional<SampledCase> sampled : audit.cases()) {
      sampled.ifPresent(
          found ->
              request.accessLog().logAccess(request.caller(), ReadKind.SAMPLE, found.row().id()));
      rows.add(row(audit, rows.size() + 1, sampled));
    }
    return new JointAuditView.Part(
        audit.summary(),
        rows,
        Verdicts.of(rows.stream().flatMap(row -> row.verdict().stream()).map(Option::id).toList()));
  }

  private static JointAuditView.Row row(
      ScrutinyAudit audit, int position, Optional<SampledCase> sampled) {
    ScrutinyAuditView.CaseState state =
        sampled
            .map(found -> found.state(audit.review().type()))
            .orElse(ScrutinyAuditView.CaseState.LEFT_OUT);
    Optional<SampledCase> revealed = sampled.filter(found -> !found.isBlind());
    Optional<Challenge> raised = revealed.flatMap(SampledCase::raised);
    return new JointAuditView.Row(
        audit.request().partnership().value(),
        position,
        sampled.map(found -> found.row().reference()),
        state,
        revealed.flatMap(found -> found.decision().status().met()).map(EventTime::day),
        revealed.map(
            found ->
                CaseExceptions.of(
                    found.loaded().caseFile(),
                    found.loaded().assessment(),
                    found.decision().review().review(),
                    audit.request().framework())),
        revealed
            .filter(found -> state == ScrutinyAuditView.CaseState.COMPLETED)
            .flatMap(JointParts::verdict),
        raised.isPresent(),
        raised.flatMap(Challenge::answerLabel));
  }

  private static Optional<Option> verdict(SampledCase sampled) {
    Value answer = sampled.answers().get(ScrutinyRules.VERDICT_ID);
    return ScrutinyRules.VERDICT.options().stream()
        .filter(option -> new Value.Choice(option.id()).equals(answer))
        .findFirst();
  }
}

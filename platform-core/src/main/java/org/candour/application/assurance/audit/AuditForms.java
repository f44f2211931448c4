package org.candour.application.assurance.audit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.journal.DraftRedaction;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.erasure.ErasureRepository;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.application.common.store.returns.DraftAnswerRow;
import org.candour.application.common.store.returns.DraftReturnRepository;
import org.candour.application.common.store.returns.ReturnKey;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditSubject;
import org.candour.proof.ByteString;

/**
 * Loads forms and stores their drafts. A draft holds only what differs from the form that was sent
 * or, before that, from the answers that are carried forward.
 */
record AuditForms(RequestContext request, AuditView view) {
  /** How many earlier audits are searched for an organisation's last self-assessment. */
  private static final int AUDITS_SEARCHED = 3;

  private static final List<String> PARTS = List.of("answer", "evidence", "improvement");

  Optional<AuditFormView> find(String agency, String subject) {
    return view.agency(agency)
        .flatMap(party -> view.audit().topic(subject).map(topic -> load(party, topic)));
  }

  private AuditFormView load(AuditView.Party agency, AuditSubject subject) {
    Optional<AuditFormView.LastTime> lastTime =
        view.audit().rules().hasSubjects() || !(agency.own() || view.lead())
            ? Optional.empty()
            : lastTime(agency.id());
    Map<String, AuditAnswer> base =
        view.audit()
            .form(agency.id(), subject.id())
            .map(Audit.Form::answers)
            .or(() -> lastTime.filter(last -> agency.own()).map(this::carriedForward))
            .orElse(Map.of());
    Map<String, String> draft = new HashMap<>();
    if (agency.own()) {
      drafts()
          .of(request.partnership(), key(agency.id()))
          .forEach(
              row ->
                  draft.put(
                      row.field(), JournalFormat.readValue(row.content().array()).displayText()));
    }
    Map<String, AuditAnswer> answers = new LinkedHashMap<>();
    boolean changed = false;
    for (AuditQuestion question : view.audit().questions()) {
      AuditAnswer before = base.getOrDefault(question.id(), AuditAnswer.BLANK);
      AuditAnswer now =
          new AuditAnswer(
              draft.getOrDefault(field(subject, question.id(), 0), before.answer()),
              draft.getOrDefault(field(subject, question.id(), 1), before.evidence()),
              draft.getOrDefault(field(subject, question.id(), 2), before.improvement()));
      answers.put(question.id(), now);
      changed |= !now.equals(before);
    }
    return new AuditFormView(view, agency, subject, answers, changed, lastTime);
  }

  /**
   * Carries no answer to a question whose type has changed, and no grade that has left the scale.
   */
  private Map<String, AuditAnswer> carriedForward(AuditFormView.LastTime last) {
    Map<String, AuditAnswer> carried = new HashMap<>();
    for (AuditQuestion question : view.audit().questions()) {
      if (last.questions().stream()
          .anyMatch(then -> then.id().equals(question.id()) && then.kind() == question.kind())) {
        AuditAnswer then = last.own().to(question);
        boolean offScale =
            question.kind() == AuditQuestion.Kind.GRADED
                && !view.audit().grades().contains(then.answer());
        carried.put(
            question.id(),
            offScale ? new AuditAnswer("", then.evidence(), then.improvement()) : then);
      }
    }
    return carried;
  }

  /**
   * The organisation's present contact reads what their predecessor sent, although the earlier
   * audit is not open to them. Nothing else of it is disclosed, and the access is logged.
   */
  private Optional<AuditFormView.LastTime> lastTime(String agency) {
    List<CaseRow> earlier =
        new ArrayList<>(
            request
                .repository(MatterRepository.class)
                .ofType(request.partnership(), view.review().type().id())
                .stream()
                .takeWhile(row -> !row.id().equals(view.caseView().id()))
                .toList());
    Collections.reverse(earlier);
    for (CaseRow row : earlier.stream().limit(AUDITS_SEARCHED).toList()) {
      LoadedCase loaded = request.load(row);
      Optional<AuditFormView.LastTime> found =
          loaded
              .assessment()
              .matter()
              .filter(
                  review ->
                      loaded.assessment().mistake().isEmpty() && !request.isExcluded(row.id()))
              .flatMap(
                  review ->
                      Audit.of(review.type(), request.data().history(), loaded.journal().entries()))
              .flatMap(
                  audit ->
                      audit
                          .form(agency, AuditSubject.SELF)
                          .filter(form -> !form.answers().isEmpty())
                          .map(
                              form ->
                                  new AuditFormView.LastTime(
                                      audit.questions(), form, audit.moderation(agency))));
      if (found.isPresent()) {
        request.logAccess(ReadKind.CASE, row.id());
        return found;
      }
    }
    return Optional.empty();
  }

  /** Stores the parts that differ from what the form holds. */
  void saveDraft(AuditFormView form, Map<String, AuditAnswer> answers) {
    ReturnKey key = key(form.agency().id());
    Map<String, Integer> versions =
        drafts().of(request.partnership(), key).stream()
            .collect(Collectors.toMap(DraftAnswerRow::field, DraftAnswerRow::number));
    for (AuditQuestion question : view.audit().questions()) {
      List<String> before = parts(form.to(question));
      List<String> after = parts(answers.getOrDefault(question.id(), AuditAnswer.BLANK));
      for (int part = 0; part < PARTS.size(); part++) {
        if (!before.get(part).equals(after.get(part))) {
          String field = field(form.subject(), question.id(), part);
          DraftRedaction.requireWritten(
              drafts()
                  .put(
                      request.partnership(),
                      key,
                      new DraftAnswerRow(
                          field,
                          versions.getOrDefault(field, 0) + 1,
                          request.person(),
                          request.now(),
                          ByteString.of(
                              JournalFormat.writeValue(new Value.Text(after.get(part)))))));
        }
      }
    }
  }

  void deleteDraft(String agency, String subject) {
    drafts().of(request.partnership(), key(agency)).stream()
        .filter(row -> row.field().startsWith(subject + "/"))
        .forEach(
            row ->
                request
                    .repository(ErasureRepository.class)
                    .deleteDraftAnswer(request.partnership(), key(agency), row.field()));
  }

  private static List<String> parts(AuditAnswer answer) {
    return List.of(answer.answer(), answer.evidence(), answer.improvement());
  }

  /** The id is hashed, because a policy's own ids may be too long for the column. */
  private static String field(AuditSubject subject, String question, int part) {
    return subject.id()
        + "/"
        + ByteString.utf8(question).sha256().hex().substring(0, 16)
        + "/"
        + PARTS.get(part);
  }

  private ReturnKey key(String agency) {
    return new ReturnKey(
        view.caseView().id(), view.review().review(), view.audit().rules().returns(), agency);
  }

  private DraftReturnRepository drafts() {
    return request.repository(DraftReturnRepository.class);
  }
}
